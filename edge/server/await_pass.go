package server

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxWait is how long a refused request may wait for a pass: less than proxies allow between a
	// request and its response.
	maxWait = 25 * time.Second
	// minRetry is the least time between two decisions of a waiting request. Some chains have four
	// blocks a second.
	minRetry = 200 * time.Millisecond
)

// openOrWait opens a session. If the gate refuses and the request says ?wait=SECONDS, it waits for a
// change that may let the viewer in, such as the arrival of a pass, and tries again. So the video
// starts by itself.
func (s *Server) openOrWait(w http.ResponseWriter, r *http.Request) error {
	wait, err := waitOf(r)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.Context(), wait)
	defer cancel()
	open := s.limited(overload.SessionRequest, s.openSession) // a waiting request uses none of the limited places
	var waiter *waiting.Waiter
	for {
		begun := time.Now()
		err := open(w, r)
		var denied *Denied
		if !errors.As(err, &denied) {
			return err
		}
		if waiter == nil && wait > 0 && s.Waiting != nil && !denied.Verdict.Full && !denied.Receipt.Wallet.IsZero() {
			if waiter, err = s.Waiting.Enter(model.VideoID(r.PathValue("video")), denied.Receipt.Wallet); err == nil {
				defer waiter.Leave()
			}
		}
		if waiter == nil || !s.awaitChange(ctx, waiter.Await(denied.Verdict), begun) {
			s.deny(w, r, denied)
			return nil
		}
	}
}

// awaitChange returns true once a refusal may be outdated, and false if the request must end.
func (s *Server) awaitChange(ctx context.Context, changed <-chan struct{}, last time.Time) bool {
	select {
	case <-changed:
	case <-ctx.Done():
		return false
	case <-s.Drain.Changed():
		return false
	case <-s.stopping.Done():
		return false
	}
	select {
	case <-time.After(time.Until(last.Add(minRetry))):
		return true
	case <-ctx.Done():
		return false
	}
}

func waitOf(r *http.Request) (time.Duration, error) {
	text := r.URL.Query().Get("wait")
	if text == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, fault.At("edge/server.waitOf", fault.Invalid, "wait", "%.40q: want a number of seconds", text)
	}
	return min(time.Duration(min(n, 3600))*time.Second, maxWait), nil
}
