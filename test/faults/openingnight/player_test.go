package openingnight

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// answerWithin is how long the watch page waits for a part before it doubts its edge.
	answerWithin = 4 * time.Second
	// heldFor is longer than an edge holds a request for a show that has not started.
	heldFor = 25 * time.Second
	// segmentLength is the interval of the key frames.
	segmentLength = 2 * time.Second
	// retryPause follows a refusal that will pass.
	retryPause = 500 * time.Millisecond
	// shortestGap is the shortest pause in a picture that is recorded.
	shortestGap = 500 * time.Millisecond
)

var errRevoked = errors.New("the session is revoked")

// gap is a time in which a viewer's picture stood still.
type gap struct{ from, to time.Time }

func (g gap) length() time.Duration { return g.to.Sub(g.from) }

// player is the playback of a simulated viewer.
type player struct {
	*buyer
	at       string // the edge in use
	session  viewer.Session
	head     viewer.Head
	listedAt time.Time
	init     string
	keyPath  string
	key      []byte
	// playsUntil is when the buffer runs out. It is zero before the first part.
	playsUntil time.Time
}

// watch plays a session until the show ends or the pass is revoked. It moves on whenever an edge does not answer.
func (b *buyer) watch(ctx context.Context, session viewer.Session) error {
	home, _, _ := strings.Cut(session.HLS, "/play/")
	edges := append([]string{home}, session.Edges...)
	p := &player{buyer: b}
	for hops := 0; ; hops++ {
		p.at = edges[hops%len(edges)]
		p.session = session.At(p.at)
		b.note(func(e *experience) { e.session = p.session })
		err := p.playAtEdge(ctx)
		switch {
		case err == nil, errors.Is(err, errRevoked):
			return nil
		case ctx.Err() != nil, !isTimeout(err):
			return fmt.Errorf("watching at %s: %w", p.at, err)
		}
	}
}

// playAtEdge returns nil after the last part of the show.
func (p *player) playAtEdge(ctx context.Context) error {
	var events sync.WaitGroup
	defer events.Wait()
	ctx, leave := context.WithCancel(ctx)
	defer leave()
	events.Go(func() { p.followEvents(ctx) })
	for {
		ended, err := p.advance(ctx)
		if ended {
			p.note(func(e *experience) { e.sawEnd = true })
			return p.client.Close(ctx, p.session)
		}
		if viewer.Status(err) != 0 || wasCut(err) {
			err = p.recoverFrom(ctx, err)
		}
		if err != nil {
			return err
		}
	}
}

func isTimeout(err error) bool {
	failure, ok := errors.AsType[net.Error](err)
	return ok && failure.Timeout()
}

// wasCut reports whether the edge has aborted a response, as it does when a session is revoked or suspended.
func wasCut(err error) bool {
	_, overHTTP3 := errors.AsType[*http3.Error](err)
	return overHTTP3 || (err != nil && strings.Contains(err.Error(), "stream error")) // net/http exports no type for it
}

// followEvents reads the session's events, until the player leaves the edge.
func (p *player) followEvents(ctx context.Context) {
	events, err := p.client.Events(ctx, p.session)
	if err != nil {
		return // the playlist fails too
	}
	defer events.Close()
	for info, err := events.Next(); err == nil; info, err = events.Next() {
		p.noteState(info.State)
	}
}

func (p *player) noteState(state model.SessionState) {
	p.note(func(e *experience) {
		e.suspended = e.suspended || state == model.Suspended
		if state == model.RevokedState && e.revokedAt.IsZero() {
			e.revokedAt = time.Now()
		}
	})
}

