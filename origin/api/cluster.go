package api

import (
	"context"
	"encoding/json"
	"net/netip"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api/shop"
)

// Cluster answers operators' questions about all nodes. It returns whole lists, in any order; the API sorts and pages them.
type Cluster interface {
	shop.Cluster
	Rollouts() Rollouts
	Sessions(ctx context.Context, video model.VideoID) (Sessions, error)
	Chains(ctx context.Context) ([]Chain, error)
	Contracts(ctx context.Context) ([]Contract, error)
	// Index returns a page of token holders or transfers, or NotFound if no gate names the
	// contract.
	Index(ctx context.Context, q model.IndexQuery) (model.IndexPage, error)
	// Estimate predicts from the index what a gate answers for wallets, at these blocks or now.
	// Here and in the methods below, the gate must have passed Config.ReadGate.
	Estimate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, blocks []model.BlockRef) ([]model.WalletGuess, []model.BlockRef, error)
	// Nodes asks every node for its status. Nodes that do not answer are in the list too, with the error.
	Nodes(ctx context.Context) ([]NodeFacts, error)
	// Node asks one node for its status. It returns NotFound if no node has this name.
	Node(ctx context.Context, name model.NodeName) (NodeFacts, error)
	// Drain starts or ends the draining of a node.
	Drain(ctx context.Context, name model.NodeName, drain bool) error
	// SetWeight sets the share of the nearby viewers that an edge gets, in percent.
	SetWeight(ctx context.Context, name model.NodeName, percent int) error
	// ExplainDNS says which edges a client gets, and why.
	ExplainDNS(ctx context.Context, client netip.Addr) model.Steering
	// ReplaceCertificate gets a node a public certificate with a new key and has the old one revoked.
	ReplaceCertificate(ctx context.Context, name model.NodeName) error
	// RotateKeys makes all nodes encrypt gossip with a new key or, with finish, discard the old ones.
	RotateKeys(ctx context.Context, finish, force bool) (KeyRotation, error)
	// RemoveNode makes all nodes refuse a node's certificate, and replaces the gossip key. It fails with Conflict
	// for the node that handles the request. For a node that was never seen, it fails with NotFound unless force
	// is set.
	RemoveNode(ctx context.Context, name model.NodeName, force bool) (Removal, error)
	// Invite makes an invitation for one machine. It fails with Unsupported if operators make the cluster's
	// certificates by hand, as do the two methods below.
	Invite(ctx context.Context, v NodeInvite) (NodeInvitation, error)
	Invitations(ctx context.Context) ([]NodeInvitation, error)
	// RevokeInvitation ends an invitation. A node that has used it stays in the cluster.
	RevokeInvitation(ctx context.Context, id string) (NodeInvitation, error)
	// Admitted lists the nodes that origins have admitted and that can still connect.
	Admitted() []AdmittedNode
	Jobs(ctx context.Context) ([]Job, error)
	// DecideMany returns a gate's verdicts for wallets, in their order, all at the blocks that Explain would read.
	DecideMany(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error)
	// Explain returns a gate's verdict for a wallet and how it came about. The
	// blocks in at, at most one for each chain, are given by hash or by number; other chains are
	// read at their heads.
	Explain(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef) (model.Explanation, error)
	// CheckGate returns what is wrong with a gate according to the chains: contracts of another kind than its
	// rules expect, confirmations that no provider can check. It fails if no watcher can look now.
	CheckGate(ctx context.Context, gate json.RawMessage) ([]model.GateFault, error)
}
