package rollout

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// roundEvery is how often an open rollout asks the nodes, and idleEvery how often one does that is done or paused.
	roundEvery = 250 * time.Millisecond
	idleEvery  = time.Second
	// surveyTime keeps a node that hangs from slowing a rollout down.
	surveyTime = 2 * time.Second
	// stagingTime is how long Start waits for nodes to stage a program. With one more survey, it is within the API's limit.
	stagingTime = 15 * time.Second
	// orderTime bounds an effect, which writes a small file.
	orderTime = 5 * time.Second
)

// Releases switches the releases of nodes; *release.Client does.
type Releases interface {
	State(ctx context.Context, node model.NodeName) (model.NodeReleases, error)
	Switch(ctx context.Context, node model.NodeName, version string) error
	Revert(ctx context.Context, node model.NodeName) error
	Commit(ctx context.Context, node model.NodeName, version string) error
}

// Cluster is the cluster as the origin sees it.
type Cluster interface {
	// Known lists the members, also those that are away. A standby origin has the origin role.
	Known() []model.Node
	// Removed reports whether an operator has removed a node since a time.
	Removed(node model.NodeName, since time.Time) bool
	// Drained reports whether the cluster keeps a drain for a node.
	Drained(node model.NodeName) bool
	Drain(ctx context.Context, node model.NodeName, drain bool) error
	SetWeight(ctx context.Context, node model.NodeName, percent int) error
	// MayStart fails while something else must finish first, such as a key rotation or another origin's rollout.
	MayStart(ctx context.Context) error
	// Shows lists the shows that are running on this origin.
	Shows() []model.VideoID
	// Leads fails if another origin has taken the database over.
	Leads(ctx context.Context) error
	// Audit records a change that a rollout has made on its own.
	Audit(ctx context.Context, action string, p *Plan)
}

// Runner runs rollouts on an origin. The plans that it returns must not be changed. Safe for concurrent use.
type Runner struct {
	self     model.NodeName
	bucket   *kv.Bucket
	releases Releases
	cluster  Cluster
	log      *zap.Logger
	metrics  *Metrics

	history  atomic.Pointer[[]*Plan] // newest first, as stored
	starting atomic.Bool
	wake     chan struct{}
	acting   sync.Mutex // held while history changes, and while effects are carried out
}

// Open loads the rollouts in a bucket. Run continues the one that is open.
func Open(self model.NodeName, b *kv.Bucket, releases Releases, cluster Cluster, log *zap.Logger, m *Metrics) (*Runner, error) {
	history, err := load(b)
	if err != nil {
		return nil, err
	}
	r := &Runner{self: self, bucket: b, releases: releases, cluster: cluster, log: log.Named("rollout"), metrics: m, wake: make(chan struct{}, 1)}
	r.history.Store(&history)
	if len(history) > 0 {
		m.show(history[0])
	}
	return r, nil
}

// History returns the latest rollouts, newest first.
func (r *Runner) History() []*Plan { return *r.history.Load() }

// open returns the open rollout, or nil.
func (r *Runner) open() *Plan {
	if h := r.History(); len(h) > 0 && h[0].Open() {
		return h[0]
	}
	return nil
}

// Survey asks all nodes for their releases.
func (r *Runner) Survey(ctx context.Context) Survey {
	nodes := r.cluster.Known()
	s := Survey{Self: r.self, Shows: r.cluster.Shows(), Members: make([]Member, len(nodes))}
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() {
			m := Member{Node: n, Drained: r.cluster.Drained(n.Name)}
			switch state, err := r.releases.State(ctx, n.Name); {
			case err == nil:
				m.Releases = &state
			case fault.KindOf(err) != fault.NotFound:
				m.Error = fault.Detail(err)
			}
			s.Members[i] = m
		})
	}
	all.Wait()
	slices.SortFunc(s.Members, byName)
	return s
}

