package mail

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/quota"
)

const (
	// maxWaiting limits what lists can add to the messages that are not sent yet.
	maxWaiting = 50_000
	// entriesPerWrite keeps a transaction below the database's limit.
	entriesPerWrite = 500
	// countKey is the row of today's dayCount, and serverKey that of the serverState. All others are entries.
	countKey, serverKey = "count", "server"
)

// State is how far a message is.
type State string

// The states of a message.
const (
	Waiting State = "waiting"
	Sent    State = "sent"    // the server has accepted it
	Refused State = "refused" // for its recipient, or it was given up
	Skipped State = "skipped" // its order changed before it was sent
)

// kind is what a message is for. An order has at most one entry of each kind, which limits the outbox.
type kind string

const (
	linkKind      kind = "link"     // a creator sends the order's link
	againKind     kind = "again"    // a buyer has asked for all links; the order is their oldest
	recoveredKind kind = "notice"   // the order's pass was recovered, perhaps with others
	reminderKind  kind = "reminder" // its pass ends soon
	movedKind     kind = "moved"    // the site has moved, and the order is one of its buyer's stranded ones
	teamKind      kind = "team"     // a Notice, which has no order
	// Each NewsKind is one too.

	// Codes have no order either, and no row.
	customerCodeKind kind = "customer code"
	strangerCodeKind kind = "stranger code"
)

// Status is what became of a message.
type Status struct {
	State  State  `json:"mail_state"`
	Detail string `json:"mail_detail,omitempty"` // why it waits, or was not sent
	// At is when it was asked for, or else when it reached its state.
	At time.Time `json:"mail_at"`
}

// IsUnderWayOrSent is false for nil.
func (s *Status) IsUnderWayOrSent() bool { return s != nil && (s.State == Waiting || s.State == Sent) }

// entry is a row of the outbox.
type entry struct {
	Kind  kind            `json:"kind"`
	Order passes.OrderRef `json:"order"`
	Status
	MessageID string `json:"message_id"`
	// Edition identifies the link and the address that the creator meant, and reveals neither.
	Edition  string `json:"edition,omitempty"`
	ForBuyer bool   `json:"for_buyer,omitempty"` // a link that is not part of a list
	attempts
	Asked  []time.Time   `json:"asked_at,omitempty"` // by the buyer, within a day
	EndsAt time.Time     `json:"ends_at,omitzero"`   // of the pass that a reminder is about
	Notice noticeContent `json:"notice,omitzero"`
	// Language is that of whoever has asked for an address's links. It is only for this message.
	Language locale.Language `json:"language,omitempty"`
	Payment  Payment         `json:"payment,omitzero"` // that a link confirms
	News     News            `json:"news,omitzero"`
	code     Code
}

// attempts is what a waiting entry remembers of its failures.
type attempts struct {
	TriedAt time.Time `json:"tried_at,omitzero"`
	// FirstFailedAs is the number that the message would have had among the accepted ones, when it first failed.
	FirstFailedAs int64     `json:"first_failed_as,omitempty"`
	FailingSince  time.Time `json:"failing_since,omitzero"` // for a reason of its own
	NextAt        time.Time `json:"next_at,omitzero"`
}

type entryKey struct {
	kind   kind
	order  passes.OrderRef
	notice string // the MessageID, if there is no order
}

func (e entry) key() entryKey {
	if e.Kind == teamKind || e.Kind.isCode() {
		return entryKey{kind: e.Kind, notice: e.MessageID}
	}
	return entryKey{kind: e.Kind, order: e.Order}
}

func (e entry) rowKey() []byte {
	if e.Kind == teamKind {
		return fmt.Appendf(nil, "%s/%s", e.Kind, e.MessageID)
	}
	return fmt.Appendf(nil, "%s/%d/%s", e.Order.Contract, e.Order.Number, e.Kind)
}

func newEntry(k kind, order passes.OrderRef, now time.Time) entry {
	return entry{Kind: k, Order: order, Status: Status{State: Waiting, At: now}, MessageID: strings.ToLower(rand.Text())}
}

// Config configures an Outbox. All fields but Now, Language, Relay, TokenOf, Team, TermsText and OwnTexts are required.
type Config struct {
	DB *kv.DB
	// Relay and DailyLimit hold until UseRelay changes them. Outbox.mu guards them.
	Relay      *relay.Relay
	DailyLimit int

	// Buyers is zero at an origin without passes. Its outbox sends only notices, and needs no PublicURL.
	Buyers passes.Buyers
	// Membership returns the one that pays for an order's pass, or nil.
	Membership func(passes.Order) *model.Membership
	// TokenOf returns the token for the page of an order by card; empty if it has none. SendNews needs it.
	TokenOf   func(order string) string
	Team      func() []string // the addresses that get the site's alerts
	TermsText func() string   // empty unless the origin shows the terms itself
	OwnTexts  func() model.EmailTexts
	Brand     func() brand.Brand
	Language  locale.Language  // for customers whose own is not known; empty for English
	PublicURL string           // of the origin, without a slash at the end
	Now       func() time.Time // nil for time.Now
	Log       *zap.Logger
}

