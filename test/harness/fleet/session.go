package fleet

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// Connect opens a viewer's connection to an edge and keeps it.
func Connect(ctx context.Context, c viewer.Client, edge *harness.Node) error {
	_, err := c.Get(ctx, edge.Base+"/healthz")
	return err
}

// Session is an open session with the client that opened it.
type Session struct {
	viewer.Session
	Edge *harness.Node
	api  viewer.Client
}

// Open opens a session.
func Open(ctx context.Context, c viewer.Client, edge *harness.Node, token string, video model.VideoID) (*Session, error) {
	s, err := c.Open(ctx, edge.Base, token, string(video))
	if err != nil {
		return nil, err
	}
	return &Session{Session: s, Edge: edge, api: c}, nil
}

// Status requests a file of the session and returns the status code.
func (s *Session) Status(ctx context.Context, file string) (int, error) {
	a, err := s.api.Get(ctx, s.URL(file))
	return a.Status, err
}

// Fetch downloads a file of the session. It returns the size of the body and the time of its first byte.
func (s *Session) Fetch(ctx context.Context, file string) (n int64, first time.Time, err error) {
	resp, err := s.api.Do(ctx, http.MethodGet, s.URL(file), "", nil)
	if err != nil {
		return 0, first, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return 0, first, fmt.Errorf("%s: status %d", file, resp.StatusCode)
	}
	one := make([]byte, 1)
	if _, err := io.ReadFull(resp.Body, one); err != nil {
		return 0, first, err
	}
	first = time.Now()
	n, err = io.Copy(io.Discard, resp.Body)
	return n + 1, first, err
}

// Info returns the session's state.
func (s *Session) Info(ctx context.Context) (model.SessionInfo, error) {
	return s.api.Info(ctx, s.Session)
}

// Event is a state received from the event stream.
type Event struct {
	At   time.Time
	Info model.SessionInfo
}

// Follow reads the session's event stream until ctx ends, and then returns nil. It calls handle with
// each state, from one goroutine.
func (s *Session) Follow(ctx context.Context, handle func(Event)) error {
	events, err := s.api.Events(ctx, s.Session)
	if err == nil {
		defer events.Close()
	}
	for err == nil {
		var info model.SessionInfo
		if info, err = events.Next(); err == nil {
			handle(Event{At: time.Now(), Info: info})
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	return fmt.Errorf("event stream ended: %w", err)
}
