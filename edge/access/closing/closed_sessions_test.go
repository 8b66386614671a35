package closing_test

import (
	"context"
	"strconv"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestClosingReachesEveryEdgeAndSurvivesARestart(t *testing.T) {
	o := newOrigin()
	a, b := o.startEdge(t, nil), o.startEdge(t, nil)
	if err := a.Close(session("one")); err != nil {
		t.Fatal(err)
	}
	a.wantEnded(t, "one")
	b.wantEnded(t, "one")

	b.stop()
	if err := a.Close(session("two")); err != nil {
		t.Fatal(err)
	}
	b = o.startEdge(t, nil) // with an empty disk
	b.await(t)
	for _, id := range []string{"one", "two"} {
		if !b.Has(id) {
			t.Errorf("session %q is open again after a restart", id)
		}
	}
	if b.Has("three") {
		t.Error("an open session counts as closed")
	}
}

func TestClosingWithoutAnOriginIsSentLater(t *testing.T) {
	o, db := newOrigin(), newDisk(t)
	o.down = true
	a := o.startEdge(t, db)
	if err := a.Close(session("one")); err != nil {
		t.Fatalf("without an origin: %v", err)
	}
	a.stop()
	a = o.startEdge(t, db)
	if !a.Has("one") {
		t.Error("the edge forgot its own closing")
	}
	b := o.startEdge(t, nil)
	o.set(func() { o.down = false })
	b.wantEnded(t, "one")
}

func TestAwaitWaitsForAnOriginThatIsDown(t *testing.T) {
	o := newOrigin()
	o.down = true
	a := o.startEdge(t, nil)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if err := a.Await(ctx); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("got %v, want %s", err, fault.Unavailable)
	}
	o.set(func() { o.down = false })
	a.await(t)
}

// login is the id of a login.
const login = "0123456789"

func TestSignOutOvertakesAFullQueueOfClosedSessions(t *testing.T) {
	o := newOrigin()
	b, err := closing.New(o, o, newDisk(t), zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	b.Serve(ignore{})
	for i := range closing.MaxPending + 1 {
		b.Note(session(strconv.Itoa(i)))
	}
	if b.Has(strconv.Itoa(closing.MaxPending)) {
		t.Fatal("the queue is not full")
	}
	b.Note(session(login))

	ctx, cancel := context.WithCancel(t.Context())
	var run sync.WaitGroup
	run.Go(func() { _ = b.Run(ctx) })
	defer run.Wait()
	defer cancel()

	page, err := o.Closings(t.Context(), model.Node{}, model.ClosingCursor{Generation: 1})
	if err != nil || page.Closings[0].ID != login {
		t.Errorf("the origin first got %q, want the sign-out; error %v", page.Closings[0].ID, err)
	}
}

// ignore ignores which sessions have ended.
type ignore struct{}

func (ignore) Ended(model.Closing) {}

// floodedOrigin sends pages with as many new closings as the test requests.
type floodedOrigin struct {
	*fakeOrigin
	pages chan int
	sent  int
}

func (f *floodedOrigin) Closings(ctx context.Context, _ model.Node, _ model.ClosingCursor) (model.ClosingPage, error) {
	select {
	case n := <-f.pages:
		page := model.ClosingPage{Next: model.ClosingCursor{From: "more"}, Closings: make([]model.Closing, n)}
		for i := range page.Closings {
			f.sent++
			page.Closings[i] = model.Closing{ID: strconv.Itoa(f.sent), Until: time.Now().Add(time.Hour)}
		}
		return page, nil
	case <-ctx.Done():
		return model.ClosingPage{}, ctx.Err()
	}
}

func TestRegistryHasALimitAndReportsWhenItIsHalfFull(t *testing.T) {
	f := &floodedOrigin{fakeOrigin: newOrigin(), pages: make(chan int)}
	b, err := closing.New(f, f, newDisk(t), zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	b.Serve(ignore{})
	b.Limit(100)
	ctx, cancel := context.WithCancel(t.Context())
	var run sync.WaitGroup
	run.Go(func() { _ = b.Run(ctx) })
	defer run.Wait()
	defer cancel()
	learn := func(n int) {
		f.pages <- n
		f.pages <- 0 // the second page is requested only after the first was handled
	}
	learn(50)
	if b.Crowded() {
		t.Error("crowded at half of the limit")
	}
	learn(1)
	if !b.Crowded() {
		t.Error("not crowded above half of the limit")
	}
	if err := b.Close(session("below")); err != nil {
		t.Errorf("below the limit: %v", err)
	}
	learn(50)
	if err := b.Close(session("above")); fault.KindOf(err) != fault.TooMany || b.Has("above") {
		t.Errorf("above the limit: %v", err)
	}
	learn(100)
	if !b.Has("199") || b.Has("200") {
		t.Error("the limit for closings by other edges is not twice as high")
	}

	if err := b.Close(session(login)); err != nil || !b.Has(login) {
		t.Errorf("a sign-out beside a full list of sessions: %v", err)
	}
}

func TestLongerClosingOfAClosedSessionIsSent(t *testing.T) {
	o := newOrigin()
	a := o.startEdge(t, nil)
	c := session("one")
	first := c.Until
	for _, more := range []time.Duration{0, time.Second, time.Hour} {
		c.Until = first.Add(more)
		if err := a.Close(c); err != nil {
			t.Fatal(err)
		}
	}
	var sent []model.Closing
	for cursor := (model.ClosingCursor{}); len(sent) < 2; {
		page, err := o.Closings(t.Context(), model.Node{}, cursor)
		if err != nil {
			t.Fatal(err)
		}
		sent, cursor = append(sent, page.Closings...), page.Next
	}
	if len(sent) != 2 || !sent[1].Until.Equal(c.Until) {
		t.Errorf("the origin has %v, want the first closing and the longest", sent)
	}
}
