package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// stallAfter is how long a viewer may get no media or no key before a player's buffer would be empty.
	stallAfter = 4 * time.Second
	// lookEvery is the interval at which the scenario looks at the viewers.
	lookEvery = 100 * time.Millisecond
	// steadyHolders is the number of wallets, from the first, that keep their passes throughout the scenario.
	steadyHolders = passes - 1
)

// loseOrigin runs the scenario of -outage on a cluster of its own.
func loseOrigin(ctx context.Context, o options, l lab) (err error) {
	dir, err := os.MkdirTemp("", "streamgate-chaos-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	w, err := newWorld(ctx, o, l, dir)
	defer w.close()
	for _, part := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"an edge that is cut off from the origin stops after an unpublishing", w.unpublishBehindPartition},
		{fmt.Sprintf("with the origin away for %v, nobody stalls and a sale cuts off", o.outage), w.outlastOrigin},
		{"without origin and watcher, a public video admits new viewers", w.admitToPublicVideo},
	} {
		if err == nil {
			err = part.run(ctx)
		}
		if err != nil {
			return errors.Join(fmt.Errorf("%s: %w", part.name, err), keep(o, dir, 0, err.Error()))
		}
		fmt.Println("ok:", part.name)
	}
	fmt.Println("0 violations")
	return nil
}

func asError(found []violation) error {
	var errs []error
	for _, v := range found {
		errs = append(errs, fmt.Errorf("%s %s", v.at.Format("15:04:05.000"), v.text))
	}
	return errors.Join(errs...)
}

// warmUp gives each of the first wallets a pass, and waits until every edge serves them and has cached the video.
func (w world) warmUp(ctx context.Context) error {
	if _, err := w.chain.assign(ctx, []int{0, 1, 2, 3}, 0); err != nil {
		return err
	}
	if late, _ := w.settle(ctx, time.Now()); len(late) > 0 {
		return asError(late)
	}
	for _, v := range w.crowd.viewers[:len(edgeNames())] {
		for _, file := range w.crowd.files.small {
			if err := v.client.Served(ctx, v.session().URL(file)); err != nil {
				return err
			}
		}
	}
	return nil
}

// change sends a request about the video to the origin.
func (w world) change(ctx context.Context, method, suffix string, body any) error {
	c, err := w.nodes.AdminClient()
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	return c.Call(ctx, method, "/v1/videos/"+string(w.nodes.video)+suffix, body, nil)
}

// awaitReadyz waits until the first edge's /readyz names a code.
func (w world) awaitReadyz(ctx context.Context, code string) error {
	return wait.For(ctx, code+" in /readyz", func(ctx context.Context) error {
		text, err := w.nodes.Node(w.edge(0)).Admin(ctx, "/readyz")
		if got := fmt.Sprint(string(text), err); !strings.Contains(got, code) {
			return errors.New(got)
		}
		return nil
	})
}

// unpublishBehindPartition cuts one edge off from the origin, but not from the second watcher.
func (w world) unpublishBehindPartition(ctx context.Context) error {
	if err := w.warmUp(ctx); err != nil {
		return err
	}
	edge, origin := edgeNames()[:1], nodeNames()[:1]
	mend, err := netlab.Drop(append(w.lab.drop(edge, origin, false), w.lab.drop(origin, edge, false)...)...)
	if err != nil {
		return err
	}
	err = errors.Join(w.awaitReadyz(ctx, "no-origin"), w.keepPlaying(ctx, w.o.staleness), w.change(ctx, http.MethodPost, ":unpublish", struct{}{}))
	unpublished := time.Now()
	err = errors.Join(err, sleep(ctx, 2*w.o.bounds.total()), w.awaitReadyz(ctx, "behind-origin"))
	got, _ := w.crowd.take()
	for _, r := range got {
		// A segment that is being sent is not cut: it is ciphertext that the viewer was entitled to request.
		if late := r.at.Sub(unpublished); !r.slow && late > w.o.bounds.total() {
			err = errors.Join(err, fmt.Errorf("%s served %s %v after the video was unpublished, bound %v", w.edge(r.edge), r.what, ago(late), w.o.bounds.total()))
			break
		}
	}
	return errors.Join(err, mend(), w.change(ctx, http.MethodPost, ":publish", struct{}{}))
}

