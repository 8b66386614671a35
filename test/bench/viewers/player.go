package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// patience is a player's timeout.
const patience = 20 * time.Second

// player is one simulated viewer. It has its own request path, which times every request and reconnects as
// browsers do.
type player struct {
	number    int
	lines     *lines
	base      string
	video     model.VideoID
	token     string
	rendition string // path of its playlist
	push      bool
	report    *report
	conn      *line
	play      string
	session   string // URL that closes it
	buffer    buffer
	refused   string // Retry-After of the last response
	retry     retry
	pushing   sync.WaitGroup
}

func (a *audience) player(i int) *player {
	return &player{number: i, lines: a.lines, base: a.edge.Base, video: a.fleet.Video, token: a.tokens[i%len(a.tokens)],
		rendition: a.rendition, push: i%100 < a.o.push, report: a.report}
}

// enter opens a session. After a refusal it retries, until arrivals ends.
func (v *player) enter(ctx, arrivals context.Context) bool {
	for !v.open(ctx) {
		if !until(arrivals, time.Now().Add(v.retry.after(v.refused))) {
			return false
		}
	}
	return true
}

// watch plays the video in a loop until ctx ends.
func (v *player) watch(ctx context.Context) {
	for ctx.Err() == nil {
		if playlist, ok := v.playlist(ctx); ok {
			v.get(ctx, "init", playlist.Init)
			v.segments(ctx, playlist)
		} else {
			until(ctx, time.Now().Add(firstDelay))
		}
	}
}

// playlist loads the playlists. A failed request has been recorded.
func (v *player) playlist(ctx context.Context) (viewer.Playlist, bool) {
	if _, ok := v.get(ctx, "manifest", viewer.Master); !ok {
		return viewer.Playlist{}, false
	}
	text, ok := v.get(ctx, "manifest", v.rendition)
	playlist, err := viewer.ParsePlaylist(v.rendition, text)
	return playlist, ok && err == nil
}

// segments requests the keys and segments of a playlist whenever the buffer has room.
func (v *player) segments(ctx context.Context, playlist viewer.Playlist) {
	key := ""
	for _, s := range playlist.Segments {
		begun := time.Now()
		for s.Key != key && !v.fetch(ctx, "key", s.Key) || !v.fetch(ctx, "segment", s.Path) {
			if !until(ctx, time.Now().Add(firstDelay)) {
				return
			}
		}
		key = s.Key
		now := time.Now()
		v.report.played(now.Sub(begun) > s.Duration, v.buffer.add(now, s.Duration))
		if !until(ctx, v.buffer.room()) {
			return
		}
	}
}

// leave closes the session. It retries, because an edge limits how fast an address closes sessions.
func (v *player) leave(ctx context.Context) {
	const attempts = 10
	v.retry = retry{}
	for range attempts {
		req, err := http.NewRequestWithContext(ctx, http.MethodDelete, v.session, nil)
		if err != nil {
			return
		}
		if _, ok := v.do(req, "closing", http.StatusNoContent); ok || !until(ctx, time.Now().Add(v.retry.after(v.refused))) {
			return
		}
	}
}

// disconnect closes the connection, which would otherwise cost the edge memory until its idle timeout.
func (v *player) disconnect() {
	if v.conn != nil {
		_ = v.conn.quic.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "") // it may have ended already
	}
	v.pushing.Wait()
}

// open opens the viewer's session over its own connection.
func (v *player) open(ctx context.Context) bool {
	req, err := viewer.NewRequest(ctx, http.MethodPost, viewer.SessionsURL(v.base, string(v.video)), v.token, nil)
	if err != nil {
		return false
	}
	b, ok := v.do(req, "session", http.StatusCreated)
	var s viewer.Session
	if !ok || json.Unmarshal(b, &s) != nil {
		return false
	}
	v.play, v.session = s.URL(""), s.Resource()
	if v.push {
		conn := v.conn.ClientConn
		v.pushing.Go(func() { follow(ctx, conn, s.Events, v.report) })
	}
	return true
}

func (v *player) get(ctx context.Context, object, path string) ([]byte, bool) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, v.play+path, nil)
	if err != nil {
		return nil, false
	}
	return v.do(req, object, http.StatusOK)
}

var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// do sends a request and connects first if necessary.
func (v *player) do(req *http.Request, object string, want int) (body []byte, ok bool) {
	ctx, cancel := context.WithTimeout(req.Context(), patience)
	defer cancel()
	reused := !v.isOffline()
	if !reused && !v.connect(ctx, req.Context()) {
		return nil, false
	}
	into := buffers.Get().(*bytes.Buffer)
	defer buffers.Put(into)
	into.Reset()
	begun := time.Now()
	v.refused = ""
	resp, err := v.conn.RoundTrip(req.WithContext(ctx))
	if err != nil && reused && v.repeats(ctx, req.Context()) {
		resp, err = v.conn.RoundTrip(req.WithContext(ctx))
	}
	if err == nil {
		v.refused = resp.Header.Get("Retry-After")
		_, err = into.ReadFrom(resp.Body)
		resp.Body.Close()
		if err == nil && resp.StatusCode != want {
			err = fmt.Errorf("status %d: %.200s", resp.StatusCode, into)
		}
	}
	if req.Context().Err() != nil {
		return nil, false // end of the run
	}
	v.report.add(object, begun, answer{size: into.Len()}, err)
	if object == "manifest" || object == "session" {
		body = bytes.Clone(into.Bytes())
	}
	return body, err == nil
}

// isOffline reports whether the viewer needs a new connection. A refused viewer who waits for longer than
// the idle timeout has lost the last one.
func (v *player) isOffline() bool { return v.conn == nil || v.conn.Context().Err() != nil }

// repeats reconnects if the edge has closed or reset the connection. Browsers then retry a request
// that got no response, without telling the page (HandleIOError in Chromium's
// http_network_transaction.cc). The retry counts towards the request's latency.
func (v *player) repeats(ctx, whole context.Context) bool {
	if !v.conn.endedByEdge() || !v.connect(ctx, whole) {
		return false
	}
	v.report.repeat()
	return true
}

func (v *player) connect(ctx, whole context.Context) bool {
	begun := time.Now()
	conn, err := v.lines.dial(ctx, v.number)
	if whole.Err() != nil {
		return false // end of the run
	}
	v.report.add("connection", begun, answer{}, err)
	if err == nil {
		v.conn = conn
	}
	return err == nil
}

// follow reads a session's event stream until ctx ends.
func follow(ctx context.Context, conn *http3.ClientConn, events string, r *report) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, events, nil)
	if err != nil {
		return
	}
	begun := time.Now()
	resp, err := conn.RoundTrip(req)
	if err == nil {
		buf := make([]byte, 512)
		for err == nil {
			_, err = resp.Body.Read(buf)
		}
		resp.Body.Close()
	}
	if ctx.Err() == nil {
		r.add("push", begun, answer{}, fmt.Errorf("ended: %w", err))
	}
}
