package api_test

import (
	"cmp"
	"context"
	"encoding/json"
	"net/netip"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/shop"
)

// cluster is an api.Cluster that answers from its fields.
type cluster struct {
	passVideos []shop.PassVideo
	codes      *nodeCodes // nil for fixed answers
	nodes      []model.Node
	verdict    model.Verdict
	faults     []model.GateFault // what watchers find wrong with every gate
	blind      bool              // no watcher can check a gate
	late       *atomic.Int32     // how many calls find no sale; nil for none
	status     *model.NodeStatus // of all nodes
	jobs       []api.Job
	noCA       bool // the origin lacks the key with which it admits nodes
}

func (cluster) Sessions(context.Context, model.VideoID) (api.Sessions, error) {
	return api.Sessions{Sessions: []api.Session{{SessionInfo: model.SessionInfo{Session: "s1", State: model.Active}, Wallet: wallet}},
		Missing: []model.NodeName{"edge-2"}}, nil
}

func (cluster) Chains(context.Context) ([]api.Chain, error) {
	return []api.Chain{{ID: 31337, Name: "dev", Head: 7, Watched: true, Nodes: []model.NodeName{"watcher-1"}}, {ID: 1, Name: "main"}}, nil
}

func (cluster) Contracts(context.Context) ([]api.Contract, error) { return nil, nil }

func (cluster) Index(_ context.Context, q model.IndexQuery) (model.IndexPage, error) {
	switch {
	case q.Chain != 1:
		return model.IndexPage{}, fault.New("test", fault.NotFound, "no gate names this contract")
	case q.Block != nil && *q.Block > 100:
		return model.IndexPage{}, fault.New("test", fault.Unavailable, "43 %% of the history is indexed")
	case len(q.After) > 0 && string(q.After) != "next":
		return model.IndexPage{}, fault.At("test", fault.Invalid, "page_token", "not a page token")
	}
	p := model.IndexPage{State: model.IndexState{State: model.IndexBackfilling, Through: 90, Head: 200, Percent: 45, ETASeconds: 3}, At: model.BlockRef{Chain: q.Chain, Number: 90}}
	if len(q.After) == 0 {
		p.Next = []byte("next")
	}
	p.Holdings = []model.Holding{{Wallet: wallet, Token: cmp.Or(q.Token, "9"), Amount: "1"}}
	p.Movements = []model.Movement{{Block: 90, What: "mint", Token: cmp.Or(q.Token, "9"), To: cmp.Or(q.Wallet, wallet), Value: "1"}}
	return p, nil
}

func (cluster) Estimate(_ context.Context, _ json.RawMessage, ws []model.Wallet, blocks []model.BlockRef) ([]model.WalletGuess, []model.BlockRef, error) {
	var out []model.WalletGuess
	for _, w := range ws {
		out = append(out, model.WalletGuess{Wallet: w, Guess: "unlikely"})
	}
	return out, blocks, nil
}

func (c cluster) Nodes(context.Context) ([]api.NodeFacts, error) {
	var out []api.NodeFacts
	for _, n := range c.nodes {
		out = append(out, api.NodeFacts{Node: n, Status: c.status, Error: "no answer"})
	}
	return out, nil
}

func (c cluster) Node(_ context.Context, name model.NodeName) (api.NodeFacts, error) {
	for _, n := range c.nodes {
		if n.Name == name {
			return api.NodeFacts{Node: n, Status: &model.NodeStatus{Ready: true}}, nil
		}
	}
	return api.NodeFacts{}, fault.New("test", fault.NotFound, "no node %q in the cluster", name)
}

func (c cluster) Drain(ctx context.Context, name model.NodeName, _ bool) error {
	_, err := c.Node(ctx, name)
	return err
}

func (c cluster) SetWeight(ctx context.Context, name model.NodeName, _ int) error {
	_, err := c.Node(ctx, name)
	return err
}

func (cluster) ExplainDNS(_ context.Context, client netip.Addr) model.Steering {
	return model.Steering{Client: client, Edges: []model.EdgeChoice{}, DNS: []model.SteeringReply{}}
}

func (c cluster) ReplaceCertificate(ctx context.Context, name model.NodeName) error {
	return c.Drain(ctx, name, false)
}

func (c cluster) Invite(_ context.Context, v api.NodeInvite) (api.NodeInvitation, error) {
	if len(v.Roles) == 0 {
		return api.NodeInvitation{}, fault.At("test", fault.Invalid, "roles", "missing")
	}
	if c.codes != nil {
		return c.codes.add(v), nil
	}
	return api.NodeInvitation{ID: "i1", State: "open", Roles: v.Roles, Region: v.Region, ExpiresAt: time.Unix(0, 0).Add(v.TTL), Code: "sgjoin"}, nil
}

func (c cluster) Invitations(context.Context) ([]api.NodeInvitation, error) {
	if c.noCA {
		return nil, fault.New("test", fault.Unsupported, "no key")
	}
	if c.codes != nil {
		return c.codes.list(), nil
	}
	return []api.NodeInvitation{{ID: "i1", State: "used", Roles: []model.Role{model.EdgeRole}, Node: "edge-1"}}, nil
}

