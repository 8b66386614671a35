package live

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// uplink delivers 25 frames a second to a backlog.
type uplink struct {
	backlog
	now   time.Time
	clock time.Duration // of the encoder
}

// deliver passes on some seconds of frames at a multiple of real time, and returns the age of the last.
func (u *uplink) deliver(seconds int, speed float64) (age time.Duration) {
	const frame = 40 * time.Millisecond
	for range 25 * seconds {
		u.clock += frame
		u.now = u.now.Add(time.Duration(float64(frame) / speed))
		age = u.now.Sub(u.sentAt(encoder.Frame{At: u.clock}, u.now))
	}
	return age
}

func TestTheAgeOfFramesFollowsTheUplink(t *testing.T) {
	const second = time.Second
	stall := func(u *uplink) { u.now = u.now.Add(12 * second) }
	for name, c := range map[string]struct {
		event       func(*uplink)
		seconds     int
		speed       float64
		least, most time.Duration
	}{
		"a steady stream":                      {func(*uplink) {}, 600, 1, 0, 0},
		"a file sent at full speed":            {func(*uplink) {}, 60, 50, 0, 0},
		"half of the burst after a stall":      {stall, 6, 100, 5900 * time.Millisecond, 6100 * time.Millisecond},
		"all of that burst":                    {stall, 13, 100, 0, 0},
		"an encoder that paused some time ago": {stall, 130, 1, 0, 0},
		"a clock that jumps ahead":             {func(u *uplink) { u.clock += time.Hour }, 1, 1, 0, 0},
		"a clock that is reset":                {func(u *uplink) { u.clock = 0 }, 5, 1, 0, 0},
		"an uplink that is always too slow":    {func(*uplink) {}, 600, 0.5, encoder.MaxSilence, encoder.MaxSilence},
	} {
		u := &uplink{now: time.Unix(1e9, 0)}
		u.deliver(10, 1)
		c.event(u)
		if age := u.deliver(c.seconds, c.speed); age < c.least || age > c.most {
			t.Errorf("%s: the last frame is %v old, want %v to %v", name, age, c.least, c.most)
		}
	}
}
