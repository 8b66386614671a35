package closing_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/internal/model"
)

func TestRejectedClosingDoesNotDelayOthers(t *testing.T) {
	o := newOrigin()
	o.rejects, o.down = "invalid", true
	a, b := o.startEdge(t, nil), o.startEdge(t, nil)
	for _, id := range []string{"one", "invalid", "two"} {
		a.Note(session(id))
	}
	o.set(func() { o.down = false })
	b.wantEnded(t, "one")
	b.wantEnded(t, "two")
	if !a.Has("invalid") {
		t.Error("the edge forgot its own closing")
	}
}

// changingOrigins is a cluster that origins join and leave. Each call to them lasts until the edge
// cancels it.
type changingOrigins struct {
	*fakeOrigin
	mu      sync.Mutex // guards the rest
	nodes   []model.Node
	changed chan struct{}
	calls   chan string // "begin o1/2": the first call to incarnation 2 of o1 began; or "end o1/2"
}

func (c *changingOrigins) Origins() []model.Node {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes
}

func (c *changingOrigins) Changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

func (c *changingOrigins) set(nodes ...model.Node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes = nodes
	close(c.changed)
	c.changed = make(chan struct{})
}

func (c *changingOrigins) Closings(ctx context.Context, n model.Node, _ model.ClosingCursor) (model.ClosingPage, error) {
	call := fmt.Sprintf("%s/%d", n.Name, n.Incarnation)
	c.calls <- "begin " + call
	<-ctx.Done()
	c.calls <- "end " + call
	return model.ClosingPage{}, ctx.Err()
}

func TestCallsToAnOriginEndWhenItLeaves(t *testing.T) {
	o := &changingOrigins{fakeOrigin: newOrigin(), changed: make(chan struct{}), calls: make(chan string, 100)}
	b, err := closing.New(o, o, newDisk(t), zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	b.Serve(ignore{})
	ctx, cancel := context.WithCancel(t.Context())
	var run sync.WaitGroup
	run.Go(func() { _ = b.Run(ctx) })
	await := func(want ...string) { // in any order
		t.Helper()
		var got []string
		for timeout := time.After(testTimeout); len(got) < len(want); {
			select {
			case call := <-o.calls:
				got = append(got, call)
			case <-timeout:
				t.Fatalf("calls %v, want %v", got, want)
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Fatalf("calls %v, want %v", got, want)
		}
	}
	o.set(model.Node{Name: "o1", Incarnation: 1}, model.Node{Name: "o2", Incarnation: 1})
	await("begin o1/1", "begin o2/1")
	o.set(model.Node{Name: "o1", Incarnation: 1})
	await("end o2/1")
	o.set(model.Node{Name: "o1", Incarnation: 2}) // restarted
	await("begin o1/2", "end o1/1")
	cancel()
	await("end o1/2")
	run.Wait()
}

// restartingOrigin reports the cursor of each process's first request.
type restartingOrigin struct {
	*changingOrigins
	first chan model.ClosingCursor
}

func (o restartingOrigin) Closings(ctx context.Context, n model.Node, at model.ClosingCursor) (model.ClosingPage, error) {
	if at.Seq != n.Incarnation {
		o.first <- at
		return model.ClosingPage{Next: model.ClosingCursor{Generation: 1, Seq: n.Incarnation, Last: "last"}}, nil
	}

	o.calls <- "waits"
	<-ctx.Done()
	return model.ClosingPage{}, ctx.Err()
}

func TestOnlyAnotherDatabaseIsReadFromItsBeginning(t *testing.T) {
	cluster := &changingOrigins{fakeOrigin: newOrigin(), changed: make(chan struct{}), calls: make(chan string, 1)}
	o := restartingOrigin{cluster, make(chan model.ClosingCursor, 1)}
	b, err := closing.New(o, o, newDisk(t), zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	b.Serve(ignore{})

	ctx, cancel := context.WithCancel(t.Context())
	var run sync.WaitGroup
	run.Go(func() { _ = b.Run(ctx) })
	defer run.Wait()
	defer cancel()

	shared := model.Database{ID: 7}
	for _, step := range []struct {
		name   string
		origin model.Node
		after  uint64
	}{
		{"the first", model.Node{Name: "o1", Incarnation: 1, Database: shared}, 0},
		{"a restart", model.Node{Name: "o1", Incarnation: 2, Database: shared}, 1},
		{"a standby", model.Node{Name: "o2", Incarnation: 3, Database: shared}, 2},
		{"an independent origin", model.Node{Name: "o3", Incarnation: 4}, 0},
	} {
		o.set(step.origin)
		if at := <-o.first; at.Seq != step.after {
			t.Errorf("%s is read after %d, want %d", step.name, at.Seq, step.after)
		}
		<-o.calls
	}
}
