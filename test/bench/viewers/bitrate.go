package main

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/test/harness/fleet"
)

// bitrate is a flag in bits a second.
type bitrate int

// The rates that the ladder's limits reach between 144p and 1080p.
const minBitrate, maxBitrate = 250e3, 5.3e6

// coreBitrate is more than a core can send and receive. It limits the viewers, so that they arrive slowly enough.
const coreBitrate = 1.5e9

// String implements flag.Value.
func (b *bitrate) String() string { return strconv.Itoa(int(*b)) }

// Set implements flag.Value.
func (b *bitrate) Set(text string) error {
	rate, err := strconv.ParseFloat(strings.NewReplacer("k", "e3", "M", "e6").Replace(text), 64)
	if err != nil || !(rate >= minBitrate && rate <= maxBitrate) {
		return errors.New("want 250k to 5.3M")
	}
	*b = bitrate(rate)
	return nil
}

// fitBitrate sets the options that depend on the bit rate.
func (o *options) fitBitrate() {
	if o.bitrate == 0 {
		o.video = cmp.Or(o.video, 120)
		return
	}
	o.video = cmp.Or(o.video, 40) // long enough for the encoder's rate control to settle
	o.viewers = min(o.viewers, runtime.NumCPU()*(coreBitrate/int(o.bitrate)))
}

// sample returns the video to upload, and the rendition to watch. For a bit rate, that is noise, which exhausts any limit,
// in the smallest size whose limit is that rate.
func (o options) sample() (s fleet.Sample, rendition string, err error) {
	const frameRate = 10
	s = fleet.Sample{Seconds: o.video, Segment: o.segment}
	if o.bitrate == 0 { // a still picture
		s.Filter = fmt.Sprintf("color=c=gray:size=256x144:rate=%d", frameRate)
		return s, "144p", nil
	}
	for height := 144; ; height += 18 { // both sides are even
		src := model.Source{Width: height * 16 / 9, Height: height, FrameNum: frameRate, FrameDen: 1, Duration: time.Duration(o.video) * time.Second}
		plan, err := ladder.Plan(src, ladder.Config{Segment: o.segment})
		if err != nil {
			return s, "", err
		}
		if top := plan.Renditions[0]; top.MaxBitrate >= int(o.bitrate)*99/100 || top.Height < height {
			s.Filter = fmt.Sprintf("testsrc2=size=%dx%d:rate=%d,noise=c0s=25:c0f=t", src.Width, src.Height, frameRate)
			return s, top.Name, nil
		}
	}
}
