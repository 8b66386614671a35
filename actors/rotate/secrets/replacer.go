package secrets

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// askTimeout bounds a request to one node, which writes a small file.
	askTimeout = 2 * time.Second
	// retryPause is the pause before nodes that did not answer are asked again.
	retryPause = 500 * time.Millisecond
	// checkEvery is how often an origin looks for nodes with old secrets when nothing changes.
	checkEvery = 30 * time.Second
	// maxSteps ends a replacement that conflicts with that of another origin. It takes three steps.
	maxSteps = 8
)

// Pending is a node, and why it does not have the new secret, or may lose it.
type Pending struct {
	Node   model.NodeName `json:"node"`
	Reason string         `json:"reason"`
}

// Outcome is how far a replacement has got.
type Outcome struct {
	Secret   string    // id of the secret that the nodes sign with
	Replaced bool      // the old ones only count for what was issued before
	Pending  []Pending // nodes that keep it from going on
	Unsaved  []Pending // nodes that have the secrets only in memory
}

// Replacer leads, on an origin. Safe for concurrent use.
type Replacer struct {
	service *Service
	asker   *ask.Asker
	members ask.Members
	log     *zap.Logger

	leading sync.Mutex // held during a round
}

// NewReplacer makes a Replacer. While Run is running, it continues interrupted replacements and updates
// nodes that were away.
func NewReplacer(s *Service, a *ask.Asker, m ask.Members) *Replacer {
	return &Replacer{service: s, asker: a, members: m, log: s.log}
}

// Replace makes all nodes sign with a secret that was made after since, and ends the older ones. It
// returns when that is done, or when ctx ends; Run continues then. Calling it again makes no further
// secret.
func (r *Replacer) Replace(ctx context.Context, since time.Time) (Outcome, error) {
	const op = "actors/rotate/secrets.Replace"
	made := later(time.Now(), since.Add(time.Millisecond))
	if err := r.service.store.Change(func(own []secret.Secret) []secret.Secret {
		newest := newestOf(own)
		if newest.Made.After(since) {
			return own
		}
		return append(slices.Clone(own), secret.New(later(made, newest.Made.Add(time.Millisecond)))) // it signs when all accept it
	}); err != nil {
		return Outcome{}, fault.Wrap(op, err)
	}
	for {
		out, err := r.round(ctx)
		if err != nil || out.Replaced || onlyOlder(out.Pending) {
			return out, fault.Wrap(op, err)
		}
		select {
		case <-ctx.Done():
			return out, nil
		case <-time.After(retryPause):
		}
	}
}

// olderRelease is the reason of edges that cannot have several secrets. Waiting does not help.
const olderRelease = "runs an older release"

func onlyOlder(all []Pending) bool {
	return len(all) > 0 && !slices.ContainsFunc(all, func(p Pending) bool { return p.Reason != olderRelease })
}

// round carries out all steps that are possible now.
func (r *Replacer) round(ctx context.Context) (Outcome, error) {
	const op = "actors/rotate/secrets.round"
	r.leading.Lock()
	defer r.leading.Unlock()
	nodes := map[model.NodeName]report{}
	for range maxSteps {
		own := r.service.store.Secrets()
		r.tell(ctx, own, nodes)
		out := outcome(own, nodes)
		var step []secret.Secret
		if made := unknown(own, nodes); !made.IsZero() {
			step = append(slices.Clone(own), secret.New(later(time.Now(), made.Add(time.Millisecond))))
		} else if len(out.Pending) > 0 {
			return out, nil
		} else {
			step = next(own, nodes, time.Now())
		}
		if slices.EqualFunc(own, step, func(a, b secret.Secret) bool { return a.ID == b.ID && a.Retired.Equal(b.Retired) }) {
			out.Replaced = true
			return out, nil
		}
		// Merged, because another origin may have changed them meanwhile.
		if err := r.service.learn(step, r.members.Self().Name); err != nil {
			return out, fault.Wrap(op, err)
		}
	}
	return Outcome{}, fault.New(op, fault.Conflict, "the cluster's secrets keep changing: another origin may be replacing them too")
}

