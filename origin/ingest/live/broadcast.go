package live

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// drainTime is how long the last segments may take to be stored.
const drainTime = 10 * time.Second

// broadcast is the connection of a show's encoder.
type broadcast struct {
	show    *show
	conn    *encoder.Conn
	keyHash []byte
	done    chan struct{}             // closed when all that it sent is stored
	waiting atomic.Pointer[time.Time] // since when it waits for a frame; nil while it works on one
	stopped atomic.Pointer[string]    // the reason

	// Only run uses these.
	backlog backlog
	unread  []received // next returns them first
}

func newBroadcast(sh *show, conn *encoder.Conn, keyHash []byte) *broadcast {
	return &broadcast{show: sh, conn: conn, keyHash: keyHash, done: make(chan struct{})}
}

// silence returns how long the encoder has sent no frame.
func (b *broadcast) silence() time.Duration {
	if since := b.waiting.Load(); since != nil {
		return time.Since(*since)
	}
	return 0
}

func (b *broadcast) silent() bool { return b.silence() >= silentAfter }

// stop ends a broadcast, which may be nil, and waits for it.
func (b *broadcast) stop(reason string) {
	if b != nil {
		b.stopped.Store(&reason)
		_ = b.conn.Close() // it may be closed already
		<-b.done
	}
}

// run receives frames until the connection ends, and then leaves the show interrupted.
func (b *broadcast) run(origin context.Context) {
	sh, s := b.show, b.show.shows
	ctx, cancel := context.WithCancel(context.WithoutCancel(origin))
	defer cancel()
	defer context.AfterFunc(origin, func() { time.AfterFunc(drainTime/4, cancel) })()
	sh.log.Info("encoder connected")
	err := b.receive(ctx)
	reason := fault.Public(err)
	switch stopped := b.stopped.Load(); {
	case stopped != nil:
		reason = *stopped
	case origin.Err() != nil:
		reason = restarted
	case errors.Is(err, encoder.ErrSilent) && !begun(sh.current()):
		sh.refused(b.keyHash, reason) // a show that has begun gives it as the reason of its interruption
	case errors.Is(err, encoder.ErrGone):
	default:
		s.Metrics.refused.WithLabelValues("stream").Inc()
		sh.refused(b.keyHash, reason)
		b.conn.Refuse(reason)
	}
	sh.log.Info("encoder disconnected", zap.String("reason", reason), zap.Error(err))
	if errors.Is(err, errTooLong) {
		err = sh.beginEnd(reason)
	} else {
		err = sh.interrupt(ctx, reason)
	}
	sh.update(func(h *hls.Head) {
		h.Interrupted = true
		fillUp(&h.Manifest, maxSegments)
	})
	sh.disconnected(err != nil)
	<-s.encoders
	close(b.done)
}

// disconnected frees the show for another encoder. Unchecked asks for its video to be brought up to date.
func (sh *show) disconnected(unchecked bool) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.on, sh.encoder = nil, nil
	sh.unchecked = sh.unchecked || unchecked
}

// interrupt records that a show which has begun has no encoder.
func (sh *show) interrupt(ctx context.Context, reason string) error {
	h := sh.current()
	if !begun(h) || sh.record().Ending != "" {
		return nil
	}
	return sh.shows.Videos.SetShow(ctx, sh.id, model.ShowInterrupted, reason, outline(&h.Manifest))
}
