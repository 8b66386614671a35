package activity_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/event"
)

func TestSessionEndsWhenNoEdgeHasIt(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	s, err := event.Open(event.Config{DB: db, Title: func(context.Context, model.VideoID) (string, error) { return "", nil }})
	if err != nil {
		t.Fatal(err)
	}
	// +a: edge a admits the session; -a: it is idle there; xa: it is closed there. Edge d has died.
	for _, tc := range []struct {
		steps    string
		watching int
		ends     []string // types of the recorded events, without "viewing."
	}{
		{"+a +b -b", 1, []string{"moved"}},
		{"+a +b -a", 1, []string{"moved"}},
		{"+a +b -b -a", 0, []string{"moved", "ended"}},
		{"+a +b -b +b -a", 1, []string{"moved", "moved"}},
		{"+a +b xb", 0, []string{"ended"}},
		{"+d +b -b", 0, []string{"ended"}},
	} {
		for _, restarts := range []bool{false, true} {
			var tracker *activity.Tracker
			var intake *activity.Intake
			video := model.VideoID(fmt.Sprint(tc.steps, restarts))
			for i, step := range strings.Fields(tc.steps) {
				if tracker == nil || restarts {
					tracker = activity.New(s, nil, zap.NewNop())
					intake = tracker.Intake(s, func(edge model.NodeName, _ time.Time) bool { return edge != "d" })
				}
				e := model.Event{Key: fmt.Sprint(video, i), Type: model.AccessGranted, Time: time.Now(), Video: video, Session: model.SessionID(video), Data: json.RawMessage(`{}`)}
				if reason := map[byte]string{'-': model.Unused, 'x': "closed"}[step[0]]; reason != "" {
					e.Type, e.Data = model.ViewingEnded, json.RawMessage(`{"reason":"`+reason+`"}`)
				}
				if _, err := intake.Report(t.Context(), model.NodeName(step[1:]), []model.Event{e}); err != nil {
					t.Fatal(err)
				}
			}
			if err := tracker.CatchUp(t.Context()); err != nil {
				t.Fatal(err)
			}
			events, _, err := s.After(event.Before(time.Now().Add(-time.Hour)), event.Filter{Video: video}, 100)
			var ends []string
			for _, e := range events {
				if end, ok := strings.CutPrefix(string(e.Type), "viewing."); ok {
					ends = append(ends, end)
				}
			}
			if got := tracker.Activity(video, 1).Watching; err != nil || got != tc.watching || !slices.Equal(ends, tc.ends) {
				t.Errorf("%s, restarts %t: %d watch, events %v, want %d and %v; %v", tc.steps, restarts, got, ends, tc.watching, tc.ends, err)
			}
		}
	}
}
