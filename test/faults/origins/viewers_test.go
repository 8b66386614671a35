package origins

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// client returns a viewer client with its own HTTP/1.1 connections.
func (s *site) client() viewer.Client {
	c := s.NewViewer()
	c.HTTP = &http.Client{Timeout: 40 * time.Second, Transport: &http.Transport{TLSClientConfig: s.TLS()}}
	return c
}

// buffer is how much a viewer has loaded ahead, as the watch page does.
const buffer = 10 * time.Second

// player plays a video in real time, again and again, each time with a new login and session.
type player struct {
	*site
	name   string
	video  model.VideoID
	wallet *harness.Wallet // nil for a public video
	client viewer.Client

	mu       sync.Mutex // guards the rest
	empty    time.Time  // when the buffer runs out
	segments int
	logins   int
	stalls   []time.Duration
	last     error
}

// watch plays until ctx ends.
func (v *player) watch(ctx context.Context) {
	defer v.client.HTTP.CloseIdleConnections()
	for ctx.Err() == nil {
		if err := v.play(ctx); err != nil && ctx.Err() == nil {
			v.mu.Lock()
			v.last = err
			v.mu.Unlock()
			pause(ctx, 300*time.Millisecond)
		}
	}
}

// open signs in, if the video is gated, and opens a session.
func (v *player) open(ctx context.Context) (session viewer.Session, err error) {
	token := ""
	if v.wallet != nil {
		if token, err = v.client.Login(ctx, v.edge().Base, *v.wallet); err != nil {
			return session, err
		}
		v.mu.Lock()
		v.logins++
		v.mu.Unlock()
	}
	return v.client.Open(ctx, v.edge().Base, token, string(v.video))
}

// play plays the video once. Segments and keys that fail are requested again.
func (v *player) play(ctx context.Context) error {
	session, err := v.open(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = v.client.Close(context.WithoutCancel(ctx), session) }() // otherwise it expires
	list, err := v.client.Playlist(ctx, session)
	if err != nil {
		return err
	}
	key := ""
	for _, s := range list.Segments {
		if s.Key != key {
			if err := v.load(ctx, session.URL(s.Key)); err != nil {
				return fmt.Errorf("key: %w", err)
			}
			key = s.Key
		}
		if err := v.load(ctx, session.URL(s.Path)); err != nil {
			return fmt.Errorf("segment: %w", err)
		}
		v.loaded(ctx, s.Duration)
	}
	return nil
}

// load gets a file, and repeats that as players do. It gives up if the session has ended.
func (v *player) load(ctx context.Context, url string) error {
	for {
		_, err := v.client.Fetch(ctx, url)
		status := viewer.Status(err)
		if err == nil || ctx.Err() != nil || status != 0 && status < http.StatusInternalServerError && status != http.StatusTooManyRequests {
			return err
		}
		v.mu.Lock()
		v.last = err
		v.mu.Unlock()
		pause(ctx, 300*time.Millisecond)
	}
}

// loaded notes a segment, and waits until there is room for the next one.
func (v *player) loaded(ctx context.Context, length time.Duration) {
	v.mu.Lock()
	now := time.Now()
	if v.empty.Before(now) {
		if !v.empty.IsZero() {
			v.stalls = append(v.stalls, now.Sub(v.empty))
		}
		v.empty = now
	}
	v.empty = v.empty.Add(length)
	v.segments++
	room := time.Until(v.empty) - buffer
	v.mu.Unlock()
	pause(ctx, room)
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
