package playback

import (
	"context"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/playback/keylimit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	keyType  = "application/octet-stream"
	keyBytes = 16 // AES-128
	// urgentQuery marks a key that playback is about to need, as after a seek: key/7?urgent.
	urgentQuery = "urgent"
)

// sendKey sends the content key of a window: at once if playback has come that far, after a short
// wait if the request is early, and not at all if the wait would be too long.
func (a *answer) sendKey(m *model.Manifest, begun time.Time) (outcome string, err error) {
	h := a.w.Header()
	h.Set("Content-Type", keyType)
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Length", strconv.Itoa(keyBytes))
	if a.r.Method == http.MethodHead {
		a.writeStatus(http.StatusOK)
		return "", nil
	}
	a.bind()
	window := a.object.number
	switch a.awaitTurn(m, window) {
	case keylimit.Due:
		outcome = "ok"
	case keylimit.Held:
		outcome = "held"
	case keylimit.Refused:
		return "", fault.New("edge/playback.sendKey", fault.TooMany, "too many keys requested ahead of playback: slow down")
	case keylimit.Left:
		return "", http.ErrAbortHandler
	}
	if err := a.Check(); err != nil { // locating the video and the wait may have taken long
		return "", err
	}
	key, err := a.Keys.Key(a.ctx, a.grant.Video, window, a.grant)
	if err != nil {
		return "", fault.Wrap("edge/playback.sendKey", err)
	}
	if a.ctx.Err() != nil { // the grant ended, or the viewer left
		return "", http.ErrAbortHandler
	}
	if m.Traced {
		own := a.ownKey(m, [keyBytes]byte(key))
		key = own[:]
	}
	timeKey(h, time.Since(begun))
	return outcome, a.sendUrgent(http.StatusOK, key) // checks the grant again: the origin may have taken long
}

// awaitTurn holds the request until the key of a window is due.
func (a *answer) awaitTurn(m *model.Manifest, window int) keylimit.Outcome {
	if a.grant.Public {
		return keylimit.Due // anybody could open more sessions, so a limit would protect nothing
	}

	limit := a.keyLimits.Of(a.grant, windowLength(m), time.Now())
	limit.SetSpeed(time.Now(), speedOf(a.r))
	if a.r.URL.Query().Has(urgentQuery) {
		limit = limit.Urgent()
	}
	return limit.Await(window, func(d time.Duration) bool { return a.sleep(a.ctx, d) })
}

// speedOf returns the playback speed that a player names, as in key/7?speed=1.5.
func speedOf(r *http.Request) float64 {
	if r.URL.RawQuery == "" {
		return 1
	}
	speed, err := strconv.ParseFloat(r.URL.Query().Get("speed"), 64)
	if err != nil || !(speed > 1) { // also if it is not a number
		return 1
	}
	return speed
}

// sleep returns false if the grant, the request or the server ends first.
func (h *Handler) sleep(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
	case <-h.Stopping.Done():
	}
	return false
}

// windowLength is the playing time of one key window.
func windowLength(m *model.Manifest) time.Duration {
	if m.IsShow() {
		return model.ShowWindow
	}
	if m.KeyWindows <= m.FirstWindow {
		return time.Second
	}
	return max(m.Duration/time.Duration(m.KeyWindows-m.FirstWindow), 100*time.Millisecond)
}
