package edge

import (
	"context"
	"encoding/binary"
	"strconv"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// trialChainID is known only to the trial edge: the node's own parser of gates refuses it.
	trialChainID model.ChainID = 1 << 40
	// trialGate is never rechecked during a play, so only the change of ownership can end a right.
	trialGate = `{"erc721":{"chain":1099511627776,"contract":"0x0000000000000000000000000000000000000001"},"max_staleness":"1h"}`
)

// chainListener is notified as by the ledger; a changeListener is one.
type chainListener interface {
	OwnershipChanged(context.Context, model.OwnershipChange)
	HeadAdvanced(model.BlockRef)
}

// trialChain is a chain with one ERC-721 contract, together with its only watcher. It implements actors/session.Views,
// and the Asker and Viewer of actors/query/decide. Safe for concurrent use, except for mint and burn among themselves.
type trialChain struct {
	signer  *receipt.Signer
	changes chainListener

	mu     sync.Mutex // guards the rest
	head   model.BlockRef
	tokens map[model.Wallet]model.TokenRef // one for each play
}

func newTrialChain(signer *receipt.Signer) *trialChain {
	c := &trialChain{signer: signer, tokens: map[model.Wallet]model.TokenRef{}}
	c.mine()
	return c
}

// mine adds a block. The caller holds c.mu.
func (c *trialChain) mine() model.BlockRef {
	c.head = model.BlockRef{Chain: trialChainID, Number: c.head.Number + 1, Time: time.Now()}
	binary.BigEndian.PutUint64(c.head.Hash[:], c.head.Number)
	return c.head
}

// mint gives a wallet a token.
func (c *trialChain) mint(ctx context.Context, w model.Wallet) {
	c.mu.Lock()
	block := c.mine()
	token := model.TokenRef{Chain: trialChainID, Contract: model.Address{19: 1}, ID: strconv.FormatUint(block.Number, 10)}
	c.tokens[w] = token
	c.mu.Unlock()
	c.report(ctx, model.OwnershipChange{Block: block, Token: token, To: w})
}

// burn takes a wallet's token, if it has one.
func (c *trialChain) burn(ctx context.Context, w model.Wallet) {
	c.mu.Lock()
	token, held := c.tokens[w]
	if !held {
		c.mu.Unlock()
		return
	}
	delete(c.tokens, w)
	block := c.mine()
	c.mu.Unlock()
	c.report(ctx, model.OwnershipChange{Block: block, Token: token, From: w})
}

func (c *trialChain) report(ctx context.Context, change model.OwnershipChange) {
	c.changes.OwnershipChanged(ctx, change)
	c.changes.HeadAdvanced(change.Block)
}

// Confirmed returns the present: the chain is never stale.
func (c *trialChain) Confirmed(model.ChainID) (time.Time, bool) { return time.Now(), true }

// Head returns the newest block.
func (c *trialChain) Head(model.ChainID) model.BlockRef {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.head
}

// Self returns the watcher.
func (c *trialChain) Self() model.Node {
	return model.Node{Name: trialNode, Roles: []model.Role{model.WatcherRole}, Chains: []model.ChainID{trialChainID}}
}

// View returns a cluster that has only the watcher.
func (c *trialChain) View() *membership.View { return &membership.View{Nodes: []model.Node{c.Self()}} }

// Ask decides trialGate at the head, as a watcher does.
func (c *trialChain) Ask(_ context.Context, _ model.Node, _ string, m proto.Message) (proto.Message, error) {
	q, ok := m.(*v1.DecideRequest)
	if !ok || len(q.GetWallet()) != len(model.Wallet{}) {
		return nil, fault.New("node/edge.trialChain", fault.Unsupported, "a trial decides only about single wallets, not %s", proto.MessageName(m))
	}
	w := model.Wallet(q.GetWallet())
	c.mu.Lock()
	token, held := c.tokens[w]
	v := model.Verdict{Allowed: held, Rule: "erc721", Reason: "holds no token of a trial play", Blocks: []model.BlockRef{c.head}}
	c.mu.Unlock()
	if held {
		v.Reason, v.Tokens = "holds the token of a trial play", []model.TokenRef{token}
		proof, err := c.signer.Prove(q.GetGateJson(), w, model.Hash{}, v, time.Hour)
		if err != nil {
			return nil, err
		}
		v.Proof = &proof
	}
	return codec.Verdict(v), nil
}
