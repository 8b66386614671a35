package live

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// pausedFor waits until the show has been without its encoder for some seconds.
func (s *stage) pausedFor(seconds int) (status model.ShowStatus) {
	s.t.Helper()
	wait.Eventually(s.t, "the show waits for its encoder", func(ctx context.Context) (err error) {
		status, err = s.CallShows(ctx, "GET", "/"+string(s.show.ID), nil)
		switch left := status.PauseSecondsLeft; {
		case err != nil:
			return err
		case status.State == model.ShowEnded:
			return fmt.Errorf("%w: %s", wait.ErrPermanent, status.Reason)
		case left == nil || status.PauseLimitSeconds-*left < seconds:
			return fmt.Errorf("%+v", status)
		}
		return nil
	})
	return status
}

func TestAnIntervalLastsAsLongAsTheCreatorSays(t *testing.T) {
	cluster := newStage(t, func(s *stage) { s.origin.Config.Origin.Live.Reconnect = time.Second })
	s := cluster.create("--pause-limit", "30m")
	id := string(s.show.ID)
	s.send(tiny, "-t", "3")
	session := s.open("")
	s.pausedFor(3)
	s.awaitText(session, "source/parts.m3u8", "interrupted=true")

	if _, stderr, err := s.CLI().Run(t.Context(), "live", "set", id, "--pause-limit", "2s"); err == nil {
		t.Error("a limit that has passed was accepted")
	} else if !strings.Contains(stderr, "this limit would end it") {
		t.Error(stderr)
	}
	s.run("live", "set", id, "--pause-limit", "2h")
	if left := *s.pausedFor(3).PauseSecondsLeft; left <= 30*60 {
		t.Errorf("%d s are left after the extension", left)
	}

	s.origin.Kill()
	noError(t, s.Start(t.Context()))
	if status := s.pausedFor(3); status.PauseLimitSeconds != 2*60*60 {
		t.Errorf("after a restart: %+v", status)
	}
	last := s.send(tiny)
	if status := s.await(model.ShowLive, 5); status.PauseSecondsLeft != nil {
		t.Errorf("after the interval: %+v", status)
	}
	s.awaitText(session, "source/parts.m3u8", "interrupted=false")

	s.run("live", "set", id, "--pause-limit", "3s")
	last.Kill()
	s.explains("the encoder did not return within 3s")
	s.recordingIsWhole(session)
}

func TestAnUplinkMayStallForTwelveSeconds(t *testing.T) {
	s := newStage(t)
	encoder := s.send(tiny)
	session := s.open("")
	noError(t, encoder.Freeze())
	s.awaitSilence(12)
	s.awaitText(session, "source/parts.m3u8", "interrupted=true")
	before := s.live("show")
	noError(t, encoder.Thaw())
	s.await(model.ShowLive, before.Seconds+14)
	s.awaitText(session, "source/parts.m3u8", "interrupted=false")
	wait.Until(t, "no warning remains", func() bool { return len(s.live("show").Warnings) == 0 })
	noError(t, encoder.Crashed(), encoder.Freeze())

	// A connection that dies during a stall is not blamed on the bit rate.
	s.awaitSilence(12)
	encoder.Kill()
	s.pausedFor(0)
	if warnings := s.live("show").Warnings; slices.ContainsFunc(warnings, func(w string) bool {
		return strings.Contains(w, "slower than real time")
	}) {
		t.Error(warnings)
	}
	s.recordingIsWhole(session)
}

func TestTheCreatorIsWarnedBeforeTheLengthLimit(t *testing.T) {
	s := newStage(t, func(s *stage) { s.origin.Config.Origin.Live.MaxLength = 10 * time.Second })
	s.send(tiny, "-t", "3")
	if status := s.await(model.ShowInterrupted, 3); len(status.Warnings) > 0 || status.MaxLengthSeconds != 10 {
		t.Errorf("after 3 s: %+v", status)
	}
	s.send(tiny, "-t", "3")
	s.await(model.ShowInterrupted, 6)
	s.explains("the show ends in 4s, when it reaches the length limit of 10s")
}
