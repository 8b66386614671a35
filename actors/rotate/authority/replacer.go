package authority

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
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
	checkEvery = 30 * time.Second
	maxSteps   = 6 // a replacement takes three
	// backdated is how much earlier than it was made a CA is valid.
	backdated = time.Hour
)

// Pending is a node, and what keeps it from following.
type Pending struct {
	Node   model.NodeName
	Reason string
}

// Outcome is how far a replacement has got.
type Outcome struct {
	Replaced bool // no node accepts the old CA
	Pending  []Pending
}

// Replacer leads, on an origin that has the CA's key. Safe for concurrent use.
type Replacer struct {
	service *Service
	asker   *ask.Asker
	members ask.Members

	leading sync.Mutex // held during a round
}

// NewReplacer makes a Replacer. While Run is running, it continues interrupted replacements and updates
// nodes that were away.
func NewReplacer(s *Service, a *ask.Asker, m ask.Members) *Replacer {
	return &Replacer{service: s, asker: a, members: m}
}

// Replace makes all nodes accept only a CA that was made after since. It returns when that is done, or
// when ctx ends; Run continues then. Calling it again makes no further CA.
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
	for {
		out, err := r.round(ctx)
		if err != nil || out.Replaced {
			return out, fault.Wrap(op, err)
		}
		select {
		case <-ctx.Done():
			return out, nil
		case <-time.After(retryPause):
		}
	}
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
func (r *Replacer) round(ctx context.Context) (Outcome, error) {
	const op = "actors/rotate/authority.round"
	r.leading.Lock()
	defer r.leading.Unlock()
	for range maxSteps {
		own, err := r.service.apply(nil, "")
		if err != nil {
			return Outcome{}, fault.Wrap(op, err)
		}
		nodes := r.tell(ctx, own)
		out := Outcome{Pending: pending(own, nodes)}
		if len(out.Pending) > 0 && len(dropped(own, nodes)) == len(own) {
			return out, nil
		}
		step := next(own, nodes)
		if slices.Equal(idsOf(step), idsOf(own)) {
			out.Replaced = len(own) == 1
			return out, nil
		}
		if _, err := r.service.apply(step, r.members.Self().Name); err != nil {
			return out, fault.Wrap(op, err)
		}
	}
	return Outcome{}, fault.New(op, fault.Conflict, "the cluster's CAs keep changing: another origin may be replacing them too")
}

// tell gives the CAs to all nodes of the view, and their keys to the origins.
func (r *Replacer) tell(ctx context.Context, own []ca) map[model.NodeName]report {
	nodes := map[model.NodeName]report{}
	var mu sync.Mutex // guards nodes
	var wg sync.WaitGroup
	for _, n := range r.members.View().Nodes {
		wg.Go(func() {
			got := r.ask(ctx, n, nil)
			if got.err == nil && !slices.Equal(got.ids, idsOf(own)) {
				got = r.ask(ctx, n, own)
			}
			mu.Lock()
			defer mu.Unlock()
			nodes[n.Name] = got
		})
	}
	wg.Wait()
	return nodes
}

func (r *Replacer) ask(ctx context.Context, n model.Node, all []ca) report {
	const op = "actors/rotate/authority.ask"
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
		ctx, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		got, aerr := r.asker.Ask(ctx, n, kit.Operate, q)
		var ok bool
		if m, ok = got.(*v1.AuthoritiesReply); !ok && aerr == nil {
			aerr = fault.New(op, fault.Invalid, "node %q answered with %T, want an AuthoritiesReply", n.Name, got)
		}
		err = aerr
	}
	return report{n.Has(model.OriginRole), m.GetIds(), m.GetIssuer(), m.GetTrouble(), err}
}

func pending(own []ca, nodes map[model.NodeName]report) []Pending {
	var out []Pending
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		switch n := nodes[name]; {
		case n.err != nil && fault.KindOf(n.err) == fault.Unsupported:
			out = append(out, Pending{name, "runs an older release"})
		case n.err != nil:
			out = append(out, Pending{name, fault.Detail(n.err)})
		case !slices.Equal(n.ids, idsOf(own)):
			out = append(out, Pending{name, "accepts other CAs"})
		case n.issuer != idsOf(own)[0] && n.trouble != "":
			out = append(out, Pending{name, n.trouble})
		case n.issuer != idsOf(own)[0]:
			out = append(out, Pending{name, "is renewing its certificate"})
		}
	}
	return out
}

// Run continues interrupted replacements until ctx ends. It leaves CAs alone that an operator replaces
// by hand: this origin does not have their keys.
func (r *Replacer) Run(ctx context.Context) error {
	for {
		view, delay := r.members.Changed(), checkEvery
		own, err := r.service.apply(nil, "")
		if err == nil && len(own) > 1 && !slices.ContainsFunc(own, func(c ca) bool { return len(c.key) == 0 }) {
			out, err := r.round(ctx)
			r.service.log.Info("replacing the CA", zap.Bool("replaced", out.Replaced), zap.Any("pending", out.Pending), zap.Error(err))
			delay = time.Second
		}
		pause := time.NewTimer(delay)
		select {
		case <-ctx.Done():
		case <-view:
		case <-pause.C:
		}
		pause.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}
