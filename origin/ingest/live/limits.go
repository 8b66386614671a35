package live

import (
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// maxWithout is how long a stream without sound may begin without a key frame.
	maxWithout = 15 * time.Second
	// burstSeconds is how many seconds of the highest bit rate an encoder may be ahead of it.
	burstSeconds = 2
)

// errTooLong ends the show, not only the broadcast.
var errTooLong = errors.New("too long")

// limits checks the frames of a broadcast.
type limits struct {
	Config
	rehearsal bool          // it has no limit on its length
	at        time.Duration // of the latest frame
	excess    float64       // bits above the highest bit rate
}

func (l *limits) check(f encoder.Frame) error {
	const frameBytes = 128 // what even an empty frame costs
	rate := float64(l.MaxBitrate)
	l.excess = max(0, l.excess-rate*max(0, f.At-l.at).Seconds()) + float64(8*max(frameBytes, len(f.Data)))
	l.at = max(l.at, f.At)
	switch {
	case l.excess > rate*burstSeconds:
		return refusal("the bit rate is above the limit of %.4g Mbit/s: lower it in the encoder", rate/1e6)
	case !l.rehearsal && f.At >= l.MaxLength-hls.PartTarget:
		return tooLong(fmt.Sprintf("the show has reached the length limit of %v", l.MaxLength))
	}
	return nil
}

func refusal(format string, args ...any) error {
	return fault.New("origin/ingest/live.receive", fault.Invalid, format, args...)
}

func tooLong(says string) error {
	return fault.Hide("origin/ingest/live.receive", fault.TooLarge, says, errTooLong)
}