func (cluster) Admitted() []api.AdmittedNode { return nil }

func (c cluster) RevokeInvitation(_ context.Context, id string) (api.NodeInvitation, error) {
	if c.codes != nil {
		return c.codes.revoke(id), nil
	}
	if id != "i1" {
		return api.NodeInvitation{}, fault.New("test", fault.NotFound, "no invitation %q", id)
	}
	return api.NodeInvitation{ID: id, State: "revoked", Roles: []model.Role{model.EdgeRole}}, nil
}

func (c cluster) RotateKeys(_ context.Context, finish, force bool) (api.KeyRotation, error) {
	if finish && !force {
		return api.KeyRotation{}, fault.New("test", fault.Conflict, "[e] are missing")
	}
	return api.KeyRotation{Key: "k1", Finished: finish, Nodes: []model.NodeName{"o"}, Away: []model.NodeName{}}, nil
}

func (c cluster) Jobs(context.Context) ([]api.Job, error) {
	if c.jobs != nil {
		return c.jobs, nil
	}
	return nil, fault.New("test", fault.Internal, "secret trail")
}

func (c cluster) DecideMany(_ context.Context, _ json.RawMessage, ws []model.Wallet, at []model.BlockRef) ([]model.Verdict, error) {
	out := make([]model.Verdict, len(ws))
	for i, w := range ws {
		out[i] = model.Verdict{Allowed: w[19] == 1, Rule: "test", Reason: "because", Blocks: append(at, model.BlockRef{Chain: 1, Number: 9})[:1]}
	}
	return out, nil
}

func (c cluster) Explain(_ context.Context, _ json.RawMessage, _ model.Wallet, at []model.BlockRef) (model.Explanation, error) {
	return model.Explanation{Verdict: c.verdict, Rules: model.RuleAnswer{Rule: c.verdict.Rule, Allowed: c.verdict.Allowed},
		Reads: []model.ChainRead{{Block: append(at, model.BlockRef{Chain: 1, Number: 9})[0], Call: "ownerOf(1)", Answer: "0x1", Data: []byte{1}}}}, nil
}

func (c cluster) CheckGate(context.Context, json.RawMessage) ([]model.GateFault, error) {
	if c.blind {
		return nil, fault.New("test", fault.Stale, "no watcher of chain 1 is reachable")
	}
	return c.faults, nil
}

func (c cluster) RemoveNode(ctx context.Context, name model.NodeName, force bool) (api.Removal, error) {
	if _, err := c.Node(ctx, name); err != nil && !force {
		return api.Removal{}, err
	}
	return api.Removal{Node: name, Confirmation: api.Confirmation{Confirmed: []model.NodeName{"o"}, Pending: []api.PendingNode{}},
		ClusterSecret: api.SecretReplacement{Pending: []api.PendingNode{}, Unsaved: []api.PendingNode{}}}, nil
}

// Sales knows one sale, of wallet's pass on chain 1, once c.late calls have been made.
func (c cluster) Sales(_ context.Context, refs []model.SaleRef, _ model.Wallet) (out []model.Sale, err error) {
	if c.blind {
		return nil, fault.New("test", fault.Stale, "no watcher")
	}
	if c.late != nil && c.late.Add(-1) >= 0 {
		return nil, nil
	}
	for _, r := range refs {
		if r.Chain == 1 && r.Contract == wallet {
			out = append(out, model.Sale{SaleRef: r, Pass: wallet, Price: "5", Supply: 3, Open: true})
		}
	}
	return out, nil
}

func (cluster) PrepareSale(_ context.Context, s shop.NewSale) (shop.PreparedSale, error) {
	return shop.PreparedSale{Chain: s.Chain, Contract: wallet.String(), Transactions: []shop.Transaction{{To: s.Pass.String()}}}, nil
}

func (cluster) SaleActions(model.Sale) shop.SaleActions {
	return shop.SaleActions{End: shop.Transaction{To: wallet.String(), Does: "ends"}, Collect: shop.Transaction{To: wallet.String()}}
}

func (cluster) SaleDeployment(chain model.ChainID, _ []byte) shop.Transaction {
	return shop.Transaction{Chain: chain, To: wallet.String()}
}

func (c cluster) PassVideos(model.TokenRef) []shop.PassVideo { return c.passVideos }

func (cluster) Track(context.Context, model.TokenRef) error { return nil }

func (cluster) WatchURL(id model.VideoID) string { return "https://edge.example/watch/" + string(id) }

func (cluster) Course(context.Context, model.TokenRef, bool) (shop.Course, error) {
	return shop.Course{}, nil
}

func (cluster) Offer(context.Context, model.VideoID) (*model.Offer, error) { return nil, nil }

func (cluster) PasskeyDomain() (string, bool) { return "", false }

func (cluster) HomeURL() string { return "" }
