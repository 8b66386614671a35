package session

import (
	"hash/maphash"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// shards is a power of two and much larger than the number of cores, so that opening sessions rarely
// delays look-ups.
const shards = 64

// ticketTable finds a session by its ticket. Look-ups allocate nothing.
type ticketTable struct {
	seed   maphash.Seed
	shards [shards]shard
}

type shard struct {
	mu sync.RWMutex // guards by
	by map[model.Ticket]*entry
	_  [32]byte // padding: neighbouring locks must not share a cache line
}

func newTicketTable() *ticketTable {
	t := &ticketTable{seed: maphash.MakeSeed()}
	for i := range t.shards {
		t.shards[i].by = map[model.Ticket]*entry{}
	}
	return t
}

func (t *ticketTable) shard(k model.Ticket) *shard {
	return &t.shards[maphash.String(t.seed, string(k))%shards]
}

func (t *ticketTable) find(k model.Ticket) *entry {
	s := t.shard(k)
	s.mu.RLock()
	e := s.by[k]
	s.mu.RUnlock()
	return e
}

func (t *ticketTable) put(k model.Ticket, e *entry) {
	s := t.shard(k)
	s.mu.Lock()
	s.by[k] = e
	s.mu.Unlock()
}

func (t *ticketTable) remove(k model.Ticket) {
	s := t.shard(k)
	s.mu.Lock()
	delete(s.by, k)
	s.mu.Unlock()
}

// maxAliases bounds the further tickets of a session in the table. One that was dropped is decrypted again on its next use.
const maxAliases = 2

// NewestTicket returns the ticket with which the session of t can continue on another edge: that of its latest renewal,
// or t itself.
func (s *Service) NewestTicket(t model.Ticket) model.Ticket {
	if e := s.tickets.find(t); e != nil {
		return e.newestTicket()
	}
	if c, err := s.ports.Tickets.Open(t); err == nil { // it may be an alias that was dropped
		if e := s.sessionOf(c); e != nil {
			return e.newestTicket()
		}
	}
	return t
}

func (e *entry) newestTicket() model.Ticket {
	if t := e.newest.Load(); t != nil {
		return *t
	}
	return e.ticket
}

// sessionOf returns the admitted, renewable session that a ticket belongs to, nil if this edge has none.
func (s *Service) sessionOf(c ticket.Claims) *entry {
	e := s.index.find(c.Session)
	if e == nil || e.info.Load() == nil || !isRenewable(c.Session) || e.wallet != c.Wallet || e.video != c.Video || e.site != c.Site {
		return nil
	}
	return e
}

// grantOfRenewed returns the grant of a session that this edge has under another of its tickets, nil if it must be
// adopted. Any of its tickets, even an expired one, is valid where the session is live.
func (s *Service) grantOfRenewed(c ticket.Claims, t model.Ticket) *model.Grant {
	e := s.sessionOf(c)
	if e == nil {
		return nil
	}
	if info := e.info.Load(); info.State == model.Expired && c.Expires.After(info.ExpiresAt) { // another edge has renewed it
		<-e.removed() // prompt: its actor is stopping
		if s.index.unkeep(e) {
			s.remove(e)
		}
		return nil
	}
	s.addAlias(e, t)
	s.use(e)
	return e.grant.Load()
}

// addAlias makes another ticket find a session that has not ended.
func (s *Service) addAlias(e *entry, t model.Ticket) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.over || t == e.ticket || slices.Contains(e.aliases, t) {
		return
	}
	if len(e.aliases) == maxAliases {
		s.tickets.remove(e.aliases[0])
		e.aliases = slices.Delete(e.aliases, 0, 1)
	}
	e.aliases = append(e.aliases, t)
	s.tickets.put(t, e)
}

// removeTickets removes all tickets of a session that has ended.
func (s *Service) removeTickets(e *entry) {
	e.mu.Lock()
	defer e.mu.Unlock()
	s.tickets.remove(e.ticket)
	for _, t := range e.aliases {
		s.tickets.remove(t)
	}
}
