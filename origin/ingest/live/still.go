package live

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// stillFrames make a segment of 2 s.
	stillFrames = int(2 * time.Second / segmenter.FillerStep)
	stillTime   = 20 * time.Second
	// stillBits is the budget for a still's key frame, and maxStillBytes the limit for ffmpeg's output.
	stillBits, maxStillBytes = 2_000_000, 2 << 20
)

// stillMaker encodes the last picture before a pause as a key frame, so that viewers can join during the pause. It runs
// one ffmpeg at a time, for which the stream never waits.
type stillMaker struct {
	group  []encoder.Frame
	made   chan []encoder.Frame // nil while none is being made
	cancel context.CancelFunc
}

// serve hands a finished still to the packer's mender, and starts the one that it wants.
func (s *stillMaker) serve(p *packer) {
	select {
	case still := <-s.made:
		p.mender.UseStill(s.group, still)
		s.cancel()
		*s = stillMaker{}
	default:
	}
	if s.made != nil {
		return
	}
	group := p.mender.WantsStill()
	if group == nil {
		return
	}
	ctx, cancel := context.WithCancel(p.ctx)
	made := make(chan []encoder.Frame, 1)
	*s = stillMaker{group, made, cancel}
	go func() { // serve or stop waits for it
		still, err := makeStill(ctx, p.show.shows.Sandbox, group)
		if err != nil && ctx.Err() == nil {
			p.show.log.Warn("no still picture: viewers cannot join until the picture resumes", zap.Error(err))
		}
		made <- still
	}()
}

func (s *stillMaker) stop() {
	if s.made != nil {
		s.cancel()
		<-s.made
	}
}

// makeStill decodes a group of pictures, and encodes the last one stillFrames times.
func makeStill(ctx context.Context, tools pack.Runner, group []encoder.Frame) (still []encoder.Frame, err error) {
	in := group[0].FLVStart()
	var last time.Duration
	for _, f := range group {
		in = append(in, f.FLV()...)
		last = max(last, f.ShownAt())
	}
	args := strings.Fields(fmt.Sprintf("-hide_banner -nostdin -v error -filter_threads 1 -threads 1 -copyts "+
		"-f flv -i pipe:0 -vf trim=start_pts=%d,loop=-1:1,setpts=N/4/TB,format=yuv420p -r 4 -frames:v %d "+
		"-c:v libx264 -threads 1 -preset veryfast -tune zerolatency -crf 23 -maxrate %[3]d -bufsize %[3]d "+
		"-x264-params force-cfr=0 -f flv pipe:1", last.Milliseconds(), stillFrames, stillBits))
	out := sandbox.Buffer{Limit: maxStillBytes}
	err = tools.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args, Stdin: bytes.NewReader(in), Stdout: &out,
		Limits: sandbox.Limits{Wall: stillTime, CPU: stillTime}})
	if err != nil {
		return nil, err
	}
	err = encoder.ReadFLV(bytes.NewReader(out.Bytes), func(f encoder.Frame) error {
		still = append(still, f)
		return nil
	})
	if err != nil {
		return nil, err
	}
	if len(still) != stillFrames || !still[0].Key {
		return nil, fmt.Errorf("ffmpeg made %d pictures, want %d from a key frame", len(still), stillFrames)
	}
	return still, nil
}
