// Package wait polls for conditions that no event announces. Its timeout only detects hangs: it is far longer
// than anything takes on a busy machine, and says nothing about speed.
package wait

import (
	"context"
	"errors"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// HangBound is how long a wait may last before it counts as a hang.
const HangBound = 2 * time.Minute

// The pause between attempts is a tenth of the time waited so far, within these limits. Short waits end
// promptly, and long ones leave the processor to the programs under test.
const minPause, maxPause = time.Millisecond, 20 * time.Millisecond

// Unless times are judged, the limit after a costly attempt, such as one that starts a command, is a multiple of its
// duration. Otherwise such a wait keeps a processor busy.
const (
	pausePerAttempt = 4
	maxUntimedPause = 250 * time.Millisecond
)

// ErrPermanent ends a wait at once if the condition's error wraps it.
var ErrPermanent = errors.New("permanent failure")

// For calls ask until it returns nil. After HangBound, or when ctx ends, it returns the last error.
func For(ctx context.Context, what string, ask func(context.Context) error) error {
	return Within(ctx, HangBound, what, ask)
}

// Within is For with another timeout.
func Within(ctx context.Context, timeout time.Duration, what string, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var last error
	for began := time.Now(); ; {
		asked := time.Now()
		err := ask(ctx)
		switch {
		case err == nil:
			return nil
		case errors.Is(err, ErrPermanent):
			return fmt.Errorf("%s: %w", what, err)
		case last == nil || ctx.Err() == nil: // an interrupted attempt would hide the real reason
			last = err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: %w after %v: %w", what, context.Cause(ctx), time.Since(began).Round(time.Millisecond), last)
		case <-time.After(pause(time.Since(began), time.Since(asked))):
		}
	}
}

func pause(waited, attempt time.Duration) time.Duration {
	limit := maxPause
	if !tier.Timed() {
		limit = min(max(pausePerAttempt*attempt, maxPause), maxUntimedPause)
	}
	return min(max(waited/10, minPause), limit)
}

// Eventually is For in a test, which fails on an error. It also works in a cleanup function.
func Eventually(t testing.TB, what string, ask func(context.Context) error) {
	t.Helper()
	if err := For(context.WithoutCancel(t.Context()), what, ask); err != nil {
		t.Fatal(err)
	}
}

// Until is Eventually for a condition that has no error to report.
func Until(t testing.TB, what string, met func() bool) {
	t.Helper()
	Eventually(t, what, func(context.Context) error {
		if !met() {
			return errors.New("condition not met")
		}
		return nil
	})
}

// Listening returns a condition that is met when an address accepts TCP connections.
func Listening(addr string) func(context.Context) error {
	return func(ctx context.Context) error {
		conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
		if err != nil {
			return err
		}
		return conn.Close()
	}
}
