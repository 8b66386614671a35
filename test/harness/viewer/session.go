package viewer

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// Master is the file name of a session's master playlist.
const Master = "master.m3u8"

// Session is the response to opening a session.
type Session struct {
	Session  model.SessionID `json:"session"`
	State    string          `json:"state"`
	HLS      string          `json:"hls"`
	HLSAV1   string          `json:"hls_av1"`
	Events   string          `json:"events"`
	Edges    []string        `json:"edges"`
	Receipt  json.RawMessage `json:"receipt"`
	Upcoming bool            `json:"upcoming"`
	Position string          `json:"position"`
}

// URL returns the URL of a file of the session, such as "key/0".
func (s Session) URL(file string) string { return strings.TrimSuffix(s.HLS, Master) + file }

// At returns the session with its URLs at another edge, which resumes it from the ticket.
func (s Session) At(edge string) Session {
	for _, url := range []*string{&s.HLS, &s.Events} {
		if parts := strings.SplitN(*url, "/", 4); len(parts) == 4 { // "https:", "", host, rest
			*url = edge + "/" + parts[3]
		}
	}
	return s
}

// Resource returns the URL of the session itself, with its ticket.
func (s Session) Resource() string { return strings.Replace(s.Events, "/events?", "?", 1) }

// SessionsURL returns the URL at which an edge opens sessions of a video.
func SessionsURL(edge, video string) string { return edge + "/v1/videos/" + video + "/sessions" }

// Open opens a session. The token is empty for a public video. A refusal is a *StatusError.
func (c Client) Open(ctx context.Context, edge, token, video string) (Session, error) {
	var s Session
	err := c.Call(ctx, http.MethodPost, SessionsURL(edge, video), token, nil, http.StatusCreated, &s)
	return s, err
}

// Watch signs a wallet in and opens a session.
func (c Client) Watch(ctx context.Context, edge string, w Wallet, video string) (Session, error) {
	token, err := c.Login(ctx, edge, w)
	if err != nil {
		return Session{}, err
	}
	return c.Open(ctx, edge, token, video)
}

// Close ends a session, authorized by its ticket.
func (c Client) Close(ctx context.Context, s Session) error {
	return c.Call(ctx, http.MethodDelete, s.Resource(), "", nil, http.StatusNoContent, nil)
}

// Info returns the state of a session.
func (c Client) Info(ctx context.Context, s Session) (model.SessionInfo, error) {
	var info model.SessionInfo
	err := c.Call(ctx, http.MethodGet, s.Resource(), "", nil, http.StatusOK, &info)
	return info, err
}

// Events is the open event stream of a session.
type Events struct {
	body  io.ReadCloser
	lines *bufio.Scanner
}

// Events subscribes to a session's events until ctx ends. The caller closes the result.
func (c Client) Events(ctx context.Context, s Session) (*Events, error) {
	resp, err := c.Do(ctx, http.MethodGet, s.Events, "", nil)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK {
		a, err := ReadAnswer(resp)
		return nil, errors.Join(a.Expect(http.StatusOK), err)
	}
	return &Events{body: resp.Body, lines: bufio.NewScanner(resp.Body)}, nil
}

// Next waits for the next state and skips other events. It returns io.EOF at the end of the stream.
func (e *Events) Next() (model.SessionInfo, error) {
	var info model.SessionInfo
	event := ""
	for e.lines.Scan() {
		switch field, value, _ := strings.Cut(e.lines.Text(), ":"); {
		case field == "event":
			event = strings.TrimSpace(value)
		case field == "data" && event == "state":
			err := json.Unmarshal([]byte(value), &info)
			return info, err
		}
	}
	if err := e.lines.Err(); err != nil {
		return info, err
	}
	return info, io.EOF
}

// Close ends the subscription.
func (e *Events) Close() error { return e.body.Close() }
