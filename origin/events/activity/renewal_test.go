package activity_test

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/event"
)

func TestRenewedSessionCountsOnceWhileItsEdgeRuns(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	start := time.Date(2026, 1, 31, 12, 0, 0, 0, time.UTC)
	now := start
	clock := func() time.Time { return now }
	s, err := event.Open(event.Config{DB: db, Now: clock, Title: func(context.Context, model.VideoID) (string, error) { return "", nil }})
	if err != nil {
		t.Fatal(err)
	}
	tracker := activity.New(s, clock, zap.NewNop())
	tracker.Intake(s, func(edge model.NodeName, _ time.Time) bool { return edge != "dead" })
	data, _ := json.Marshal(model.AccessData{Until: now.Add(time.Hour)})
	for _, edge := range []model.NodeName{"alive", "dead"} {
		id := ticket.Renewable(model.NewSessionID(""), 3*time.Hour)
		if err := s.Append(t.Context(), model.Event{Key: string(id), Type: model.AccessGranted, Time: now, Node: edge, Video: "v", Session: id, Data: data}); err != nil {
			t.Fatal(err)
		}
	}
	if err := tracker.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	for hours, want := range []int{2, 1, 1, 1, 0} {
		now = start.Add(time.Duration(hours) * time.Hour)
		if got := tracker.Activity("", 24); got.Watching != want || got.Today.Granted != 2 {
			t.Errorf("after %d h: %d watch and %d were admitted, want %d and 2", hours, got.Watching, got.Today.Granted, want)
		}
	}
}
