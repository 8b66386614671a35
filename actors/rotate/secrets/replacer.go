package secrets

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/rotate"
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
	// maxSteps ends a replacement that conflicts with that of another origin. It takes three steps.
	maxSteps = 8
)

// Outcome is how far a replacement has got.
type Outcome struct {
	Secret   string           // id of the secret that the nodes sign with
	Replaced bool             // the old ones are accepted only for what they signed earlier
	Pending  []rotate.Pending // nodes that block the next step
	Unsaved  []rotate.Pending // nodes that have the secrets only in memory
}

// Replacer coordinates the rotation, on an origin. Safe for concurrent use.
type Replacer struct {
	service *Service
	driver  rotate.Driver
	members ask.Members
	log     *zap.Logger

	leading sync.Mutex // held during a round
}

// NewReplacer makes a Replacer. While Run is running, it continues interrupted replacements and updates
// nodes that were offline.
func NewReplacer(s *Service, a *ask.Asker, m ask.Members) *Replacer {
	return &Replacer{service: s, members: m, log: s.log, driver: rotate.Driver{
		Asker: a, Members: m, What: "cluster's secrets", Actor: kit.Operate,
		AskTimeout: askTimeout, RetryPause: retryPause, MaxSteps: maxSteps,
	}}
}

// Replace makes all nodes sign with a secret that was made after since, and retires the older ones. It
// returns when that is done. If ctx ends first, Run completes the rotation. Replace is idempotent.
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
	var out Outcome
	var err error
	r.driver.Retry(ctx, func() bool {
		out, err = r.round(ctx)
		return err != nil || out.Replaced
	})
	return out, fault.Wrap(op, err)
}

// round carries out all steps that are possible now.
func (r *Replacer) round(ctx context.Context) (out Outcome, err error) {
	r.leading.Lock()
	defer r.leading.Unlock()
	var nodes map[model.NodeName]report
	err = r.driver.Steps(func(int) (stop bool, err error) {
		own := r.service.store.Secrets()
		nodes = r.distribute(ctx, own, nodes)
		out = outcome(own, nodes)
		var step []secret.Secret
		if made := unknown(own, nodes); !made.IsZero() {
			step = append(slices.Clone(own), secret.New(later(time.Now(), made.Add(time.Millisecond))))
		} else if len(out.Pending) > 0 {
			return true, nil
		} else {
			step = next(own, nodes, time.Now())
		}
		if slices.EqualFunc(own, step, func(a, b secret.Secret) bool { return a.ID == b.ID && a.Retired.Equal(b.Retired) }) {
			out.Replaced = true
			return true, nil
		}
		// Merged, because another origin may have changed them meanwhile.
		if err := r.service.learn(step, r.members.Self().Name); err != nil {
			return true, err
		}
		out = Outcome{} // the reports are from before this step
		return false, nil
	})
	return out, fault.Wrap("actors/rotate/secrets.round", err)
}

// distribute sends the secrets to the nodes in the view that lack some, and returns their reports. It
// first queries the nodes that have no report in previous, so that secrets are only sent when they change.
func (r *Replacer) distribute(ctx context.Context, own []secret.Secret, previous map[model.NodeName]report) map[model.NodeName]report {
	return rotate.Each(r.members.View().Nodes, func(n model.Node) report {
		got, known := previous[n.Name]
		if !known {
			got = r.ask(ctx, n, nil)
		}
		// A node that signs with a newer secret is ahead of this origin. Another origin will update both.
		if got.err == nil && !got.has(own) && !got.secrets[0].NewerThan(newestOf(own)) {
			got = r.ask(ctx, n, own)
		}
		return got
	})
}

// ask sends a node the secrets, or only asks for its own if there are none.
func (r *Replacer) ask(ctx context.Context, n model.Node, all []secret.Secret) report {
	const op = "actors/rotate/secrets.ask"
	out := report{edge: n.Has(model.EdgeRole), origin: n.Has(model.OriginRole)}
	var m *v1.SecretsReply
	if n.Name == r.members.Self().Name {
		m = r.service.reply()
	} else {
		m, out.err = rotate.Ask[*v1.SecretsReply](ctx, r.driver, n, &v1.SecretsRequest{Secrets: toWire(all, true)})
		if out.err == nil && len(m.GetSecrets()) == 0 {
			out.err = fault.New(op, fault.Invalid, "node %q reported no secrets", n.Name)
		}
		if out.err != nil {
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
		case n.err != nil:
			out.Pending = append(out.Pending, rotate.Pending{Node: name, Reason: fault.Detail(n.err)})
		case !n.has(own):
			out.Pending = append(out.Pending, rotate.Pending{Node: name, Reason: "has not received the secret yet"})
		case n.unsaved != "":
			out.Unsaved = append(out.Unsaved, rotate.Pending{Node: name, Reason: n.unsaved})
		}
	}
	return out
}

// Run continues interrupted replacements and sends the secrets to nodes that were offline, until ctx
// ends.
func (r *Replacer) Run(ctx context.Context) error {
	return r.driver.Run(ctx, func() (time.Duration, <-chan struct{}) {
		changed := r.service.store.Changed()
		if newestOf(r.service.store.Secrets()).Made.IsZero() {
			return rotate.CheckEvery, changed // never rotated: all secrets were installed by hand
		}
		if out, err := r.round(ctx); err != nil || !out.Replaced {
			r.log.Debug("not all nodes have the cluster's secrets", zap.Any("pending", out.Pending), zap.Error(err))
			return retryPause, changed
		}
		return rotate.CheckEvery, changed
	})
}
