package activity_test

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/event"
)

func TestActivityFollowsTheStreamAndARestartChangesNothing(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	now := time.Date(2026, 1, 31, 12, 0, 0, 0, time.UTC)
	clock := func() time.Time { return now }
	s, err := event.Open(event.Config{DB: db, Now: clock, Title: func(context.Context, model.VideoID) (string, error) { return "", nil }})
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	happen := func(what model.EventType, video model.VideoID, viewer byte) {
		t.Helper()
		n++
		data, _ := json.Marshal(model.AccessData{Until: now.Add(time.Hour)})
		if err := s.Append(t.Context(), model.Event{Key: fmt.Sprint(n), Type: what, Time: now, Video: video, Title: "T " + string(video), Session: model.SessionID([]byte{viewer}), Wallet: model.Wallet{viewer}, Data: data}); err != nil {
			t.Fatal(err)
		}
	}
	tracker := activity.New(s, clock, zap.NewNop())
	for v := range byte(5) {
		happen(model.AccessGranted, "a", v+1)
		now = now.Add(time.Second)
	}
	happen(model.AccessGranted, "a", 1) // another edge continues a session
	happen(model.AccessGranted, "b", 9)
	happen(model.AccessDenied, "b", 10)
	now = now.Add(30 * time.Minute)
	happen(model.AccessRevoked, "a", 1)
	happen(model.AccessRevoked, "a", 2)
	happen(model.AccessRestored, "a", 2)
	happen(model.ViewingEnded, "a", 3)
	for _, after := range []string{"live", "after a restart"} {
		if err := tracker.CatchUp(t.Context()); err != nil {
			t.Fatal(err)
		}
		got := tracker.Activity("", 24)
		if got.Watching != 4 || got.Today != (activity.Decisions{Granted: 6, Denied: 1, Revoked: 2, Restored: 1}) {
			t.Errorf("%s: %d watch, %+v", after, got.Watching, got.Today)
		}
		if len(got.Videos) != 2 || got.Videos[0].Video != "a" || got.Videos[0].Title != "T a" || got.Videos[0].Watching != 3 || got.Videos[0].Revoked != 2 || len(got.Videos[0].Wallets) != 3 || got.Videos[0].Wallets[0] != (model.Wallet{5}) {
			t.Errorf("%s: %+v", after, got.Videos)
		}
		if len(got.Curve) != 288 || got.Curve[287].Watching != 6 || got.Curve[284].Watching != 6 || got.Curve[200].Watching != 0 || got.Curve[287].Revoked != 2 {
			t.Errorf("%s: %+v", after, got.Curve[280:])
		}
		if one := tracker.Activity("b", 1); one.Watching != 1 || len(one.Videos) != 1 || len(one.Curve) != 12 {
			t.Errorf("%s: %+v", after, one)
		}
		tracker = activity.New(s, clock, zap.NewNop())
	}
	unused, _ := json.Marshal(model.ViewingData{Reason: model.Unused})
	for _, end := range []struct {
		node     model.NodeName
		watching int
	}{{"edge-left", 4}, {"", 3}} { // the grants of this test come from the edge ""
		n++
		if err := s.Append(t.Context(), model.Event{Key: fmt.Sprint(n), Type: model.ViewingEnded, Time: now, Video: "a", Session: model.SessionID([]byte{4}), Node: end.node, Data: unused}); err != nil {
			t.Fatal(err)
		}
		if err := tracker.CatchUp(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got := tracker.Activity("", 1); got.Watching != end.watching {
			t.Errorf("%d watch after edge %q reports an unused session, want %d", got.Watching, end.node, end.watching)
		}
	}
	now = now.Add(2 * time.Hour) // their edge is gone, and reports no end
	if got := tracker.Activity("", 1); got.Watching != 0 || got.Today.Granted != 0 {
		t.Errorf("after all sessions have expired: %+v", got)
	}
}
