package passes

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Holders gives, renews and takes back passes, and tells who has them.
type Holders struct{ *registry }

// Holder is a pass and who has it.
type Holder struct {
	Token   string       `json:"token_id"`
	Wallet  model.Wallet `json:"wallet"`
	Name    string       `json:"name,omitempty"`
	Passkey bool         `json:"passkey,omitempty"` // the wallet is the account of one
	// InAccount says that the wallet is an email account, and so that the origin has that passkey.
	InAccount bool   `json:"in_account,omitempty"`
	Source    Source `json:"source,omitempty"`
	Order     string `json:"order_id,omitempty"`
	// State is arriving, failed, held, expired, renewing, taking_back or gone.
	State   string    `json:"state"`
	Detail  string    `json:"detail,omitempty"` // why its last transaction waits or failed
	Expires time.Time `json:"expires_at,omitzero"`
}

// Of lists the passes that the origin knows of, with those of a watcher's index, in no order. Who has them
// may be out of date until Refresh.
func (s Holders) Of(contract model.Address, indexed []model.Holding) ([]Holder, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return nil, err
	}

	all := map[string]Holder{}
	for p := range inTurns(s.registry, c.passes) {
		if h := holderOf(p, time.Now()); h.State != "" && p.isListed() {
			all[h.Token] = h
		}
	}
	for _, held := range indexed {
		h := cmp.Or(all[held.Token], Holder{Token: held.Token, Source: SourceOfToken(held.Token), State: Held})
		h.Wallet = held.Wallet
		all[held.Token] = h
	}

	holders := slices.Collect(maps.Values(all))
	for i, h := range holders {
		holders[i].InAccount = c.accounts[h.Wallet]
	}
	return holders, nil
}

// isListed is false for a gift whose number a stranger had, unless the origin has changed that stranger's pass.
func (p *pass) isListed() bool { return !p.taken || len(p.Changes) > 0 }

func holderOf(p *pass, now time.Time) Holder {
	status := statusOf(p.order, p, now)
	h := Holder{Token: p.id(), Wallet: status.Holder, Passkey: p.onPasskey(), Source: status.Source,
		State: phaseNames[status.Phase].holder, Detail: status.Detail}

	if h.State == Held && status.Renewing {
		h.State = "renewing"
	}
	if p.order != nil {
		h.Order = p.order.ID
	}
	return h
}

// Refresh reads from the chain who has some passes, and until when.
func (s Holders) Refresh(ctx context.Context, contract model.Address, holders []Holder) error {
	c, err := s.deployed(contract)
	if err != nil || len(holders) == 0 {
		return nil // there is nothing to read
	}
	ids := make([]string, len(holders))
	for i, h := range holders {
		ids[i] = h.Token
	}
	states, at, err := c.readFrom(ctx, 0, ids...)
	if err != nil {
		return fault.Wrap("origin/shop/passes.Refresh", err)
	}
	for i, st := range states {
		h := &holders[i]
		h.Wallet, h.Expires = cmp.Or(st.Owner, h.Wallet), st.Expires
		switch {
		case h.State != Held:
		case st.Owner.IsZero():
			h.State = "gone"
		case !st.Expires.IsZero() && !st.Expires.After(later(at.Time, time.Now())):
			h.State = "expired"
		}
	}
	return nil
}

// TakeBack begins to burn a pass, as long as a wallet has it. The zero wallet stands for its present holder. A gift
// that was not sent yet is not minted. Repeating the call changes nothing.
func (s Holders) TakeBack(ctx context.Context, contract model.Address, number int64, from model.Wallet) error {
	const op = "origin/shop/passes.TakeBack"
	err := s.request(ctx, contract, number, func(_ *collection, p *pass, st model.PassState, _ time.Time) (*pass, error) {
		switch {
		case p.leaving() && (!p.TakenBack || st.Owner.IsZero()): // a sale may mint a burnt id again
			return p, nil
		case !from.IsZero() && !st.Owner.IsZero() && from != st.Owner:
			return nil, fault.At(op, fault.Conflict, "/wallet", "pass %d has gone to another wallet", number)
		case st.Owner == p.owner():
			return p.with(change{Kind: takeBack})
		}
		return p.with(change{Kind: takeBack, From: st.Owner})
	})
	return fault.Wrap(op, err)
}

// request reads a pass on the chain, and commits the version of its record that decide returns.
func (s Holders) request(ctx context.Context, contract model.Address, number int64,
	decide func(c *collection, p *pass, st model.PassState, now time.Time) (*pass, error),
) error {
	c, err := s.deployed(contract)
	if err != nil {
		return err
	}
	states, at, err := c.readFrom(ctx, 0, strconv.FormatInt(number, 10))
	if err != nil {
		return err
	}
	st, now := states[0], nextBlockTime(at)
	s.mu.Lock()
	defer s.mu.Unlock()
	p := c.passes[number]
	if p == nil {
		if st.Owner.IsZero() {
			return fault.New("origin/shop/passes", fault.NotFound, "the collection has no pass %d", number)
		}
		p = &pass{Gift: Gift{Wallet: st.Owner, Number: number, State: Done}, Foreign: true}
	}
	if p, err = decide(c, p, st, now); err != nil {
		return err
	}
	return s.commit(c, p)
}
