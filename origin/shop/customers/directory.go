package customers

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// maxHoldings limits the passes and orders in an answer. The newest collections come first, other contracts last.
	maxHoldings = 250_000
	// maxJoins limits the answers that are put together at once, because each has all customers in memory.
	maxJoins = 2
)

// Collections are the passes that the origin has made.
type Collections interface {
	List() []passes.Collection
	Promises(contract model.Address) []passes.Promise
	Read(ctx context.Context, contract model.Address, block uint64, ids []string) ([]model.PassState, error)
}

// CollectionsOf returns nil for a nil Service.
func CollectionsOf(s *passes.Service) Collections {
	if s == nil {
		return nil
	}
	return struct {
		passes.Collections
		passes.Holders
	}{s.Collections, s.Holders}
}

// Viewings knows what wallets have played; *viewing.Store implements it.
type Viewings interface {
	Latest(wallets []model.Wallet) (map[model.Wallet]model.LastPlay, error)
	// Of returns the last play of each video by any of the wallets, newest first.
	Of(wallets []model.Wallet) ([]model.LastPlay, error)
}

// Names knows what wallets are called; *label.Store implements it.
type Names interface {
	Names(wallets ...model.Wallet) (map[model.Wallet]string, error)
}

// Cards knows the orders by card; *cards.Service implements it.
type Cards interface {
	Marks(mark func(contract model.Address, token string, m cards.Mark))
	TimelinesOf(contract model.Address, token string) []cards.Timeline
}

// Logins knows the email accounts; *emaillogin.Service implements it.
type Logins interface {
	AccountOf(email string) (emaillogin.Account, error)
	Devices(model.Wallet) ([]emaillogin.Device, error)
}

// Events has the recent decisions about wallets; *event.Stream implements it.
type Events interface {
	Newest(ctx context.Context, w model.Wallet, n int, types ...model.EventType) ([]model.Event, error)
}

// Config configures a Directory. All fields but Collections, Now and the last four are required.
type Config struct {
	Collections Collections // nil if nobody pays for passes
	Index       Index
	// Gated lists the ERC-721 contracts that gates name, and reports whether the kind of all contracts is known.
	Gated    func(context.Context) (_ []model.TokenRef, complete bool)
	Names    Names
	Viewings Viewings
	Title    func(model.VideoID) (string, error)
	Now      func() time.Time // nil for time.Now
	Log      *zap.Logger

	Cards  Cards
	Logins Logins
	Events Events
	// StrandedAt returns the domain of a wallet's passkey, unless that is today's.
	StrandedAt func(model.Wallet) string
}

// Directory lists customers. Safe for concurrent use.
type Directory struct {
	cfg   Config
	chain *chainCache
	joins chan struct{} // has an element for each answer that is being put together
}

