package authority

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/rotate"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// askTimeout bounds a request to one node, which writes two small files. It is short because nodes
	// reconnect when their CAs change, and a message under way is then lost.
	askTimeout = 800 * time.Millisecond
	retryPause = 300 * time.Millisecond
	maxSteps   = 6 // a replacement takes three
	// backdated is how far a CA's validity starts before its creation.
	backdated = time.Hour
)

// Outcome is how far a replacement has got.
type Outcome struct {
	Replaced bool // no node accepts the old CA
	Pending  []rotate.Pending
}

// Replacer coordinates the rotation. It runs on an origin that has the CA's key. Safe for concurrent
// use.
type Replacer struct {
	service *Service
	driver  rotate.Driver
	members ask.Members

	leading sync.Mutex // held during a round
}

// NewReplacer makes a Replacer. While Run is running, it continues interrupted replacements and updates
// nodes that were offline.
func NewReplacer(s *Service, a *ask.Asker, m ask.Members) *Replacer {
	return &Replacer{service: s, members: m, driver: rotate.Driver{
		Asker: a, Members: m, What: "cluster's CAs", Actor: kit.Operate,
		AskTimeout: askTimeout, RetryPause: retryPause, MaxSteps: maxSteps,
	}}
}

// Replace makes all nodes accept only a CA that was made after since. It returns when that is done. If
// ctx ends first, Run completes the rotation. Replace is idempotent.
func (r *Replacer) Replace(ctx context.Context, since time.Time) (Outcome, error) {
	const op = "actors/rotate/authority.Replace"
	own, err := r.service.apply(nil, "")
	if err != nil {
		return Outcome{}, fault.Wrap(op, err)
	}
	if !slices.ContainsFunc(own, func(c ca) bool {
		return !c.cert.NotBefore.Add(backdated).Before(since.Truncate(time.Second)) && len(c.key) > 0
	}) {
		made, err := newCA(own[0])
		if err != nil {
			return Outcome{}, fault.Wrap(op, err)
		}
		if _, err := r.service.apply(append(slices.Clone(own), made), r.members.Self().Name); err != nil {
			return Outcome{}, fault.Wrap(op, err)
		}
	}
	var out Outcome
	r.driver.Retry(ctx, func() bool {
		out, err = r.round(ctx)
		return err != nil || out.Replaced
	})
	return out, fault.Wrap(op, err)
}

// newCA makes a CA that lives as long as the old one.
func newCA(old ca) (ca, error) {
	const op = "actors/rotate/authority.newCA"
	i, err := tlsutil.NewIssuer("StreamGate cluster CA "+time.Now().UTC().Format(time.DateOnly), old.cert.NotAfter.Sub(old.cert.NotBefore)-backdated)
	if err != nil {
		return ca{}, fault.As(op, fault.Internal, err)
	}
	key, err := i.KeyPEM()
	out := ca{i.Cert(), key}
	if err == nil && !out.newerThan(old) {
		err = fault.New(op, fault.Conflict, "the CA was made less than an hour ago by hand: run the command again later")
	}
	return out, err
}

// round carries out all steps that are possible now.
func (r *Replacer) round(ctx context.Context) (out Outcome, err error) {
	r.leading.Lock()
	defer r.leading.Unlock()
	err = r.driver.Steps(func(int) (stop bool, err error) {
		own, err := r.service.apply(nil, "")
		if err != nil {
			return true, err
		}
		nodes := r.distribute(ctx, own)
		out = Outcome{Pending: pending(own, nodes)}
		if len(out.Pending) > 0 && len(dropped(own, nodes)) == len(own) {
			return true, nil
		}
		step := next(own, nodes)
		if slices.Equal(idsOf(step), idsOf(own)) {
			out.Replaced = len(own) == 1
			return true, nil
		}
		if _, err := r.service.apply(step, r.members.Self().Name); err != nil {
			return true, err
		}
		out = Outcome{} // the reports are from before this step
		return false, nil
	})
	return out, fault.Wrap("actors/rotate/authority.round", err)
}

// distribute sends the CAs to all nodes in the view, and their keys to the origins.
func (r *Replacer) distribute(ctx context.Context, own []ca) map[model.NodeName]report {
	return rotate.Each(r.members.View().Nodes, func(n model.Node) report {
		got := r.ask(ctx, n, nil)
		if got.err == nil && !slices.Equal(got.ids, idsOf(own)) {
			got = r.ask(ctx, n, own)
		}
		return got
	})
}

func (r *Replacer) ask(ctx context.Context, n model.Node, all []ca) report {
	q := &v1.AuthoritiesRequest{}
	for _, c := range all {
		m := &v1.Authority{Certificate: c.cert.Raw}
		if n.Has(model.OriginRole) {
			m.Key = c.key
		}
		q.Authorities = append(q.Authorities, m)
	}
	var m *v1.AuthoritiesReply
	var err error
	if n.Name == r.members.Self().Name {
		m, err = r.service.learn(q.GetAuthorities(), n.Name)
	} else {
		m, err = rotate.Ask[*v1.AuthoritiesReply](ctx, r.driver, n, q)
	}
	return report{n.Has(model.OriginRole), m.GetIds(), m.GetIssuer(), m.GetTrouble(), err}
}

func pending(own []ca, nodes map[model.NodeName]report) []rotate.Pending {
	var out []rotate.Pending
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		switch n := nodes[name]; {
		case n.err != nil:
			out = append(out, rotate.Pending{Node: name, Reason: fault.Detail(n.err)})
		case !slices.Equal(n.ids, idsOf(own)):
			out = append(out, rotate.Pending{Node: name, Reason: "accepts other CAs"})
		case n.issuer != idsOf(own)[0] && n.trouble != "":
			out = append(out, rotate.Pending{Node: name, Reason: n.trouble})
		case n.issuer != idsOf(own)[0]:
			out = append(out, rotate.Pending{Node: name, Reason: "is renewing its certificate"})
		}
	}
	return out
}

// Run continues interrupted replacements until ctx ends. It ignores CAs that an operator rotates by
// hand: this origin does not have their keys.
func (r *Replacer) Run(ctx context.Context) error {
	return r.driver.Run(ctx, func() (time.Duration, <-chan struct{}) {
		own, err := r.service.apply(nil, "")
		if err != nil || len(own) <= 1 || slices.ContainsFunc(own, func(c ca) bool { return len(c.key) == 0 }) {
			return rotate.CheckEvery, nil
		}
		out, err := r.round(ctx)
		r.service.log.Info("replacing the CA", zap.Bool("replaced", out.Replaced), zap.Any("pending", out.Pending), zap.Error(err))
		return time.Second, nil
	})
}
