package activity_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/event"
)

// origin is a stream with its tracker, at the start of a slot of the curve. It has the video "v".
type origin struct {
	*activity.Tracker
	t      *testing.T
	now    time.Time
	stream *event.Stream
	intake *activity.Intake
	down   model.NodeName
	keys   int
}

func newOrigin(t *testing.T) *origin {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	o := &origin{t: t, now: time.Date(2026, 1, 31, 12, 0, 0, 0, time.UTC)}
	clock := func() time.Time { return o.now }
	o.stream, err = event.Open(event.Config{DB: db, Now: clock, Title: func(_ context.Context, id model.VideoID) (string, error) {
		if id != "v" {
			return "", fault.New("test", fault.NotFound, "no such video")
		}
		return "", nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	o.Tracker = activity.New(o.stream, clock, zap.NewNop())
	o.intake = o.Intake(o.stream, func(edge model.NodeName, _ time.Time) bool { return edge != o.down })
	return o
}

// report reports an event a second after the last one. The first letter of a session is its wallet.
func (o *origin) report(what model.EventType, edge model.NodeName, session string, data model.AccessData) model.Event {
	o.t.Helper()
	o.keys, o.now = o.keys+1, o.now.Add(time.Second)
	raw, _ := json.Marshal(data)
	e := model.Event{Key: fmt.Sprint(o.keys), Type: what, Time: o.now, Video: "v", Session: model.SessionID(session), Wallet: model.Wallet{session[0]}, Data: raw}
	if _, err := o.intake.Report(o.t.Context(), edge, []model.Event{e}); err != nil {
		o.t.Fatal(err)
	}
	return e
}

func (o *origin) answer() activity.Answer {
	o.t.Helper()
	if err := o.CatchUp(o.t.Context()); err != nil {
		o.t.Fatal(err)
	}
	return o.Activity("", 24)
}

func TestOnlyViewersWhoAreThereCount(t *testing.T) {
	o := newOrigin(t)
	want := func(when string, east, west int) {
		t.Helper()
		if all := o.answer().Watching; all != east+west || o.WatchingAt("east") != east || o.WatchingAt("west") != west {
			t.Errorf("%s: %d watch, %d east and %d west, want %d and %d", when, all, o.WatchingAt("east"), o.WatchingAt("west"), east, west)
		}
	}
	for _, session := range strings.Fields("ada bob cy") {
		o.report(model.AccessGranted, "east", session, model.AccessData{})
	}
	o.report(model.AccessGranted, "west", "ada", model.AccessData{})
	want("ada has moved", 2, 1)
	o.report(model.ViewingIdle, "east", "ada", model.AccessData{})
	want("her first edge has noticed", 2, 1)
	o.report(model.ViewingIdle, "east", "bob", model.AccessData{})
	want("bob's browser has quit", 1, 1)
	o.report(model.ViewingResumed, "east", "bob", model.AccessData{})
	want("bob is back", 2, 1)
	o.down = "west"
	o.CheckEdges()
	want("an edge is down", 2, 0)
	o.down = ""
	o.CheckEdges()
	want("it is back", 2, 1)
	if err := o.stream.Append(t.Context(), model.Event{Key: "deleted", Type: model.VideoDeleted, Time: o.now, Video: "v"}); err != nil {
		t.Fatal(err)
	}
	want("the video is deleted", 0, 0)
	o.now = o.now.Add(10 * time.Minute)
	if curve := o.answer().Curve; curve[285].Watching != 3 || curve[286].Watching != 0 || curve[284].Watching != 0 {
		t.Errorf("all came and left within five minutes, and the curve ends with %+v", curve[284:])
	}
}

func TestViewerIsCutOffOnceWhateverTheirSessions(t *testing.T) {
	o := newOrigin(t)
	everywhere := func(what model.EventType, reason string) {
		o.report(what, "east", "ada-1", model.AccessData{Reason: reason})
		o.report(what, "west", "ada-1", model.AccessData{Reason: reason})
		o.report(what, "west", "ada-2", model.AccessData{Reason: reason})
	}
	everywhere(model.AccessGranted, "")
	everywhere(model.AccessRevoked, "right-lost")
	everywhere(model.AccessRestored, "")
	everywhere(model.AccessRevoked, "gate-changed")
	o.now = o.now.Add(10 * time.Minute)
	o.report(model.AccessRevoked, "north", "ada-2", model.AccessData{Reason: "right-lost"}) // a third edge takes the session over
	got := o.answer()
	if want := (activity.Decisions{Granted: 2, Revoked: 2, RuleChanged: 1, Restored: 1}); got.Today != want || got.Watching != 0 || got.Videos[0].Revoked != 2 {
		t.Errorf("%+v with %d watching, want %+v", got.Today, got.Watching, want)
	}
}

func TestViewerWhoWaitsIsRefusedInOneEvent(t *testing.T) {
	o := newOrigin(t)
	want := func(when string, n int) {
		t.Helper()
		events, _, err := o.stream.After("", event.Filter{Types: []model.EventType{model.AccessDenied}}, 100)
		if counted := o.answer().Today.Denied; err != nil || len(events) != n || counted != n {
			t.Errorf("%s: %d events, %d counted, want %d; %v", when, len(events), counted, n, err)
		}
	}
	one, two := model.AccessData{Rule: "one pass"}, model.AccessData{Rule: "two passes"}
	first := o.report(model.AccessDenied, "east", "ada", one)
	for i := range 30 {
		o.now = o.now.Add(20 * time.Second)
		o.report(model.AccessDenied, []model.NodeName{"east", "west"}[i%2], "ada", one)
	}
	want("after ten minutes of waiting", 1)
	o.report(model.AccessDenied, "east", "bob", one)
	want("another viewer", 2)
	o.report(model.AccessDenied, "east", "ada", two)
	want("another rule", 3)
	o.report(model.AccessGranted, "east", "ada", two)
	o.report(model.AccessDenied, "east", "ada", two)
	want("after an admission", 4)
	o.now = o.now.Add(5 * time.Minute)
	o.report(model.AccessDenied, "east", "ada", two)
	want("another visit", 5)

	first.Video = "elsewhere"
	for _, first.Key = range []string{"x", "y"} {
		if unknown, err := o.intake.Report(t.Context(), "east", []model.Event{first}); err != nil || len(unknown) != 1 {
			t.Errorf("a refusal at another origin's video: %v, %v", unknown, err)
		}
	}

	first.Video, first.Key, first.Wallet = "v", "sent twice", model.Wallet{9}
	failing, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := o.intake.Report(failing, "east", []model.Event{first}); err == nil {
		t.Fatal("the first attempt has not failed")
	}
	if _, err := o.intake.Report(t.Context(), "east", []model.Event{first}); err != nil {
		t.Fatal(err)
	}
	want("a first refusal that was sent again", 6)
}

func TestViewerWhoHasLeftStaysIdleWhenThePassReturns(t *testing.T) {
	o := newOrigin(t)
	idle := model.AccessData{Presence: model.Presence{Idle: true}}
	o.report(model.AccessGranted, "east", "ada", model.AccessData{})
	o.report(model.ViewingIdle, "east", "ada", model.AccessData{})
	for _, decision := range []model.EventType{model.AccessRevoked, model.AccessRestored, model.AccessGranted} {
		o.report(decision, "east", "ada", idle)
		if a := o.answer(); a.Watching != 0 || a.Today.Revoked != 0 {
			t.Errorf("after %s: %d watch, %d were cut off", decision, a.Watching, a.Today.Revoked)
		}
	}
	o.down = "east" // has restarted, so it knows nothing of her silence and will report no return
	o.report(model.AccessGranted, "east", "ada", model.AccessData{})
	if a := o.answer(); a.Watching != 1 {
		t.Errorf("she is back with her ticket, and %d watch", a.Watching)
	}
}

func TestWaitingViewersAreCountedApart(t *testing.T) {
	o := newOrigin(t)
	waiting := model.AccessData{Presence: model.Presence{Waiting: true}}
	want := func(when string, wait, watch int) {
		t.Helper()
		a := o.answer()
		if a.Waiting != wait || a.Watching != watch || a.Videos[0].Waiting != wait || a.Today.Revoked != 0 {
			t.Errorf("%s: %+v, want %d who wait and %d who watch", when, a.Videos, wait, watch)
		}
	}
	for _, session := range strings.Fields("ada bob cy di") {
		o.report(model.AccessGranted, "east", session, waiting)
	}
	o.report(model.AccessGranted, "west", "ada", waiting)
	want("four wait, and one has moved", 4, 0)
	o.report(model.ViewingIdle, "east", "bob", model.AccessData{})
	o.report(model.AccessRevoked, "east", "cy", waiting)
	want("one has left, and one has sold the pass", 2, 0)
	o.report(model.ViewingStarted, "west", "ada", model.AccessData{})
	o.report(model.AccessGranted, "east", "ada", waiting)
	want("one has begun, which her first edge does not know", 1, 1)
}
