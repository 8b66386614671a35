package api

import (
	"context"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/rest"
)

// Events reads the stream of events; *event.Stream implements it.
type Events interface {
	// List returns a page, newest first.
	List(ctx context.Context, q event.Query) (event.Page, error)
	// After returns the events after the one with an id, oldest first, and the id after which to continue. If
	// that is the same id, there are no more.
	After(id string, f event.Filter, limit int) (events []model.Event, next string, err error)
	// Last returns the id of the newest event, Changed a channel that is closed when the next ones arrive.
	Last() string
	Changed() <-chan struct{}
	// Erase deletes the events of a wallet, and returns how many there were.
	Erase(ctx context.Context, w model.Wallet) (int, error)
}

// streamBatch is how many events a stream reads at once.
const streamBatch = 100

// listEvents answers GET /v1/events with a page, newest first, or with a stream of server-sent events.
func (s *Server) listEvents(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r, "type", "video", "wallet", "since")
	if err != nil {
		return err
	}
	q, err := eventQuery(r)
	if err != nil {
		return err
	}
	if wantsStream(r) {
		return s.streamEvents(w, r, q)
	}
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(rest.RequestTime)) // fails only with httptest's recorder
	q.PageSize, q.PageToken = size, token
	page, err := s.Events.List(r.Context(), q)
	if err != nil {
		return err
	}
	return rest.SendList(w, "events", page.Events, page.Next)
}

// eventQuery reads the filters. Since is a time, or the id of an event.
func eventQuery(r *http.Request) (q event.Query, err error) {
	const op = "origin/api.eventQuery"
	in := r.URL.Query()
	q.Video = model.VideoID(in.Get("video"))
	for _, t := range strings.FieldsFunc(strings.Join(in["type"], ","), func(c rune) bool { return c == ',' }) {
		if !slices.Contains(model.EventTypes, model.EventType(t)) {
			return q, fault.At(op, fault.Invalid, "type", "%.40q is not an event type; valid types: %s", t, joinTypes())
		}
		q.Types = append(q.Types, model.EventType(t))
	}
	if text := in.Get("wallet"); text != "" {
		if err := q.Wallet.UnmarshalText([]byte(text)); err != nil {
			return q, fault.At(op, fault.Invalid, "wallet", "%.60q: want 0x and 40 hex digits", text)
		}
	}
	if text := in.Get("since"); text != "" {
		if _, err := event.NumberOf(text); err == nil {
			q.After = text
		} else if q.Since, err = time.Parse(time.RFC3339, text); err != nil {
			return q, fault.At(op, fault.Invalid, "since", "%.40q: want a time such as 2026-01-31T12:00:00Z, or the id of an event", text)
		}
	}
	return q, nil
}

func joinTypes() string {
	var names []string
	for _, t := range model.EventTypes {
		names = append(names, string(t))
	}
	return strings.Join(names, ", ")
}

func wantsStream(r *http.Request) bool {
	for _, accepted := range strings.Split(r.Header.Get("Accept"), ",") {
		if media, _, err := mime.ParseMediaType(accepted); err == nil && media == "text/event-stream" {
			return true
		}
	}
	return false
}

// streamEvents sends events until the client leaves. It begins after the event in Last-Event-ID, else after
// `since`, else with the next event.
func (s *Server) streamEvents(w http.ResponseWriter, r *http.Request, q event.Query) error {
	const op = "origin/api.streamEvents"
	at := q.After
	switch id := r.Header.Get("Last-Event-ID"); {
	case id != "":
		if _, err := event.NumberOf(id); err != nil {
			return fault.At(op, fault.Invalid, "Last-Event-ID", "%s", fault.Detail(err))
		}
		at = id
	case at == "" && q.Since.IsZero():
		if at = s.Events.Last(); at == "" {
			at = event.Before(time.Now())
		}
	case at == "":
		at = event.Before(q.Since)
	}
	select {
	case s.streams <- struct{}{}:
		defer func() { <-s.streams }()
	default:
		return fault.New(op, fault.TooMany, "the limit of %d open event streams is reached", cap(s.streams))
	}
	out := stream{w: w, rc: http.NewResponseController(w)}
	if err := out.begin(at); err != nil {
		return nil // the client has left
	}
	ping := time.NewTicker(pingEvery)
	defer ping.Stop()
	for {
		changed := s.Events.Changed()
		events, next, err := s.Events.After(at, q.Filter, streamBatch)
		if err != nil {
			panic(http.ErrAbortHandler) // the client connects again after the last event that it got
		}
		for _, e := range events {
			if out.message(e.ID, e) != nil {
				return nil // the client has left or is too slow
			}
		}
		if next != at {
			if at = next; r.Context().Err() != nil || s.stop.Err() != nil {
				return nil
			}
			continue
		}
		select {
		case <-r.Context().Done():
			return nil
		case <-s.stop.Done():
			return nil
		case <-ping.C:
			if out.ping(at) != nil {
				return nil
			}
		case <-changed:
		}
	}
}

// message sends an event without a name, which browsers pass to onmessage, with the id after which they
// continue.
func (s stream) message(id string, v any) error {
	return s.write(fmt.Sprintf("id: %s\n", id), v)
}
