package index

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Set holds the index of each chain that a watcher follows. It implements actors/query/holders.Index.
// Safe for concurrent use.
type Set struct {
	byChain   map[model.ChainID]*Index
	estimator *Estimator
	parse     func(json.RawMessage) (model.Gate, error)
	decider   Decider // nil: Count relies on the index alone
}

// NewSet makes a Set of indexes, one for each chain. Parse parses gates.
func NewSet(parse func(json.RawMessage) (model.Gate, error), all ...*Index) *Set {
	s := &Set{byChain: map[model.ChainID]*Index{}, estimator: NewEstimator(all...), parse: parse}
	for _, x := range all {
		s.byChain[x.cfg.Chain.ID] = x
	}
	return s
}

func (s *Set) on(c model.ChainID) (*Index, error) {
	if x := s.byChain[c]; x != nil {
		return x, nil
	}
	return nil, fault.New("chain/index.Set", fault.Unavailable, "chain %d is not indexed by this node", c)
}

// List returns a page of a list, such as the holders of a contract.
func (s *Set) List(ctx context.Context, q model.IndexQuery) (model.IndexPage, error) {
	x, err := s.on(q.Chain)
	if err != nil {
		return model.IndexPage{}, err
	}
	if page, isAnswered, err := x.listWithoutHistory(ctx, q); isAnswered {
		return page, err
	}
	return x.List(q)
}

// Know tells a chain's finder which tokens an origin's collection may have.
func (s *Set) Know(chain model.ChainID, tokens model.KnownTokens) {
	if x := s.byChain[chain]; x != nil && x.cfg.Finder != nil {
		x.cfg.Finder.Know(tokens)
	}
}

// Track indexes contracts and returns the state of each index.
func (s *Set) Track(_ context.Context, chain model.ChainID, contracts []model.Address) ([]model.IndexState, error) {
	x, err := s.on(chain)
	if err != nil {
		return nil, err
	}
	if err := x.Track(contracts...); err != nil {
		return nil, err
	}
	out := make([]model.IndexState, len(contracts))
	for i, c := range contracts {
		out[i] = x.State(c)
	}
	return out, nil
}

// SetNamed is Index.SetNamed for a chain.
func (s *Set) SetNamed(chain model.ChainID, contracts map[model.Address]bool) {
	if x, err := s.on(chain); err == nil {
		x.SetNamed(contracts)
	}
}

// TrackGate indexes the contracts that a gate names. It skips a contract if the index of its chain
// is full; the state of that contract is then model.IndexMissing.
func (s *Set) TrackGate(g model.Gate) {
	for _, ref := range g.Rule.Contracts() {
		if x, err := s.on(ref.Chain); err == nil {
			_ = x.Track(ref.Contract)
		}
	}
}

// Estimate guesses from the indexes what a gate decides for wallets.
func (s *Set) Estimate(_ context.Context, gate json.RawMessage, wallets []model.Wallet, blocks []model.BlockRef) ([]model.WalletGuess, []model.BlockRef, error) {
	g, err := s.parse(gate)
	if err != nil {
		return nil, nil, err
	}
	at := map[model.ChainID]uint64{}
	for _, b := range blocks {
		at[b.Chain] = b.Number
	}
	guesses, refs, err := s.estimator.Estimate(g, wallets, at)
	if err != nil {
		return nil, nil, err
	}
	out := make([]model.WalletGuess, len(wallets))
	for i, w := range wallets {
		out[i] = model.WalletGuess{Wallet: w, Guess: guesses[i].String()}
	}
	return out, refs, nil
}
