package origin

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/release"
	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

// buildRollouts builds what upgrades the nodes. It continues a rollout that another process has left open.
func (r *role) buildRollouts() (err error) {
	r.rollouts, err = rollout.Open(r.Conf.Node.Name, r.rows.Bucket("rollout"), release.NewClient(r.Asker), rolloutCluster{cluster{r}}, r.Log, rollout.NewMetrics(r.Metrics))
	if err != nil {
		return err
	}
	r.parts.AddService("rollouts", r.rollouts.Run)
	r.parts.AddService("rollouts of other origins", func(ctx context.Context) error { return r.rollouts.Serve(ctx, r.Kit) })
	return nil
}

// rolloutCluster implements rollout.Cluster.
type rolloutCluster struct{ cluster }

func (c rolloutCluster) Known() []model.Node {
	seen := slices.Clone(c.Members.View().Nodes)
	for _, g := range c.Members.Absent() {
		seen = append(seen, g.Node)
	}
	var admitted []admission.Node
	if c.admission != nil {
		admitted = c.admission.Nodes()
	}
	return knownNodes(seen, admitted)
}

// knownNodes adds the admitted members that this process has not seen, and gives standbys the origin role, which
// gossip omits.
func knownNodes(seen []model.Node, admitted []admission.Node) (known []model.Node) {
	roles := map[model.NodeName][]model.Role{}
	for _, a := range admitted {
		roles[a.Name] = a.Roles
		if !a.Temporary && !model.OnlyTranscodes(a.Roles) {
			seen = append(seen, model.Node{Name: a.Name, Region: a.Region, Roles: a.Roles})
		}
	}
	listed := map[model.NodeName]bool{}
	for _, n := range seen {
		if listed[n.Name] {
			continue
		}
		// Only origins and edges have a PeerURL.
		standby := n.PeerURL != "" && (!n.Has(model.EdgeRole) || slices.Contains(roles[n.Name], model.OriginRole))
		if standby && !n.Has(model.OriginRole) {
			n.Roles = append([]model.Role{model.OriginRole}, n.Roles...)
		}
		known, listed[n.Name] = append(known, n), true
	}
	return known
}

func (c rolloutCluster) Removed(name model.NodeName, since time.Time) bool {
	return nodes{c.role}.RemovedAt(name).After(since)
}

func (c rolloutCluster) Drained(name model.NodeName) bool {
	return c.Trust.Record().Drains[name].Active()
}

func (c rolloutCluster) MayStart(ctx context.Context) error {
	if len(c.Members.Keys()) > 1 {
		return fault.New("node/origin.MayStart", fault.Conflict, "a key rotation is under way: finish it with 'streamgate cluster rotate-keys --finish'")
	}
	return rollout.CheckOrigins(ctx, c.Asker)
}

func (c rolloutCluster) Shows() []model.VideoID { return c.shows.Running() }

func (c rolloutCluster) Leads(ctx context.Context) error {
	if c.leads == nil {
		return nil
	}
	return c.leads(ctx)
}

func (c rolloutCluster) Audit(ctx context.Context, action string, p *rollout.Plan) {
	facts := map[string]string{"rollout": strconv.Itoa(p.ID), "version": p.Version, "state": string(p.State)}
	if p.FailedNode != "" {
		facts["node"], facts["reason"] = string(p.FailedNode), p.Cause
	}
	detail, _ := json.Marshal(facts) // strings always encode
	line := catalog.Line{Actor: "node/" + string(c.Conf.Node.Name), Action: action, Outcome: "done", Detail: detail}
	if err := c.catalog.Append(context.WithoutCancel(ctx), line); err != nil {
		c.Log.Error("audit line lost", zap.String("action", action), zap.Error(err))
	}
}