// Outbox sends messages. Safe for concurrent use.
type Outbox struct {
	cfg      Config
	rows     *kv.Bucket
	sender   *due.Scheduler[entryKey]
	requests chan request
	askers   quota.Counter // by network address

	mu            sync.Mutex // guards the rest, and orders writes
	entries       map[entryKey]entry
	waiting       map[entryKey]bool
	notices       map[entryKey]bool // the entries of teamKind
	refusedBuyers map[entryKey]time.Time
	waitingByRank [ranks]int
	count         dayCount

	server      serverState
	nextTry     time.Time // the end of the current pause
	unexplained int       // refusals since the last accepted message
	warnedAt    map[relay.Cause]time.Time
}

// Open reads the outbox. The caller must run it.
func Open(cfg Config) (*Outbox, error) {
	const op = "origin/shop/mail.Open"
	hasOrders := cfg.Buyers != (passes.Buyers{})
	if cfg.DB == nil || cfg.DailyLimit <= 0 || cfg.Brand == nil ||
		cfg.Membership == nil || (hasOrders && cfg.PublicURL == "") || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	o := &Outbox{cfg: cfg, rows: cfg.DB.Bucket("mail_outbox"), askers: quota.Counter{Window: askWindow},
		requests: make(chan request, maxRequests),
		entries:  map[entryKey]entry{}, waiting: map[entryKey]bool{}, notices: map[entryKey]bool{},
		warnedAt: map[relay.Cause]time.Time{}, refusedBuyers: map[entryKey]time.Time{}}
	o.sender = due.New(due.Config[entryKey]{Tasks: o.tasks, Batches: 1, RunBatch: o.sendBatch})

	err := o.rows.ScanAll(func(key, value []byte) (bool, error) {
		switch string(key) {
		case countKey:
			return true, fault.As(op, fault.Corrupt, json.Unmarshal(value, &o.count))
		case serverKey:
			return true, fault.As(op, fault.Corrupt, json.Unmarshal(value, &o.server))
		}

		var e entry
		err := json.Unmarshal(value, &e)
		_, isKnown := rankOf[e.Kind] // a later release may have more
		if isKnown && (hasOrders || e.Kind == teamKind) {
			o.keep(e)
		}
		return true, fault.As(op, fault.Corrupt, err)
	})
	return o, fault.Wrap(op, err)
}

func (o *Outbox) now() time.Time { return o.cfg.Now().UTC() }

// keep needs o.mu.
func (o *Outbox) keep(e entry) {
	key := e.key()
	if o.waiting[key] {
		o.waitingByRank[o.entries[key].rank()]--
		delete(o.waiting, key)
	}

	if e.Kind.isCode() && e.State != Waiting {
		delete(o.entries, key)
		return
	}

	o.entries[key] = e
	if e.Kind == teamKind {
		o.notices[key] = true
	}

	delete(o.refusedBuyers, key)
	if e.ForBuyer && e.State == Refused {
		o.refusedBuyers[key] = e.At
	}

	if e.State == Waiting {
		o.waiting[key] = true
		o.waitingByRank[e.rank()]++
		o.sender.Wake()
	}
}

// store writes entries, the day's count and the server's state. It needs o.mu.
func (o *Outbox) store(all ...entry) error {
	if len(all) == 0 {
		return o.write(nil)
	}

	for some := range slices.Chunk(all, entriesPerWrite) {
		if err := o.write(some); err != nil {
			return err
		}
	}
	return nil
}

// write is one transaction of store.
func (o *Outbox) write(entries []entry) error {
	const op = "origin/shop/mail.store"
	rows := map[string]any{countKey: o.count, serverKey: o.server}
	for _, e := range entries {
		if !e.Kind.isCode() {
			rows[string(e.rowKey())] = e
		}
	}

	var keys, values [][]byte
	for key, row := range rows {
		raw, err := json.Marshal(row)
		if err != nil {
			return fault.Wrap(op, err)
		}
		keys = append(keys, []byte(key))
		values = append(values, raw)
	}
	if err := o.rows.PutAll(keys, values); err != nil {
		return fault.Wrap(op, err)
	}

	for _, e := range entries {
		o.keep(e)
	}
	return nil
}

func refOf(order passes.Order) passes.OrderRef {
	number, _ := strconv.ParseInt(order.Token, 10, 64) // the origin wrote it
	return passes.OrderRef{Contract: order.Contract, Number: number}
}

// explain returns the status of an entry, with the reason for a delay. It needs o.mu.
func (o *Outbox) explain(e entry) *Status {
	switch {
	case e.State != Waiting:
	case o.cfg.Relay == nil:
		e.Detail = "email is turned off"
	case !o.fits(e, *o.today()):
		e.Detail = fmt.Sprintf("the operator's limit of %d emails a day is reached", o.cfg.DailyLimit)
	case o.isPaused():
		e.Detail = o.server.Outage.Reason
	}
	return &e.Status
}
