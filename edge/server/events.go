package server

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// defaultPing is a second below the 5 s that the API promises.
	defaultPing = 4 * time.Second
	maxPing     = 5 * time.Second
	// eventTimeout is how long a write to a push stream may block before the stream ends.
	eventTimeout = 10 * time.Second
	// reconnectAfter is how long browsers wait before they reconnect, in milliseconds.
	reconnectAfter = 500
)

// moveEvent tells a page to continue its session at another edge.
type moveEvent struct {
	To    string   `json:"to"`
	Edges []string `json:"edges"`
}

// ticketEvent gives a page the ticket of a renewal, which it needs at other edges.
type ticketEvent struct {
	Ticket model.Ticket `json:"ticket"`
}

// pingEvent shows a page that the edge is alive, and the latest block that it has seen.
type pingEvent struct {
	Block uint64    `json:"block_number"`
	At    time.Time `json:"at"`
	// ConfirmedMS is how long after At the session is confirmed for. A page that loses contact may play until then.
	ConfirmedMS int64 `json:"confirmed_ms,omitempty"`
}

// events pushes a session's state as server-sent events: `state` at once and after each change,
// and `ping` at regular intervals. The stream of a revoked session stays open, so that the page
// learns when the right to watch returns. When this edge drains or stops, `move` names another
// edge, where the session's paths are also valid. After a renewal, `ticket` precedes the state, if the
// request has a ticket.
func (s *Server) events(w http.ResponseWriter, r *http.Request) error {
	id, err := s.ownSession(r)
	if err != nil {
		return err
	}
	states, unsubscribe, err := s.Sessions.Subscribe(id)
	if err != nil {
		return err
	}
	defer unsubscribe()
	out := newEventStream(w)
	if r.Method == http.MethodHead {
		return nil
	}
	s.Metrics.streams.Inc()
	defer s.Metrics.streams.Dec()
	s.push(r, out, id, states)
	return nil
}

// push writes events until the session, the client or the server ends.
func (s *Server) push(r *http.Request, out *eventStream, id model.SessionID, states <-chan model.SessionInfo) {
	if out.write("retry: %d\n\n", reconnectAfter) != nil {
		return
	}
	tick := time.NewTicker(s.cfg.PingEvery)
	defer tick.Stop()
	moved, key := false, cmp.Or(r.URL.Query().Get("ticket"), string(id))
	first := model.Ticket(r.URL.Query().Get("ticket"))
	known, reconnect := first, s.reconnects.Asked()
	for {
		drainChanged := s.Drain.Changed()
		if !moved && (s.Drain.Draining() || s.spare()) {
			moved = true
			if s.sendMove(out, r.RemoteAddr, key) != nil {
				return
			}
		}
		select {
		case <-drainChanged:
		case <-reconnect:
			return
		case <-r.Context().Done():
			return
		case <-s.stopping.Done():
			_ = s.sendMove(out, r.RemoteAddr, key) // the client may be gone
			return
		case info, ok := <-states:
			if !ok {
				return
			}
			if t := s.Sessions.NewestTicket(first); t != known && info.State != model.Expired && info.State != model.Closed {
				if known = t; out.event("ticket", ticketEvent{t}) != nil {
					return
				}
			}
			if out.event("state", info) != nil {
				return
			}
			s.Metrics.pushed.Inc()
		case <-tick.C:
			ping := pingEvent{At: time.Now().UTC()}
			if info, err := s.Sessions.Info(id); err == nil {
				ping.Block = info.Block
				ping.ConfirmedMS = max(0, time.Until(info.ConfirmedUntil).Milliseconds())
			}
			if out.event("ping", ping) != nil {
				return
			}
		}
	}
}

// sendMove sends a `move` event if another edge can continue the session.
func (s *Server) sendMove(out *eventStream, client, key string) error {
	edges := s.Siblings.ForSession(client, key)
	if len(edges) == 0 {
		return nil
	}
	return out.event("move", moveEvent{To: edges[0], Edges: edges})
}

// eventStream writes server-sent events, each with a deadline.
type eventStream struct {
	w  http.ResponseWriter
	rc *http.ResponseController
}

func newEventStream(w http.ResponseWriter) *eventStream {
	h := w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no") // for proxies that would buffer the events
	return &eventStream{w: w, rc: http.NewResponseController(w)}
}

func (e *eventStream) event(name string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return fault.Wrap("edge/server.event", err)
	}
	return e.write("event: %s\ndata: %s\n\n", name, b)
}

func (e *eventStream) write(format string, args ...any) error {
	if err := e.rc.SetWriteDeadline(time.Now().Add(eventTimeout)); err != nil {
		return err
	}
	if _, err := fmt.Fprintf(e.w, format, args...); err != nil {
		return err
	}
	return e.rc.Flush()
}
