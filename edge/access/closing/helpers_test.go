package closing_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// testTimeout is far longer than anything that a test waits for.
const testTimeout = time.Minute

// fakeOrigin is the only origin of a cluster.
type fakeOrigin struct {
	mu       sync.Mutex // guards the rest
	closings []model.Closing
	down     bool
	rejects  string // the id of a closing
	changed  chan struct{}
}

func newOrigin() *fakeOrigin { return &fakeOrigin{changed: make(chan struct{})} }

func (o *fakeOrigin) set(change func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	change()
	close(o.changed)
	o.changed = make(chan struct{})
}

// failure returns the error with which the origin responds, or nil. The caller holds o.mu.
func (o *fakeOrigin) failure() error {
	if o.down {
		return fault.New("test", fault.Unavailable, "the origin is down")
	}
	return nil
}

func (o *fakeOrigin) KeepClosings(_ context.Context, closings []model.Closing) (err error) {
	o.set(func() {
		if err = o.failure(); err == nil && slices.ContainsFunc(closings, func(c model.Closing) bool { return o.rejects != "" && c.ID == o.rejects }) {
			err = fault.New("test", fault.Invalid, "closing %q is invalid", o.rejects)
		}
		if err == nil {
			o.closings = append(o.closings, closings...)
		}
	})
	return err
}

func (o *fakeOrigin) Closings(ctx context.Context, _ model.Node, after model.ClosingCursor) (model.ClosingPage, error) {
	for {
		o.mu.Lock()
		err, changed := o.failure(), o.changed
		next := slices.Clone(o.closings[min(int(after.Seq), len(o.closings)):])
		o.mu.Unlock()
		if err != nil || len(next) > 0 || after.Generation == 0 {
			return model.ClosingPage{Closings: next, Next: model.ClosingCursor{Generation: 1, Seq: after.Seq + uint64(len(next))}}, err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return model.ClosingPage{}, ctx.Err()
		}
	}
}

func (o *fakeOrigin) Origins() []model.Node    { return []model.Node{{Name: "origin-1", Incarnation: 1}} }
func (o *fakeOrigin) Changed() <-chan struct{} { return nil }

// edge is a Registry with the ids of the sessions that it has ended.
type edge struct {
	*closing.Registry
	ended chan string
	stop  func()
}

func (e *edge) Ended(c model.Closing) { e.ended <- c.ID }

// startEdge runs a registry on a disk. If disk is nil, it uses a new one.
func (o *fakeOrigin) startEdge(t *testing.T, db *kv.DB) *edge {
	t.Helper()
	if db == nil {
		db = newDisk(t)
	}
	b, err := closing.New(o, o, db, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	e := &edge{Registry: b, ended: make(chan string, 100)}
	b.Serve(e)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- b.Run(ctx) }()
	e.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(e.stop)
	return e
}

func newDisk(t *testing.T) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func (e *edge) await(t *testing.T) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	if err := e.Await(ctx); err != nil {
		t.Fatal(err)
	}
}

func (e *edge) wantEnded(t *testing.T, id string) {
	t.Helper()
	select {
	case got := <-e.ended:
		if got != id || !e.Has(id) {
			t.Errorf("ended %q, want %q; known: %t", got, id, e.Has(id))
		}
	case <-time.After(testTimeout):
		t.Fatalf("session %q was not ended", id)
	}
}

func session(id string) model.Closing {
	return model.Closing{ID: id, Wallet: model.Wallet{1}, Until: time.Now().Add(time.Hour)}
}
