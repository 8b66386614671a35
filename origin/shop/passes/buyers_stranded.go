package passes

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/origin/shop/passkeydomain"
)

// This file finds the passes that a change of the site's domain has stranded, or would strand (docs/passkeys.md).

// unsightedTimeout is how long OnPasskeys waits for the chain. The next call reads the rest.
const unsightedTimeout = 5 * time.Second

// openDomains needs the records to be loaded.
func (s *registry) openDomains() (err error) {
	if s.domains, err = passkeydomain.Open(s.cfg.PasskeyDomain, s.passkeyAccounts); err != nil {
		return err
	}
	if err := s.domains.Save(); err != nil { // a full disk must not keep the origin from serving; each commit retries
		s.cfg.Log.Warn("domain of passkeys not stored", zap.Error(err))
	}

	for _, c := range s.collections {
		for _, p := range c.passes {
			if !p.TakenBack {
				s.noteIfStranded(p.owner())
			}
		}
	}
	return nil
}

// passkeyAccounts yields those of the passkeys that have a pass, or are getting one.
func (s *registry) passkeyAccounts(yield func(model.Wallet) bool) {
	for _, c := range s.collections {
		for _, p := range c.passes {
			keys := []passkey.Key{p.Passkey}
			for _, ch := range p.Changes {
				keys = append(keys, ch.Passkey)
			}

			for _, key := range keys {
				isOwn := key != (passkey.Key{}) && !c.accounts[key.Account()]
				if isOwn && !yield(key.Account()) {
					return
				}
			}
		}
	}
}

func (s *registry) noteIfStranded(holder model.Wallet) {
	if s.domains.StrandedAt(holder) != "" {
		s.hasStranded.Store(true)
	}
}

// HasStranded reports whether a pass has been on a stranded passkey at any time since the start.
func (s Buyers) HasStranded() bool { return s.hasStranded.Load() }

// StrandedAt returns the domain of a stranded passkey, and nothing for any other account.
func (s Buyers) StrandedAt(account model.Wallet) string { return s.domains.StrandedAt(account) }

// PasskeyDomain returns today's.
func (s Buyers) PasskeyDomain() string { return s.cfg.PasskeyDomain.Current }

// PasskeyDomains lists those that customers' passkeys can have.
func (s Buyers) PasskeyDomains() []string { return s.domains.All() }

// OnPasskeys lists the orders whose passes are live and on passkeys, in no order. A pass counts as live if its expiry cannot
// be read.
func (s Buyers) OnPasskeys(ctx context.Context) []Purchase {
	s.readUnsighted(ctx)

	s.mu.Lock()
	defer s.mu.Unlock()
	var all []Purchase
	for _, c := range s.collections {
		for p := range inTurns(s.registry, c.passes) {
			hasExpired := p.isSighted() && Standing{EndsAt: p.seen.Expires}.Ended()
			hasLeft := p.isSighted() && p.isAtRest() && p.seen.Owner != p.owner() // since a restored backup
			if c.isKeptOnPasskey(p) && !hasExpired && !hasLeft {
				all = append(all, s.purchase(link{c, p.order}))
			}
		}
	}
	return all
}

// isKeptOnPasskey reports whether a passkey has the pass of a valid order, or is about to. Needs s.mu.
func (c *collection) isKeptOnPasskey(p *pass) bool {
	if p.order == nil {
		return false
	}

	switch c.statusOf(p.order).Phase {
	case PhaseMinting, PhaseHeld, PhaseReplacing:
		return c.onOwnPasskey(p)
	case PhaseMoving:
		return !c.accounts[p.moving()] && slices.ContainsFunc(p.Changes, func(ch change) bool { return ch.Passkey.Account() == p.moving() })
	default:
		return false
	}
}

// isSighted reports whether the pass was read after its last transaction.
func (p *pass) isSighted() bool { return !p.seen.at.IsZero() && p.seen.block == p.Block }

// readUnsighted reads each pass once, because only the origin can change one that is on a passkey.
func (s Buyers) readUnsighted(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, unsightedTimeout)
	defer cancel()

	for c, all := range s.unsighted() {
		err := c.readEach(ctx, all, func(p *pass, state model.PassState, _ model.BlockRef) error {
			s.mu.Lock()
			defer s.mu.Unlock()
			c.passes[p.Number].seen = sighting{state, p.Block, time.Now()}
			return nil
		})
		if err != nil {
			s.cfg.Log.Warn("passes on passkeys not read", zap.Error(err))
		}
	}
}

// unsighted returns copies of the passes that readUnsighted reads.
func (s Buyers) unsighted() map[*collection][]pass {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[*collection][]pass{}
	for _, c := range s.collections {
		for p := range inTurns(s.registry, c.passes) {
			mayDiffer := p.Lasts > 0 || s.domains.StrandedAt(p.owner()) != ""
			if c.payer != nil && mayDiffer && p.isAtRest() && !p.isSighted() && c.isKeptOnPasskey(p) {
				out[c] = append(out[c], *p)
			}
		}
	}
	return out
}
