package event

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	followBatch = 200
	followPause = time.Second // after a failure
)

// Source keeps events until they are in the stream; *catalog.Catalog implements it.
type Source interface {
	// News returns a channel that has a value when there may be new events.
	News() <-chan struct{}
	Events(limit int) ([]model.Event, error)
	DropEvents(events []model.Event) error
}

// Follow moves the events of a source into the stream until ctx ends.
func (s *Stream) Follow(ctx context.Context, from Source) error {
	for {
		n, err := s.move(ctx, from)
		if ctx.Err() != nil {
			return nil
		}
		var again <-chan time.Time
		if err != nil {
			s.cfg.Log.Warn("catalog events not appended yet", zap.Error(err))
			again = time.After(followPause)
		} else if n > 0 {
			continue
		}
		select {
		case <-from.News():
		case <-again:
		case <-ctx.Done():
			return nil
		}
	}
}

func (s *Stream) move(ctx context.Context, from Source) (int, error) {
	events, err := from.Events(followBatch)
	if err != nil || len(events) == 0 {
		return 0, err
	}
	slices.SortStableFunc(events, func(a, b model.Event) int { return a.Time.Compare(b.Time) })
	if err := s.Append(ctx, events...); err != nil {
		return 0, err
	}
	for _, e := range events {
		if isDeletedForGood(e) && s.cfg.Counts != nil {
			if err := s.cfg.Counts.Erase(e.Video); err != nil {
				return 0, err
			}
		}
	}
	return len(events), from.DropEvents(events)
}

func isDeletedForGood(e model.Event) bool {
	var data struct{ Restorable bool }
	_ = json.Unmarshal(e.Data, &data) // an event may have none
	return e.Type == model.VideoDeleted && !data.Restorable
}
