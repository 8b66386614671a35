package event

import (
	"context"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Report keeps what an edge reports. It returns the videos that this origin does not have; the edge
// sends their events to another one. Everything else is on disk when it returns nil.
//
// An edge can report false decisions of its own sessions, but nothing in the name of another node, and
// no events of the catalog.
func (s *Stream) Report(ctx context.Context, edge model.NodeName, events []model.Event) (unknown []model.VideoID, err error) {
	const op = "origin/events/event.Report"
	if len(events) > model.MaxEvents {
		return nil, fault.At(op, fault.Invalid, "/events", "%d events, limit %d", len(events), model.MaxEvents)
	}
	titles := map[model.VideoID]string{}
	var own []model.Event
	for _, e := range events {
		if !ofEdges(e.Type) || e.Key == "" {
			return nil, fault.At(op, fault.Invalid, "/events", "edges do not report %.40q", string(e.Type))
		}
		title, known := titles[e.Video]
		if !known {
			if slices.Contains(unknown, e.Video) {
				continue
			}
			title, err = s.cfg.Title(ctx, e.Video)
			if err != nil && fault.KindOf(err) == fault.NotFound {
				unknown = append(unknown, e.Video)
				continue
			}
			if err != nil {
				return nil, fault.Wrap(op, err)
			}
			titles[e.Video] = title
		}
		if e.Type != model.ViewingCounted { // which is not appended
			if err := validate(op, e); err != nil {
				return nil, err
			}
		}
		e.Title, e.Node = title, edge
		own = append(own, e)
	}
	if err := ctx.Err(); err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	return unknown, fault.Wrap(op, s.reports.Write(own))
}

// keepReported counts and appends the events of one or more edges. It goes on if one of them has stopped waiting.
func (s *Stream) keepReported(events []model.Event) error {
	if s.cfg.Counts != nil {
		if err := s.count(events); err != nil {
			return err
		}
	}
	return s.Append(context.Background(), slices.DeleteFunc(events, func(e model.Event) bool { return e.Type == model.ViewingCounted })...)
}

// count adds events to the statistics. Of those from before their wallet was erased, only plays count, without it.
func (s *Stream) count(events []model.Event) error {
	s.counting.Lock()
	defer s.counting.Unlock()
	counted := make([]model.Event, 0, len(events))
	s.writing.Lock()
	for _, e := range events {
		if _, keep := s.afterErasure(e); keep {
			counted = append(counted, e)
		} else if e.IsPlay() {
			e.Wallet = model.Wallet{}
			counted = append(counted, e)
		}
	}
	s.writing.Unlock()
	return s.cfg.Counts.Count(counted)
}

// ofEdges reports whether edges report events of a type. Edges of a later release may have more types.
func ofEdges(t model.EventType) bool {
	return len(t) < 64 && (strings.HasPrefix(string(t), "access.") || strings.HasPrefix(string(t), "viewing."))
}
