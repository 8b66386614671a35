package fleettest

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// answerWithin limits a request to an edge.
const answerWithin = 10 * time.Second

// Client is the viewer client of one viewer, over HTTP/2. Each has its own address, because edges
// limit requests per address.
type Client struct{ api viewer.Client }

// Client returns the client of a viewer. Numbers up to 60,000 give distinct addresses.
func (f *Fleet) Client(number int) Client {
	from := &net.TCPAddr{IP: net.IPv4(127, 1+byte(number/250), byte(number%250)+1, 1)}
	dial := net.Dialer{LocalAddr: from, Timeout: answerWithin}
	transport := &http.Transport{TLSClientConfig: f.Trust(), ForceAttemptHTTP2: true, DialContext: dial.DialContext,
		TLSHandshakeTimeout: answerWithin, ResponseHeaderTimeout: answerWithin}
	return Client{viewer.Client{HTTP: &http.Client{Transport: transport}, ChainID: chainID}}
}

// Close closes idle connections.
func (c Client) Close() { c.api.HTTP.CloseIdleConnections() }

// Connect opens a connection to an edge and keeps it.
func (c Client) Connect(ctx context.Context, edge *Node) error {
	_, err := c.api.Get(ctx, edge.Base+"/healthz")
	return err
}

// Session is an open session.
type Session struct {
	viewer.Session
	Edge   *Node
	Wallet *Wallet
	api    viewer.Client
}

// Login signs in at an edge and returns the token, which is valid at every edge.
func (c Client) Login(ctx context.Context, edge *Node, w *Wallet) (string, error) {
	return c.api.Login(ctx, edge.Base, viewer.WalletOf(w.Pass, w.key))
}

// Open opens a session.
func (c Client) Open(ctx context.Context, edge *Node, video model.VideoID, w *Wallet, token string) (*Session, error) {
	s, err := c.api.Open(ctx, edge.Base, token, string(video))
	if err != nil {
		return nil, err
	}
	return &Session{Session: s, Edge: edge, Wallet: w, api: c.api}, nil
}

// OpenSoon is Open for an edge that has just started, and may refuse viewers for a moment.
func (c Client) OpenSoon(ctx context.Context, edge *Node, video model.VideoID, w *Wallet, token string) (s *Session, err error) {
	err = eventually(ctx, "session at "+edge.Name, func(ctx context.Context) error {
		s, err = c.Open(ctx, edge, video, w, token)
		return err
	})
	return s, err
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