// keepPlaying fails if a steady holder stalls within d.
func (w world) keepPlaying(ctx context.Context, d time.Duration) error {
	for end := time.Now().Add(d); time.Now().Before(end); {
		for _, v := range w.crowd.viewers[:steadyHolders*len(edgeNames())] {
			if served, _, last := v.since(time.Now().Add(-stallAfter)); !served {
				return fmt.Errorf("%s stalls at %s: %s", w.wallet(v.wallet), w.edge(v.edge), last)
			}
		}
		if err := sleep(ctx, lookEvery); err != nil {
			return err
		}
	}
	return nil
}

// admit opens a session at every edge, which must serve a key and a segment without waiting for an origin.
func (w world) admit(ctx context.Context, token string) error {
	for _, v := range w.crowd.viewers[:len(edgeNames())] {
		ctx, cancel := context.WithTimeout(ctx, answerWithin)
		s, err := v.client.Open(ctx, w.nodes.Edges[v.edge], token, string(w.nodes.video))
		if err == nil {
			err = errors.Join(v.client.Served(ctx, s.URL("key/0")), v.client.Served(ctx, s.URL(w.crowd.files.large[0])), v.client.Close(ctx, s))
		}
		cancel()
		if err != nil {
			return fmt.Errorf("a new viewer at %s: %w", w.edge(v.edge), err)
		}
	}
	return nil
}

// outlastOrigin kills the origin. Halfway through the outage a pass is sold, and its buyer starts to watch.
func (w world) outlastOrigin(ctx context.Context) error {
	if err := w.warmUp(ctx); err != nil {
		return err
	}
	const buyer = wallets - 1
	token, err := w.crowd.viewers[buyer*len(edgeNames())].login(ctx)
	if err != nil {
		return err
	}
	w.crowd.take()
	origin := w.nodes.Node(nodeNames()[0])
	origin.Kill()
	away, during := errgroup.WithContext(ctx)
	away.Go(func() error { return w.keepPlaying(during, w.o.outage) })
	away.Go(func() error {
		if err := errors.Join(sleep(during, w.o.outage/2), w.awaitReadyz(during, "no-origin")); err != nil {
			return err
		}
		if _, err := w.chain.assign(during, []int{0, 1, 2, buyer}, 0); err != nil {
			return err
		}
		late, _ := w.settle(during, time.Now())
		return errors.Join(asError(late), w.admit(during, token))
	})
	if err := away.Wait(); err != nil {
		return err
	}
	// The origin's return must not interrupt anybody either.
	if err := errors.Join(origin.Start(), w.keepPlaying(ctx, 3*w.o.staleness), w.nodes.AwaitReady(ctx)); err != nil {
		return err
	}
	got, _ := w.crowd.take()
	return asError(judge(w.chain.truth, got, w.o.bounds, w))
}

// admitToPublicVideo opens the video to all, and then kills the origin and both watchers.
func (w world) admitToPublicVideo(ctx context.Context) error {
	if err := w.change(ctx, http.MethodPut, "/gate", map[string]bool{"public": true}); err != nil {
		return err
	}
	if err := wait.For(ctx, "the public gate", func(ctx context.Context) error { return w.admit(ctx, "") }); err != nil {
		return err
	}
	for _, name := range nodeNames()[:2] {
		w.nodes.Node(name).Kill()
	}
	if err := w.awaitReadyz(ctx, "not ready"); err != nil {
		return err
	}
	return errors.Join(w.admit(ctx, ""), w.keepPlaying(ctx, w.o.staleness))
}
