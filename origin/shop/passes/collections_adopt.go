package passes

import (
	"cmp"
	"context"
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

// Identity returns what each checkout records about its collection, for an adoption after a restore.
func (c Collection) Identity() adoption.Identity {
	return adoption.Identity{Chain: c.Chain, Salt: c.Salt, Transaction: c.Transaction, CreatedAt: c.CreatedAt.Unix(), Terms: c.terms()}
}

func (c Collection) terms() adoption.Terms {
	return adoption.Terms{Lasts: c.Lasts, Supply: c.Supply, IsGuess: c.termsUnknown}
}

// AdoptSold is adoption.Service.FromSale.
func (s Collections) AdoptSold(ctx context.Context, sold adoption.Sold) error {
	return s.adoptions.FromSale(ctx, sold)
}

// Adopt is adoption.Service.OnRequest. lasts and supply are as in NewCollection, for a collection that has no record of
// them; nil keeps what is known.
func (s Collections) Adopt(ctx context.Context, r adoption.Request, lasts *int64, supply *uint64) (Collection, error) {
	const op = "origin/shop/passes.Adopt"
	switch {
	case lasts != nil && checkLasts(*lasts) != nil:
		return Collection{}, checkLasts(*lasts)
	case supply != nil && *supply > maxPasses:
		return Collection{}, fault.At(op, fault.Invalid, "/supply", "%d passes, limit %d", *supply, maxPasses)
	}

	contract, err := s.adoptions.OnRequest(ctx, r)
	if err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	if lasts == nil && supply == nil {
		return s.Get(contract)
	}

	return s.summaryAfter(contract, func(c *collection) error {
		wanted := adoption.Terms{Lasts: *cmp.Or(lasts, &c.Lasts), Supply: *cmp.Or(supply, &c.Supply)}
		if !c.termsUnknown && wanted != c.terms() {
			return fault.New(op, fault.Conflict,
				"the collection is managed here, but its duration (%d seconds) and supply (%d) are on record and cannot change", c.Lasts, c.Supply)
		}
		return s.completeTerms(c, wanted)
	})
}

// adopter implements adoption.Registry.
type adopter struct{ *registry }

func (s adopter) Knows(contract model.Address) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.collections[contract] != nil
}

func (s adopter) TokenOf(contract model.Address, order string) string {
	c := s.cfg.newCollection(Collection{Contract: contract})
	return strconv.FormatInt(c.candidateNumber(c.orderKey(order), 0), 10)
}

func (s adopter) PageOf(salt model.Hash) string {
	return s.pageOf(&collection{Collection: Collection{Salt: salt}})
}

func (s adopter) CompleteTerms(contract model.Address, t adoption.Terms) error {
	_, err := Collections(s).summaryAfter(contract, func(c *collection) error { return s.completeTerms(c, t) })
	return err
}

func (s adopter) Add(p adoption.Proven) error {
	c := s.cfg.newCollection(Collection{Contract: p.Contract, Chain: p.Chain, Name: p.Name, Symbol: p.Symbol, State: Done,
		Salt: p.Salt, Transaction: p.Transaction, CreatedAt: time.Unix(p.CreatedAt, 0).UTC(), CreatedBy: p.By,
		Lasts: p.Lasts, Supply: p.Supply, termsUnknown: p.IsGuess})
	if c.Salt.IsZero() {
		c.Salt = c.saltForPage(p.Profile)
	}

	records := []record{&validity{c.Lasts}}
	if p.Profile != nil {
		c.profile = c.profileFrom(*p.Profile)
		records = append(records, c.profile)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.collections[c.Contract]; known != nil {
		return s.completeTerms(known, p.Terms)
	}
	if len(s.collections) >= maxCollections {
		return fault.New("origin/shop/passes.adopt", fault.Conflict, "the limit of %d collections is reached", maxCollections)
	}

	if err := s.addCollection(c, records); err != nil {
		return err
	}
	s.cfg.Log.Info("collection adopted", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)))
	return nil
}

// completeTerms replaces unknown terms. A guess only replaces a missing duration, because passes that are given by
// mistake would never expire. Needs s.mu.
func (s *registry) completeTerms(c *collection, t adoption.Terms) error {
	switch {
	case !c.termsUnknown:
		return nil
	case t.IsGuess && (c.Lasts > 0 || t.Lasts == 0):
		return nil
	}
	if err := s.commit(c, &validity{t.Lasts}); err != nil || t.IsGuess {
		return err
	}

	next := c.Collection
	next.Supply = t.Supply
	next.termsUnknown = false
	if err := saveCollection(s.cfg.Store, next); err != nil {
		return err
	}
	c.Supply = next.Supply
	c.termsUnknown = false
	return nil
}

// saltForPage stands in for an unknown salt. Once a collection is deployed, only its page id matters, which the link in
// its profile has.
func (c *collection) saltForPage(p *model.PassProfile) model.Hash {
	salt := c.derive("page")
	if p == nil {
		return salt
	}

	_, id, _ := strings.Cut(p.Link, PagePath)
	if start, err := hex.DecodeString(id); err == nil {
		copy(salt[:], start)
	}
	return salt
}

// profileFrom takes over the profile on the chain. It leaves out what no origin would have written, so the hourly
// comparison still reports that.
func (c *collection) profileFrom(found model.PassProfile) *profile {
	out := &profile{ProfileStatus: ProfileStatus{State: Done}}
	wanted := Profile{Description: strings.TrimSuffix(found.Description, terms), Owner: found.Owner, RoyaltyBps: int(found.RoyaltyBps)}
	if tidied, err := wanted.tidy(); err == nil {
		out.Profile = tidied
	}

	if strings.HasSuffix(found.Link, PagePath+c.pageID()) { // the site may have had another name
		out.FirstPage = found.Link
	}

	// Wallets read a picture again only if its URL is new.
	_, text, _ := strings.Cut(found.Image, "?v=")
	if version, err := strconv.ParseUint(text, 10, 30); err == nil {
		out.Version = int(version)
	}
	return out
}
