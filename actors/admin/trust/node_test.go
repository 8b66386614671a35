package trust_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/rotate/keyring"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"node": node})
}

// config of a node.
type config struct {
	clustertest.NodeConfig
	Record   string // path of its record
	Fresh    bool
	Database model.Database
}

// output is a line that a node prints: its view and record after each change, or the result of a
// command.
type output struct {
	Gossip  string
	Sees    []model.NodeName
	Origins []model.NodeName
	Record  *trust.Record
	Known   bool
	Done    string // the command
	Outcome trust.Outcome
	Kind    string // of an error
	Words   string
	Told    string // an order that the node has applied
}

func node(ctx context.Context, raw []byte) error {
	var cfg config
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	store, err := trust.Open(trust.Config{File: cfg.Record, Fresh: cfg.Fresh, Founder: cfg.Fresh && len(cfg.Seeds) == 0})
	if err != nil {
		return err
	}
	cfg.Trust = store
	cfg.Self.Database = cfg.Database
	n, err := clustertest.StartNode(cfg.NodeConfig)
	if err != nil {
		return err
	}
	log := zap.NewNop()
	k := kittest.Kit(n.Transport.System(), log)
	sync := trust.NewSync(store, n.Asker, n.Members, log)
	sync.IsGenuine = func(_ model.DatabaseID, p model.ReplicaPromotion) bool { return p == promotion }
	status := operate.NewService(k, func() model.NodeStatus { return model.NodeStatus{Version: "1"} }, log)
	status.With(sync.Answer)
	if err := sync.Follow(printer{}); err != nil {
		return err
	}
	p := testNode{n, store, sync, keyring.NewRotator(n.Asker, n.Members, log)}
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, keyring.NewService(k, n.Members, log).Run, sync.Run, status.Run, clustertest.RunCommands(p.runCommand), p.printState)
}

type testNode struct {
	*clustertest.Node
	store   *trust.Store
	sync    *trust.Sync
	rotator *keyring.Rotator
}

// printState prints the view and the record after each change.
func (p testNode) printState(ctx context.Context) error {
	for {
		view, changed := p.Members.Changed(), p.store.Changed()
		record := p.store.Record()
		s := output{Sees: []model.NodeName{}, Record: &record, Known: p.store.Known()}
		for _, n := range p.Members.View().Nodes {
			s.Sees = append(s.Sees, n.Name)
			if n.Has(model.OriginRole) {
				s.Origins = append(s.Origins, n.Name)
			}
		}
		clustertest.Say(s)
		select {
		case <-ctx.Done():
			return nil
		case <-view:
		case <-changed:
		}
	}
}

func (p testNode) runCommand(ctx context.Context, command string) error {
	ctx, cancel := context.WithTimeout(ctx, clustertest.Hang)
	defer cancel()
	out := output{Done: command}
	var err error
	if out.Outcome, err = p.do(ctx, strings.Fields(command)); err != nil {
		out.Kind, out.Words = fault.KindOf(err).String(), err.Error()
	}
	clustertest.Say(out)
	return nil
}

// do carries out "remove NODE [force]", "drain NODE", "undrain NODE", "weight NODE", "stopping",
// "promote", "ask NODE", "forge NODE" and "depose NODE". The last two send a record that removes the origin, and a
// promotion that never happened.
func (p testNode) do(ctx context.Context, order []string) (out trust.Outcome, err error) {
	last := order[len(order)-1]
	switch order[0] {
	case "remove":
		var gone trust.Removal
		if gone, out, err = p.sync.Remove(ctx, model.NodeName(order[1]), nil, last == "force"); err == nil {
			_, err = p.rotator.Replace(ctx, gone.At, nil)
		}
		return out, err
	case "drain", "undrain":
		return out, p.sync.Drain(ctx, model.NodeName(last), order[0] == "drain")
	case "weight":
		return out, p.sync.SetWeight(ctx, model.NodeName(last), 10)
	case "promote":
		return out, p.sync.Promote(sharedDatabase, promotion)
	case "stopping":
		return out, p.sync.Stopping(ctx)
	}
	n, ok := p.Members.View().Node(model.NodeName(last))
	if !ok {
		return out, fault.New("test", fault.NotFound, "%s is not in the view", last)
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	q := &v1.TrustRequest{}
	if order[0] == "forge" {
		q.Record = &v1.TrustRecord{Removed: []*v1.RemovedNode{{Name: "o", AtUnixMillis: 1 << 50}}}
	}
	if order[0] == "depose" {
		q.Promotion = &v1.ReplicaPromotion{Database: sharedDatabase, AtUnixMillis: promotion.At + 1, Proof: promotion.Proof}
	}
	_, err = p.Asker.Ask(ctx, n, kit.Operate, q)
	return out, err
}