// recoverFrom asks for the session's state after a refusal, and returns nil if playback can go on.
func (p *player) recoverFrom(ctx context.Context, refusal error) error {
	status := viewer.Status(refusal)
	if status == http.StatusConflict { // the show has not started
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	info, err := p.client.Info(ctx, p.session)
	if err != nil && viewer.Status(err) != http.StatusServiceUnavailable {
		return errors.Join(refusal, err)
	}
	p.noteState(info.State)
	isLate, isTooOld := status == http.StatusServiceUnavailable, status == http.StatusNotFound
	switch {
	case info.State == model.RevokedState:
		return errRevoked
	case wasCut(refusal), isLate, isTooOld:
		return pause(ctx, retryPause)
	}
	return refusal
}

// advance waits for the next playlist, and plays what is new in it.
func (p *player) advance(ctx context.Context) (ended bool, err error) {
	if p.playsUntil.IsZero() {
		if _, err := p.fetch(ctx, viewer.Master, heldFor); err != nil {
			return false, err
		}
	}
	read := p.listSegments
	if p.lowLatency {
		read = p.listParts
	}
	list, err := read(ctx)
	if err != nil {
		return false, err
	}
	parts := list.Parts
	if p.playsUntil.IsZero() {
		parts = parts[max(0, len(parts)-2):] // a player starts at the live edge
	}
	for _, part := range parts {
		if err := p.play(ctx, part); err != nil {
			return false, err
		}
	}
	p.head = list.Head
	return list.Ended, nil
}

func (p *player) listParts(ctx context.Context) (viewer.Listing, error) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	return p.client.List(ctx, p.session, p.head)
}

// listSegments reads the playlist of other players when it is due, and returns its segments as parts.
func (p *player) listSegments(ctx context.Context) (list viewer.Listing, err error) {
	const file = "source/live.m3u8"
	if err := pause(ctx, time.Until(p.listedAt.Add(segmentLength))); err != nil {
		return list, err
	}
	p.listedAt = time.Now()
	text, err := p.fetch(ctx, file, answerWithin)
	if err != nil {
		return list, err
	}
	playlist, err := viewer.ParsePlaylist(file, text)
	for _, segment := range playlist.Segments {
		list.Parts = append(list.Parts, viewer.Part{Segment: segment, ID: segment.Number})
	}
	list.Ended = strings.Contains(string(text), "#EXT-X-ENDLIST")
	return list, err
}

// play fetches and decrypts a part, unless it has been played.
func (p *player) play(ctx context.Context, part viewer.Part) (err error) {
	if !p.playsUntil.IsZero() && part.ID <= p.now().newest.ID {
		return nil
	}
	if part.Init != p.init {
		if _, err := p.fetch(ctx, part.Init, answerWithin); err != nil {
			return err
		}
		p.init = part.Init
	}
	if part.Key != p.keyPath {
		if p.key, err = p.fetch(ctx, part.Key, answerWithin); err != nil {
			p.keyPath = ""
			return err
		}
		p.keyPath = part.Key
	}
	encrypted, err := p.fetch(ctx, part.Path, answerWithin)
	if err != nil {
		return err
	}
	if _, err := part.Decrypt(encrypted, p.key); err != nil {
		return err
	}
	p.buffer(part)
	return nil
}

// buffer notes a part, and the gap if the buffer had run out before it came.
func (p *player) buffer(part viewer.Part) {
	const longestBuffer = 3 * segmentLength // players skip what is further behind
	now := time.Now()
	stood := gap{p.playsUntil, now}
	p.note(func(e *experience) {
		if !stood.from.IsZero() && stood.length() > shortestGap {
			e.gaps = append(e.gaps, stood)
		}
		e.newest, e.newestAt = part, now
		e.watched[p.at] += part.Duration
	})
	buffered := max(0, p.playsUntil.Sub(now)) + part.Duration
	if p.playsUntil.IsZero() {
		buffered *= 2 // players start with a reserve
	}
	p.playsUntil = now.Add(min(buffered, longestBuffer))
}

func (p *player) fetch(ctx context.Context, file string, within time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return p.client.Fetch(ctx, p.session.URL(file))
}

// problem is the body of a refusal.
type problem struct {
	Edges   []string // that have room
	Pending bool     // only confirmations are missing
}

func problemOf(refusal *viewer.StatusError) (p problem) {
	_ = json.Unmarshal(refusal.Body, &p) // other bodies say nothing
	return p
}

func retryAfter(refusal *viewer.StatusError) time.Duration {
	seconds, _ := strconv.Atoi(refusal.Header.Get("Retry-After")) // 0 if there is none
	return time.Duration(max(1, seconds)) * time.Second
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
