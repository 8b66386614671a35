package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/cutter"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// probeLength is how much of a stream is read until a track counts as missing.
	probeLength = 2 * time.Second
	// maxWithout is how long a stream may go on without a picture, or begin without a key frame.
	maxWithout = 15 * time.Second
	// burstSeconds is how many seconds of the highest bit rate an encoder may be ahead of it.
	burstSeconds = 2
	// drainTime is how long the last segments may take to be stored.
	drainTime = 10 * time.Second
)

// errTooLong ends the show, not only the broadcast.
var errTooLong = errors.New("too long")

// broadcast is the connection of a show's encoder.
type broadcast struct {
	show    *show
	conn    *encoder.Conn
	done    chan struct{}             // closed when all that it sent is stored
	waiting atomic.Pointer[time.Time] // since when it waits for a frame; nil while it works on one
	stopped atomic.Pointer[string]    // the reason
}

func newBroadcast(sh *show, conn *encoder.Conn) *broadcast {
	return &broadcast{show: sh, conn: conn, done: make(chan struct{})}
}

func (b *broadcast) silent() bool {
	since := b.waiting.Load()
	return since != nil && time.Since(*since) >= silentAfter
}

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
	case errors.Is(err, encoder.ErrGone):
	default:
		s.Metrics.refused.WithLabelValues("stream").Inc()
		sh.refused(reason)
		b.conn.Refuse(reason)
	}
	sh.log.Info("encoder disconnected", zap.String("reason", reason), zap.Error(err))
	if errors.Is(err, errTooLong) {
		err = sh.beginEnd(reason)
	} else {
		err = sh.interrupt(ctx, reason)
	}
	sh.update(func(h *hls.Head) {
		h.Interrupted, sh.on, sh.encoder, sh.unchecked = true, nil, nil, sh.unchecked || err != nil
		fillUp(&h.Manifest, maxSegments)
	})
	<-s.encoders
	close(b.done)
}

// next returns the next frame, and how long it waited for it.
func (b *broadcast) next() (encoder.Frame, time.Duration, error) {
	since := time.Now()
	b.waiting.Store(&since)
	f, err := b.conn.Next()
	if err == nil {
		b.waiting.Store(nil)
		b.show.shows.Metrics.bytes.Add(float64(len(f.Data)))
	}
	return f, time.Since(since), err
}

// probe reads frames until the tracks are known. It returns those from the first that a player can begin with.
func (b *broadcast) probe() (frames []encoder.Frame, format encoder.Format, err error) {
	const maxFrames = 4096
	size, limit := int64(0), b.show.shows.cfg.MaxBitrate/8*int64(probeLength.Seconds()+burstSeconds)
	for began := time.Now(); time.Since(began) < maxWithout && len(frames) < maxFrames; {
		f, _, err := b.next()
		if err != nil {
			return nil, format, err
		}
		if format = f.Format; format.HasPicture() && (len(frames) == 0 || frames[0].Sound) {
			if frames = nil; f.Sound || !f.Key {
				continue
			}
		}
		frames, size = append(frames, f), size+int64(len(f.Data))
		if format.HasPicture() && format.HasSound() || (f.At-frames[0].At).Abs() >= probeLength || size > limit {
			return frames, format, nil
		}
	}
	return nil, format, refusal("the encoder sent no key frame: set its key frame interval to 2 s")
}

// receive returns why the broadcast has ended, once its segments are stored.
func (b *broadcast) receive(ctx context.Context) (err error) {
	if err := b.conn.Accept(); err != nil {
		return err
	}
	probed, format, err := b.probe()
	if err != nil {
		return err
	}
	p, err := b.show.startPacker(ctx, format)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(p.close(errors.Is(err, encoder.ErrGone) || errors.Is(err, errTooLong)), err) }()
	timeline := cutter.NewTimeline(probed[0].At, p.start)
	limits := limits{Config: b.show.shows.cfg, format: format, at: p.start, picture: p.start}
	for {
		var f encoder.Frame
		waited := maxWithout
		if len(probed) > 0 {
			f, probed = probed[0], probed[1:]
		} else if f, waited, err = b.next(); err != nil {
			return err
		}
		if f.Sound && !format.HasSound() || !f.Sound && !format.HasPicture() {
			b.show.warn("tracks", "a track began more than 2 s after the other, so the show has only "+tracksOf(format))
			continue
		}
		f.At = timeline.Place(f, waited)
		if err := limits.check(f); err != nil {
			return err
		}
		if err := p.add(f); err != nil {
			return err
		}
	}
}

// limits checks the frames of a broadcast.
type limits struct {
	Config
	format      encoder.Format
	at, picture time.Duration // of the latest frame and picture
	excess      float64       // bits above the highest bit rate
}

func (l *limits) check(f encoder.Frame) error {
	const frameBytes = 128 // what even an empty frame costs
	rate := float64(l.MaxBitrate)
	l.excess = max(0, l.excess-rate*max(0, f.At-l.at).Seconds()) + float64(8*max(frameBytes, len(f.Data)))
	if l.at = max(l.at, f.At); !f.Sound || !l.format.HasPicture() {
		l.picture = f.At
	}
	switch {
	case l.excess > rate*burstSeconds:
		return refusal("the bit rate is above the limit of %.4g Mbit/s: lower it in the encoder", rate/1e6)
	case f.At >= l.MaxLength-hls.PartTarget:
		return tooLong(fmt.Sprintf("the show has reached the length limit of %v", l.MaxLength))
	case l.at-l.picture > maxWithout:
		return refusal("the encoder has sent no picture for %v", maxWithout)
	case f.Sound && f.Format.Sound != l.format.Sound:
		return otherTracks(tracksOf(l.format), f.Format)
	}
	return nil
}

// tracksOf describes what cannot change within a show, because players would not follow.
func tracksOf(f encoder.Format) string {
	sound := fmt.Sprintf("%d-channel sound at %d Hz", f.Sound.ChannelConfig, f.Sound.SampleRate)
	switch {
	case !f.HasSound():
		return "a picture without sound"
	case !f.HasPicture():
		return sound
	}
	return "a picture and " + sound
}

func otherTracks(want string, got encoder.Format) error {
	return refusal("the show began with %s, but the encoder sends %s: change it back, or create another show",
		want, tracksOf(got))
}

func refusal(format string, args ...any) error {
	return fault.New("origin/ingest/live.receive", fault.Invalid, format, args...)
}

func tooLong(says string) error {
	return fault.Hide("origin/ingest/live.receive", fault.TooLarge, says, errTooLong)
}

// interrupt records that a show which has begun has no encoder.
func (sh *show) interrupt(ctx context.Context, reason string) error {
	h := sh.current()
	if !begun(h) || sh.record().Ending != "" {
		return nil
	}
	return sh.shows.Videos.SetShow(ctx, sh.id, model.ShowInterrupted, reason, outline(&h.Manifest))
}
