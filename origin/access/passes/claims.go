package passes

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
)

// link is what the secret of a claim link leads to.
type link struct {
	collection *collection
	order      *order
}

// secret derives the secret of an order's link, so that it need not be stored. It has 160 bits, in letters and
// digits, which mail programs do not cut off.
func (s *Service) secret(c *collection, o *order) string {
	h := s.derive(c, "link", o.Key.String(), o.Generation)
	return strings.ToLower(base32.StdEncoding.EncodeToString(h[:20]))
}

// linkKey hashes a secret, so that the time of a look-up reveals nothing about others.
func linkKey(secret string) model.Hash { return sha256.Sum256([]byte(secret)) }

// linkOf needs s.mu.
func (s *Service) linkOf(secret string) (link, error) {
	l, ok := s.links[linkKey(secret)]
	if !ok {
		return l, fault.New("origin/access/passes", fault.NotFound, "this link is incomplete, or was replaced")
	}
	return l, nil
}

// Look returns the order of a link, and changes nothing. If a transaction is under way for the order, Look waits
// for it until ctx ends. The collection has no counts.
func (s *Service) Look(ctx context.Context, secret string) (Collection, Order, error) {
	s.mu.Lock()
	l, err := s.linkOf(secret)
	if err != nil {
		s.mu.Unlock()
		return Collection{}, Order{}, err
	}
	c := l.collection.Collection
	s.mu.Unlock()
	return c, s.await(ctx, l), nil
}

// Claim uses up a link, and begins to mint its pass for a wallet. Only the same wallet can repeat the call, which
// retries a failed minting. valid reports whether the maker of the link still backs it.
func (s *Service) Claim(secret string, w model.Wallet, valid func(account.Maker) bool) error {
	const op = "origin/access/passes.Claim"
	s.mu.Lock()
	defer s.mu.Unlock()
	l, err := s.linkOf(secret)
	if err == nil {
		_, err = s.usable(l.collection.Contract)
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	c, o := l.collection, l.order
	switch p := c.passes[o.Number]; {
	case w.IsZero() || w == c.Contract:
		err = fault.At(op, fault.Invalid, "/wallet", "this address is not a wallet")
	case o.Cancelled || p != nil && p.leaving():
		err = fault.New(op, fault.Conflict, "this link was cancelled")
	case p == nil && (o.Ended || !valid(o.Maker)):
		err = fault.New(op, fault.Conflict, "this link has ended: ask its sender for a new one")
	case p != nil && p.Wallet != w:
		err = fault.New(op, fault.Conflict, "this link has been used")
	case p == nil || p.State == Failed:
		s.name(w, o)
		err = s.commit(c, &pass{Gift: Gift{Wallet: w, Number: o.Number, State: Waiting}, Lasts: o.Lasts, doubtful: true})
		s.notify()
	}
	return fault.Wrap(op, err)
}

// name gives a wallet without a name that of its order. A failure must not cost the viewer the pass.
func (s *Service) name(w model.Wallet, o *order) {
	if o.Name == "" {
		return
	}
	names, err := s.cfg.Labels.Names(w)
	if err == nil && names[w] == "" {
		err = s.cfg.Labels.SetNames(map[model.Wallet]string{w: o.Name})
	}
	if err != nil {
		s.cfg.Log.Warn("name of a wallet not stored", zap.Error(err))
	}
}

// EndLinks revokes the unused links for some token ids. Their orders can get new links.
func (s *Service) EndLinks(contract model.Address, numbers []int64) error {
	const op = "origin/access/passes.EndLinks"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return err
	}
	var ended []record
	for _, n := range numbers {
		if was := c.reserved[n]; was != nil && c.passes[n] == nil {
			o := *was
			o.Ended = true
			ended = append(ended, &o)
		}
	}
	for some := range slices.Chunk(ended, ordersPerWrite) {
		if err := s.commit(c, some...); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return nil
}