// Run advances the open rollout until ctx ends.
func (r *Runner) Run(ctx context.Context) error {
	failing := false
	for {
		var again <-chan time.Time
		if p := r.open(); p != nil {
			err := r.round(ctx, p)
			if err != nil && !failing && ctx.Err() == nil {
				r.log.Warn("rollout is waiting for the origin's database", zap.Error(err))
			}
			failing, again = err != nil, time.After(roundEvery)
			if p.State == Done || p.State == Paused {
				again = time.After(idleEvery)
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-r.wake:
		case <-again:
		}
	}
}

// round applies one survey to the open plan. Nothing is done before it is stored.
func (r *Runner) round(ctx context.Context, open *Plan) error {
	within, cancel := context.WithTimeout(ctx, surveyTime)
	s := r.Survey(within)
	cancel()
	for _, n := range open.Nodes {
		known := slices.ContainsFunc(s.Members, func(m Member) bool { return m.Name == n.Name })
		if !known && r.cluster.Removed(n.Name, open.StartedAt) {
			s.Removed = append(s.Removed, n.Name)
		}
	}
	if err := ctx.Err(); err != nil { // the nodes are not away: this origin is stopping
		return err
	}
	r.acting.Lock()
	defer r.acting.Unlock()
	if r.History()[0] != open { // an operator has changed it, so the survey may be stale
		return nil
	}
	p := open.clone()
	effects := p.Apply(time.Now().UTC(), s)
	if err := r.save(p); err != nil {
		return err
	}
	if p.FailedNode != open.FailedNode {
		r.cluster.Audit(ctx, "rollout.fail", p)
	}
	if !p.Open() {
		r.cluster.Audit(ctx, "rollout.finish", p)
	}
	if len(effects) == 0 {
		return nil
	}
	ctx, cancel = context.WithTimeout(ctx, orderTime)
	defer cancel()
	if err := r.cluster.Leads(ctx); err != nil {
		return err
	}
	refusals := make([]string, len(effects))
	var all sync.WaitGroup
	for i, e := range effects {
		all.Go(func() {
			if err := r.carryOut(ctx, e, p.Version); err != nil {
				refusals[i] = fault.Detail(err)
			}
		})
	}
	all.Wait()
	next := p.clone()
	for i, e := range effects {
		next.Acknowledge(time.Now().UTC(), e, refusals[i])
	}
	return r.save(next)
}

func (r *Runner) carryOut(ctx context.Context, e Effect, version string) error {
	switch e.Action {
	case Drain, Undrain:
		return r.cluster.Drain(ctx, e.Node, e.Action == Drain)
	case SetWeight:
		return r.cluster.SetWeight(ctx, e.Node, e.Percent)
	case Switch:
		return r.releases.Switch(ctx, e.Node, version)
	case Revert:
		return r.releases.Revert(ctx, e.Node)
	}
	return r.releases.Commit(ctx, e.Node, version)
}

// save stores the latest plan or a new one, and publishes it. The caller holds r.acting, and does not change p again.
func (r *Runner) save(p *Plan) error {
	was, older := &Plan{}, r.History()
	if len(older) > 0 && older[0].ID == p.ID {
		was, older = older[0], older[1:]
	}
	if reflect.DeepEqual(was, p) {
		return nil
	}
	if err := store(r.bucket, p); err != nil {
		return err
	}
	history := append([]*Plan{p}, older[:min(len(older), maxHistory-1)]...)
	r.history.Store(&history)
	r.metrics.show(p)
	r.logChanges(was, p)
	return nil
}

func (r *Runner) logChanges(was, p *Plan) {
	log := r.log.With(zap.Int("rollout", p.ID), zap.String("version", p.Version))
	if p.State != was.State {
		level := zap.InfoLevel
		if p.State == Paused || p.State == Undoing && p.FailedNode != "" {
			level = zap.WarnLevel
		}
		log.Log(level, "rollout changed", zap.String("state", string(p.State)), zap.String("reason", p.Reason()))
	}
	for _, n := range p.Nodes {
		if before := was.node(n.Name); before != nil && before.State != n.State {
			log.Info("node of a rollout changed", zap.String("peer", string(n.Name)), zap.String("state", string(n.State)))
		}
	}
}
