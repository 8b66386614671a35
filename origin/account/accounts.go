package account

import (
	"cmp"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// useEvery is how often the last use of an entry is written.
const useEvery = 5 * time.Minute

// Config configures the Accounts.
type Config struct {
	Self model.NodeName // this origin
	// Former is the name that it had before it moved to a shared database, empty if it did not.
	Former model.NodeName
	Now    func() time.Time // nil for time.Now
	Log    *zap.Logger      // nil for none
	// NotingUse gets true before a last-used time is stored, and false after; no other entry is stored in between. It
	// may be nil.
	NotingUse func(bool)
	// RequiresSSO refuses the wallets and passkeys of all members, and the sessions that these began.
	RequiresSSO bool
}

// Accounts are the members, keys and links of an origin. Safe for concurrent use.
type Accounts struct {
	cfg      Config
	db       *kv.DB
	rows     *kv.Bucket // id -> entry
	sessions *kv.Bucket // hash of the cookie -> session
	codes    *kv.Bucket // hash of a login link's code -> session to begin
	links    *kv.Bucket // hash of an upload link -> link
	state    *kv.Bucket // horizonKey -> horizon

	mu         sync.RWMutex // guards all below, and keeps writes in order
	entries    map[string]Entry
	identities map[string][]string // a member as an actor -> the ids of their identities that have not ended
	changed    chan struct{}
	lapses     chan struct{}
	replicator exchange.Replicator[Records]
	pruned     time.Time
	// horizon is the newest CreatedAt among the ended entries that were forgotten. An unknown entry from before it
	// may be one of them, so it is not accepted from another origin.
	horizon time.Time
}

// Open reads the accounts in db, which must be opened with Sync.
func Open(cfg Config, db *kv.DB) (*Accounts, error) {
	const op = "origin/account.Open"
	if db == nil {
		return nil, fault.New(op, fault.Invalid, "the database is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	a := &Accounts{cfg: cfg, db: db, rows: db.Bucket("account_entries"), sessions: db.Bucket("account_sessions"), codes: db.Bucket("account_codes"),
		links: db.Bucket("account_links"), state: db.Bucket("account_state"), entries: map[string]Entry{}, identities: map[string][]string{},
		changed: make(chan struct{}), lapses: make(chan struct{})}
	a.Connect(exchange.NoPeers())
	if err := a.readHorizon(); err != nil {
		return nil, fault.Wrap(op, err)
	}
	err := a.rows.Scan(nil, nil, func(key, value []byte) (bool, error) {
		var e Entry
		if err := json.Unmarshal(value, &e); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		a.entries[string(key)] = e
		a.noteIdentity(e)
		return true, nil
	})
	return a, fault.Wrap(op, err)
}

// Changed returns a channel that closes when somebody gains or loses access. Callers check again
// then whom they serve.
func (a *Accounts) Changed() <-chan struct{} {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.changed
}

// wake closes the channel of Changed. The caller holds mu.
func (a *Accounts) wake() {
	close(a.changed)
	a.changed = make(chan struct{})
}

// find returns an open entry, else NotFound.
func (a *Accounts) find(kind Kind, id string) (Entry, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.findLocked(kind, id)
}

func (a *Accounts) findLocked(kind Kind, id string) (Entry, error) {
	if e := a.entries[id]; e.Kind == kind && a.works(e, a.cfg.Now()) {
		return e, nil
	}
	return Entry{}, fault.New("origin/account.find", fault.NotFound, "no %s %.40q", kind, id)
}

// works reports whether an entry is open, and is backed by those that it depends on. The caller holds mu.
func (a *Accounts) works(e Entry, now time.Time) bool {
	return e.open(now) && a.backing(e) == valid
}

// backing judges an entry by its maker and its member, as far as it depends on them. The caller holds mu.
func (a *Accounts) backing(e Entry) standing {
	switch e.Kind {
	case Invitation:
		return a.standing(e.Maker(), e.need())
	case Recovery:
		return max(a.standing(e.Maker(), e.need()), a.memberStanding(e))
	case Passkey:
		if e.Credential == nil { // an origin of release 0.4 has passed it on
			return max(unknown, a.standing(e.Maker(), Need{}))
		}
		return a.memberStanding(e)
	case Identity:
		if e.Subject == "" { // an origin of release 0.5 has passed it on
			return max(unknown, a.standing(e.Maker(), Need{}))
		}
		return a.memberStanding(e)
	}
	return valid
}

// List returns the entries of a kind that have neither ended nor expired, the oldest first.
func (a *Accounts) List(kind Kind) []Entry {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.listLocked(kind)
}

func (a *Accounts) listLocked(kind Kind) []Entry {
	var out []Entry
	now := a.cfg.Now()
	for _, e := range a.entries {
		if e.Kind == kind && a.works(e, now) {
			out = append(out, e)
		}
	}
	slices.SortFunc(out, func(a, b Entry) int { return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID)) })
	return out
}

// add writes a new entry. The caller holds mu.
func (a *Accounts) add(e Entry) (Entry, error) {
	now := a.cfg.Now().UTC().Truncate(time.Second)
	if err := a.makeRoom(); err != nil {
		return e, err
	}
	e.ID = cmp.Or(e.ID, a.unusedID())
	e.CreatedAt = now
	e, err := a.write(e)
	if err == nil {
		a.wake()
	}
	return e, err
}

// unusedID needs mu.
func (a *Accounts) unusedID() string {
	id := newID()
	for a.entries[id].ID != "" {
		id = newID()
	}
	return id
}

// write stores a changed entry. The caller holds mu.
func (a *Accounts) write(e Entry) (Entry, error) {
	e.ChangedAt = max(a.cfg.Now().UnixMilli(), a.entries[e.ID].ChangedAt+1)
	e.noteLosses(a.entries[e.ID])
	err := a.store(e)
	return e, err
}

// store writes an entry as it is. The caller holds mu.
func (a *Accounts) store(e Entry) error {
	const op = "origin/account.store"
	old, err := a.rows.Get([]byte(e.ID))
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return fault.Wrap(op, err)
	}
	raw, err := compat.Rewrite(old, e)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if err := a.rows.Put([]byte(e.ID), raw); err != nil {
		return fault.Wrap(op, err)
	}
	a.entries[e.ID] = e
	a.noteIdentity(e)
	return nil
}

// used notes that an entry was used.
func (a *Accounts) used(e Entry) {
	now := a.cfg.Now()
	if now.Sub(e.LastUsed()) < useEvery {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	e = a.entries[e.ID]
	if e.ID == "" || now.Sub(e.LastUsed()) < useEvery {
		return
	}
	e.UsedAt = now.UnixMilli()
	if a.cfg.NotingUse != nil {
		a.cfg.NotingUse(true)
		defer a.cfg.NotingUse(false)
	}
	if err := a.store(e); err != nil {
		a.cfg.Log.Warn("last-used time not stored", zap.String("id", e.ID), zap.Error(err))
	}
}