// New creates a Directory. The caller must run it.
func New(cfg Config) (*Directory, error) {
	if cfg.Index == nil || cfg.Gated == nil || cfg.Names == nil || cfg.Viewings == nil || cfg.Title == nil || cfg.Log == nil {
		return nil, fault.New("origin/shop/customers.New", fault.Invalid, "a field of Config is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	return &Directory{cfg: cfg, chain: newChainCache(cfg), joins: make(chan struct{}, maxJoins)}, nil
}

// Run reads the chain whenever an answer needs it, until ctx ends.
func (d *Directory) Run(ctx context.Context) error { return d.chain.run(ctx) }

// List is all customers.
type List struct {
	Customers []*Customer
	// Complete is false if sold or transferred passes, or end dates, may be missing.
	Complete bool

	byWallet map[model.Wallet]*Customer
}

// All returns all customers. It waits up to patience if what it knows about the chain is old.
func (d *Directory) All(ctx context.Context, patience time.Duration) (List, error) {
	return d.list(ctx, d.chain.view(ctx, usableFor, patience))
}

// Current is All for a caller that asks only once, and so must not miss the last minute's sales on the chain.
func (d *Directory) Current(ctx context.Context, patience time.Duration) (List, error) {
	return d.list(ctx, d.chain.view(ctx, freshFor, patience))
}

func (d *Directory) list(ctx context.Context, chain chainView) (List, error) {
	const op = "origin/shop/customers.list"
	select {
	case d.joins <- struct{}{}:
		defer func() { <-d.joins }()
	case <-ctx.Done():
		return List{}, fault.As(op, fault.Unavailable, ctx.Err())
	}
	holdings, complete := d.holdings(chain)
	d.addMarks(holdings)
	all := group(holdings)
	all.Complete = complete
	return all, fault.Wrap(op, d.addNamesAndViewings(all.Customers))
}

// holdings joins the origin's records with what the chain says.
func (d *Directory) holdings(chain chainView) (all []*Holding, complete bool) {
	complete = chain.complete
	now := d.cfg.Now()
	for _, c := range ownCollections(d.cfg) {
		ref := model.TokenRef{Chain: c.Chain, Contract: c.Contract}
		some, known := chain.contracts[ref].join(NewPass(ref, c.Name), d.cfg.Collections.Promises(c.Contract), now)
		if len(all)+len(some) > maxHoldings {
			return all, false
		}
		all = append(all, some...)
		complete = complete && known
	}
	for _, ref := range chain.others {
		some, _ := chain.contracts[ref].join(NewPass(ref, ""), nil, now)
		if len(all)+len(some) > maxHoldings {
			return all, false
		}
		all = append(all, some...)
	}
	return all, complete
}

func (d *Directory) addMarks(all []*Holding) {
	if d.cfg.Cards == nil {
		return
	}

	type pass struct {
		contract model.Address
		token    string
	}
	marks := map[pass][]cards.Mark{}
	d.cfg.Cards.Marks(func(contract model.Address, token string, m cards.Mark) {
		if at := (pass{contract, token}); !slices.Contains(marks[at], m) {
			marks[at] = append(marks[at], m)
		}
	})

	for _, h := range all {
		if h.Source == passes.FromCard {
			h.Payment = marks[pass{h.address, h.Token}]
		}
	}
}

func ownCollections(cfg Config) []passes.Collection {
	if cfg.Collections == nil {
		return nil
	}
	return cfg.Collections.List()
}

func (d *Directory) addNamesAndViewings(all []*Customer) error {
	var wallets []model.Wallet
	for _, c := range all {
		wallets = append(wallets, c.Wallets...)
	}
	names, err := d.cfg.Names.Names(wallets...)
	if err != nil {
		return err
	}
	for _, c := range all {
		for _, h := range c.Passes {
			if h.order != nil {
				passes.DropBorrowedNames(names, h.order.Name, h.stays)
			}
		}
	}

	latest, err := d.cfg.Viewings.Latest(wallets)
	if err != nil {
		return err
	}
	for _, c := range all {
		for _, w := range slices.Backward(c.Wallets) { // the name of the first one counts
			isTheirs := !slices.Contains(c.Displaced, w)
			if name := names[w]; name != "" && isTheirs && (c.Name == "" || !c.sharesWallet) {
				c.Name = name
			}
			if play, has := latest[w]; has && (c.LastViewing == nil || play.Time.After(c.LastViewing.Time)) {
				c.LastViewing = &Viewing{LastPlay: play}
			}
		}
	}
	return nil
}

// Find returns the customer with an id, or with a wallet in lower case. An id keeps working when its customer is merged
// with another.
func (l List) Find(id string) (*Customer, error) {
	var w model.Wallet
	if w.UnmarshalText([]byte(id)) == nil && l.byWallet[w] != nil {
		return l.byWallet[w], nil
	}
	for _, c := range l.Customers {
		if slices.ContainsFunc(c.Passes, func(h *Holding) bool { return h.order != nil && h.orderID() == id }) {
			return c, nil
		}
	}
	return nil, fault.New("origin/shop/customers.Find", fault.NotFound, "no customer %.60q", id)
}

// Viewings returns when a customer last played each video, newest first.
func (d *Directory) Viewings(c *Customer) ([]Viewing, error) {
	plays, err := d.cfg.Viewings.Of(c.Wallets)
	out := make([]Viewing, len(plays))
	for i, play := range plays {
		out[i] = Viewing{play, d.titleOf(play.Video)}
	}
	return out, fault.Wrap("origin/shop/customers.Viewings", err)
}

// AddTitle names the video that a customer watched last.
func (d *Directory) AddTitle(c *Customer) {
	if c.LastViewing != nil {
		c.LastViewing.Title = d.titleOf(c.LastViewing.Video)
	}
}

func (d *Directory) titleOf(id model.VideoID) string {
	title, _ := d.cfg.Title(id) // a deleted video has none
	return title
}
