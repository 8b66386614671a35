package edge

import (
	"context"
	"fmt"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/internal/obs/health"
)

const (
	// originSilence is how long no origin may answer before /readyz warns. Edges ask every second.
	originSilence = 5 * time.Second
	// unreadyLag is how far an edge that reaches no origin may fall behind before it is not ready, so that viewers are
	// steered elsewhere. It is the default max_staleness.
	unreadyLag = 30 * time.Second
)

// Codes in /readyz.
const (
	noOrigin     = "no-origin"
	behindOrigin = "behind-origin"
)

// originReasons reports an edge that reaches no origin, or is behind one.
func originReasons(s ledger.OriginStatus, grace time.Duration) (out []health.Reason) {
	silent := s.Silent > originSilence
	if silent {
		out = append(out, health.Reason{Code: noOrigin, Warning: true,
			Says: fmt.Sprintf("no origin has answered for %s: %s", s.Silent.Round(time.Second), whatPlays(s.Silent, grace)),
			Fix:  "Check that an origin is running and that this edge reaches it"})
	}
	if s.Behind > ledger.MinLag {
		out = append(out, health.Reason{Code: behindOrigin, Warning: !silent || s.Behind <= unreadyLag,
			Says: fmt.Sprintf("origin %s is running, but this edge is up to %s behind its changes: videos stop after their gate's max_staleness", s.Ahead, s.Behind.Round(time.Second)),
			Fix:  fmt.Sprintf("Check the network between this edge and %s. The edge catches up on its own", s.Ahead)})
	}
	return out
}

// whatPlays describes playback after the origins have been silent for this long.
func whatPlays(silent, grace time.Duration) string {
	if silent >= grace {
		return fmt.Sprintf("no video can play, because edge.origin_grace (%s) has passed", grace)
	}
	return fmt.Sprintf("only videos that this edge has cached and leased can play, for another %s (edge.origin_grace)", (grace - silent).Round(time.Second))
}

// logOutages logs when the origins fall silent, when the grace ends and when one answers again, until ctx ends.
func logOutages(ctx context.Context, status func() ledger.OriginStatus, grace time.Duration, log *zap.Logger) error {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	var silent, stopped bool
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		wasSilent, hadStopped, since := silent, stopped, status().Silent
		silent = since > originSilence
		stopped = silent && since >= grace
		switch {
		case stopped && !hadStopped:
			log.Error("no origin has answered within edge.origin_grace: playback has stopped", zap.Duration("grace", grace))
		case silent && !wasSilent:
			log.Warn("no origin answers: cached videos keep playing for edge.origin_grace", zap.Duration("grace", grace))
		case wasSilent && !silent:
			log.Info("an origin answers again")
		}
	}
}
