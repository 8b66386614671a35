package holders

import (
	"context"
	"encoding/json"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// askTimeout bounds a question to one watcher.
const askTimeout = 3 * time.Second

// Asker sends a question to a node; an *ask.Asker is one.
type Asker interface {
	Ask(ctx context.Context, node model.Node, name string, m proto.Message) (proto.Message, error)
}

// Viewer gives the cluster's view; a *membership.Members is one.
type Viewer interface {
	Self() model.Node
	View() *membership.View
}

// Client asks watchers, on a node with the origin role. Safe for concurrent use.
type Client struct {
	asker  Asker
	viewer Viewer
}

// NewClient makes a Client.
func NewClient(a Asker, v Viewer) *Client { return &Client{asker: a, viewer: v} }

func (c *Client) watchers(key string, chains ...model.ChainID) []model.Node {
	return placement.Watchers(c.viewer.View().Nodes, c.viewer.Self().Name, chains, key)
}

// askWatcher asks one watcher.
func askWatcher[T proto.Message](ctx context.Context, c *Client, n model.Node, m proto.Message) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	return ask.Typed[T](ctx, c.asker, n, kit.Lookup, m)
}

// isFinal reports whether the question itself caused an error, so that other watchers would return
// it too.
func isFinal(err error) bool {
	k := fault.KindOf(err)
	return err != nil && (k == fault.Invalid || k == fault.TooLarge)
}

// List asks for a page. The next page may come from another watcher, because page tokens mean the same
// on all.
func (c *Client) List(ctx context.Context, q model.IndexQuery) (model.IndexPage, error) {
	const op = "actors/query/holders.List"
	last := fault.New(op, fault.Unavailable, "no live node watches chain %d", q.Chain)
	var best *model.IndexPage
	for _, n := range c.watchers(q.Contract.String(), q.Chain) {
		m, err := askWatcher[*v1.IndexReply](ctx, c, n, codec.IndexQuery(q))
		if err != nil {
			if last = err; isFinal(err) {
				break
			}
			continue
		}
		page, err := codec.IndexPageOf(m)
		if err != nil {
			last = err
			continue
		}
		if best == nil || page.State.Through > best.State.Through {
			best = &page
		}
		if page.State.State != model.IndexBackfilling {
			break // its index is complete
		}
	}
	if best != nil {
		return *best, nil
	}
	return model.IndexPage{}, fault.Wrap(op, last)
}

// Track makes every watcher of a chain index contracts. For each contract it returns the state of the
// most complete index.
func (c *Client) Track(ctx context.Context, chain model.ChainID, contracts []model.Address) ([]model.IndexState, error) {
	const op = "actors/query/holders.Track"
	m := &v1.IndexTrackRequest{Chain: uint64(chain), Contracts: codec.Addresses(contracts)}
	last := fault.New(op, fault.Unavailable, "no live node watches chain %d", chain)
	var best []model.IndexState
	for _, n := range c.watchers("", chain) {
		r, err := askWatcher[*v1.IndexTrackReply](ctx, c, n, m)
		if err == nil && len(r.GetStates()) != len(contracts) {
			err = fault.New(op, fault.Unavailable, "%d states for %d contracts", len(r.GetStates()), len(contracts))
		}
		if err != nil {
			last = err
			continue
		}
		if best == nil {
			best = make([]model.IndexState, len(contracts))
		}
		for i, s := range r.GetStates() {
			if st := codec.IndexStateOf(s); best[i].State == "" || st.Through > best[i].Through {
				best[i] = st
			}
		}
	}
	if best == nil {
		return nil, fault.Wrap(op, last)
	}
	return best, nil
}

// Estimate asks a watcher which wallets a gate that reads these chains would probably admit.
func (c *Client) Estimate(ctx context.Context, gate json.RawMessage, chains []model.ChainID, wallets []model.Wallet, blocks []model.BlockRef) ([]model.WalletGuess, []model.BlockRef, error) {
	const op = "actors/query/holders.Estimate"
	m := &v1.EstimateRequest{GateJson: gate, Wallets: codec.Addresses(wallets), Blocks: codec.BlockRefs(blocks)}
	last := fault.New(op, fault.Unavailable, "no live node watches chains %v", chains)
	for _, n := range c.watchers(string(gate), chains...) {
		r, err := askWatcher[*v1.EstimateReply](ctx, c, n, m)
		var at []model.BlockRef
		if err == nil && len(r.GetGuesses()) != len(wallets) {
			err = fault.New(op, fault.Unavailable, "%d guesses for %d wallets", len(r.GetGuesses()), len(wallets))
		}
		if err == nil {
			at, err = blocksOf(r.GetBlocks())
		}
		if err != nil {
			if last = err; isFinal(err) {
				break
			}
			continue
		}
		out := make([]model.WalletGuess, len(wallets))
		for i, w := range wallets {
			out[i] = model.WalletGuess{Wallet: w, Guess: "unsure"}
			if g := r.GetGuesses()[i]; g == "likely" || g == "unlikely" {
				out[i].Guess = g
			}
		}
		return out, at, nil
	}
	return nil, nil, fault.Wrap(op, last)
}