// tell gives the secrets to the nodes of the view that lack some, and updates their reports. It asks
// nodes without a report first, so that secrets only travel when they change.
func (r *Replacer) tell(ctx context.Context, own []secret.Secret, nodes map[model.NodeName]report) {
	var mu sync.Mutex // guards nodes
	var wg sync.WaitGroup
	view := r.members.View()
	for name := range nodes {
		if _, here := view.Node(name); !here {
			delete(nodes, name)
		}
	}
	for _, n := range view.Nodes {
		mu.Lock()
		was, known := nodes[n.Name]
		mu.Unlock()
		wg.Go(func() {
			if !known {
				was = r.ask(ctx, n, nil)
			}
			// A node that signs with a newer secret is ahead of this origin, and another one will
			// tell both.
			if was.err == nil && !was.has(own) && !was.secrets[0].NewerThan(newestOf(own)) {
				was = r.ask(ctx, n, own)
			}
			mu.Lock()
			defer mu.Unlock()
			nodes[n.Name] = was
		})
	}
	wg.Wait()
}

// ask sends a node the secrets, or only asks for its own if there are none.
func (r *Replacer) ask(ctx context.Context, n model.Node, all []secret.Secret) report {
	const op = "actors/rotate/secrets.ask"
	out := report{edge: n.Has(model.EdgeRole), origin: n.Has(model.OriginRole)}
	var m *v1.SecretsReply
	if n.Name == r.members.Self().Name {
		m = r.service.reply()
	} else {
		ctx, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		got, err := r.asker.Ask(ctx, n, kit.Operate, &v1.SecretsRequest{Secrets: toWire(all, true)})
		if out.err = err; err != nil {
			return out
		}
		var ok bool
		if m, ok = got.(*v1.SecretsReply); !ok || len(m.GetSecrets()) == 0 {
			out.err = fault.New(op, fault.Invalid, "node %q answered with %T, want a SecretsReply", n.Name, got)
			return out
		}
	}
	out.secrets, out.err = fromWire(m.GetSecrets(), false)
	out.now, out.login, out.unsaved = at(m.GetNowUnixMillis()), time.Duration(max(m.GetLoginNanos(), 0)), m.GetUnsaved()
	return out
}

// outcome lists what the nodes reported.
func outcome(own []secret.Secret, nodes map[model.NodeName]report) Outcome {
	out := Outcome{Secret: own[0].ID}
	for _, name := range sortedNames(nodes) {
		switch n := nodes[name]; {
		case n.err != nil && fault.KindOf(n.err) == fault.Unsupported:
			if n.edge { // the others do not sign with the secret
				out.Pending = append(out.Pending, Pending{name, olderRelease})
			}
		case n.err != nil:
			out.Pending = append(out.Pending, Pending{name, fault.Detail(n.err)})
		case !n.has(own):
			out.Pending = append(out.Pending, Pending{name, "it is being sent"})
		case n.unsaved != "":
			out.Unsaved = append(out.Unsaved, Pending{name, n.unsaved})
		}
	}
	return out
}

// Run continues interrupted replacements and gives the secrets to nodes that were away, until ctx ends.
func (r *Replacer) Run(ctx context.Context) error {
	for {
		view, changed := r.members.Changed(), r.service.store.Changed()
		delay := checkEvery
		// Before the first replacement there is nothing to do: all secrets are made by hand.
		if !newestOf(r.service.store.Secrets()).Made.IsZero() {
			if out, err := r.round(ctx); err != nil || !out.Replaced && !onlyOlder(out.Pending) {
				r.log.Debug("not all nodes have the cluster's secrets", zap.Any("pending", out.Pending), zap.Error(err))
				delay = retryPause
			}
		}
		pause := time.NewTimer(delay)
		select {
		case <-ctx.Done():
		case <-view:
		case <-changed:
		case <-pause.C:
		}
		pause.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}
