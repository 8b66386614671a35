package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	smallSide    = 360
	smallBitrate = 600_000 // of the picture, at most
	smallSubject = "small"
	// maxBehind is how long a piece may wait for its small rendition.
	maxBehind = 10 * time.Second
	// maxWaiting is how many pieces may wait. After a stall of the uplink, all that it has held back arrive at once.
	maxWaiting = int((encoder.MaxSilence + maxBehind) / hls.PartTarget)
)

var (
	errBehind = errors.New("ffmpeg does not keep up")
	errNoSlot = errors.New("origin.live.small_renditions are all in use")
	errClosed = errors.New("the broadcast has ended")
)

// smallRendition describes the rendition for slow lines, if the source is large enough to need one.
func smallRendition(f encoder.Format) (rc model.RenditionContent, needed bool) {
	short := min(f.Picture.Width, f.Picture.Height)
	if short < smallSide*4/3 {
		return rc, false
	}
	rc.Rendition = model.Rendition{Name: model.ShowSmall, Kind: model.VideoRendition,
		Width: f.Picture.Width * smallSide / short &^ 1, Height: f.Picture.Height * smallSide / short &^ 1}
	f.Picture.SPS = "\x67\x4d\x40\x1f" // Main profile, level 3.1
	rc.Codecs, rc.Bandwidth = f.Codecs(), smallBitrate+200_000
	return rc, true
}

// smaller makes the small rendition with ffmpeg. It gets the cuts, times and sound of the source, which never waits for it.
type smaller struct {
	packer *packer
	ctx    context.Context
	fail   context.CancelCauseFunc
	frames chan encoder.Frame
	pieces chan placed
	done   chan struct{}
	// offered has the times at which the latest pieces were added, the newest last. Only the packer uses it.
	offered []time.Time

	track   track
	open    *placed
	held    []encoder.Frame
	picture encoder.Picture
}

func (p *packer) startSmaller(r model.Rendition) *smaller {
	s := &smaller{packer: p, track: track{index: 1, name: r.Name}, done: make(chan struct{}),
		frames: make(chan encoder.Frame, 64*maxWaiting), pieces: make(chan placed, maxWaiting)}
	s.ctx, s.fail = context.WithCancelCause(p.ctx)
	go func() { // close waits for it
		defer close(s.done)
		s.fail(s.run(r))
		if err := context.Cause(s.ctx); !errors.Is(err, errClosed) && p.ctx.Err() == nil {
			s.giveUp(err)
		}
	}()
	return s
}

func (s *smaller) addFrame(f encoder.Frame) { offer(s, s.frames, f) }

func (s *smaller) addPiece(p placed) {
	waiting := s.offered[len(s.offered)-len(s.pieces):]
	if len(waiting) > 0 && time.Since(waiting[0]) > maxBehind {
		s.fail(errBehind)
	}
	s.offered = append(waiting, time.Now())
	offer(s, s.pieces, p)
}

func offer[T any](s *smaller, to chan<- T, v T) {
	if s.ctx.Err() != nil {
		return
	}
	select {
	case to <- v:
	default:
		s.fail(errBehind)
	}
}

// close gives ffmpeg a moment for the last frames.
func (s *smaller) close() {
	close(s.frames)
	defer time.AfterFunc(silentAfter, func() { s.fail(errClosed) }).Stop()
	<-s.done
}

// giveUp removes the rendition for the rest of the show. Edges send its players to the source.
func (s *smaller) giveUp(err error) {
	sh := s.packer.show
	sh.log.Warn("show continues without its small rendition", zap.Error(err))
	sh.shows.Metrics.lostSmall.Inc()
	sh.warn(smallSubject, "the origin could not make the rendition for slow connections, so all viewers get the source")
	sh.update(func(h *hls.Head) { h.Manifest.Renditions, h.Parts = h.Manifest.Renditions[:1], h.Parts[:1] })
	s.packer.writes <- sh.saveOutline
}

// run returns errClosed after the last frame.
func (s *smaller) run(r model.Rendition) error {
	shows := s.packer.show.shows
	select {
	case shows.smaller <- struct{}{}:
		defer func() { <-shows.smaller }()
	default:
		return errNoSlot
	}
	args := strings.Fields(fmt.Sprintf("-hide_banner -nostdin -v error -filter_threads 1 -threads 1 -copyts "+
		"-analyzeduration 500000 -f flv -i pipe:0 "+
		"-vf scale=%[1]d:%[2]d:force_original_aspect_ratio=decrease:force_divisible_by=2:flags=bilinear,"+
		"format=yuv420p,pad=%[1]d:%[2]d:-1:-1,setsar=1 -fps_mode passthrough -enc_time_base 1:1000 "+
		"-c:v libx264 -threads 1 -preset superfast -tune zerolatency -profile:v main -level 3.1 "+
		"-crf 25 -maxrate %[3]d -bufsize %[3]d -x264-params keyint=infinite:scenecut=0:force-cfr=0 "+
		"-force_key_frames source -forced-idr 1 -flush_packets 1 -f flv pipe:1", r.Width, r.Height, smallBitrate))
	out, toOut := io.Pipe()
	in := &flvInput{ctx: s.ctx, frames: s.frames}
	var ffmpeg sync.WaitGroup
	defer ffmpeg.Wait()
	ffmpeg.Go(func() {
		const long = 24 * time.Hour // the broadcast ends it
		_ = toOut.CloseWithError(shows.Sandbox.Run(s.ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args,
			Stdin: in, Stdout: toOut, Limits: sandbox.Limits{Wall: long, CPU: long}}))
	})
	defer out.Close()
	err := encoder.ReadFLV(out, func(f encoder.Frame) error {
		s.held, s.picture = append(s.held, f), f.Format.Picture
		return s.cut(false)
	})
	if err == nil {
		err = s.cut(true)
	}
	if in.ended.Load() {
		err = errClosed // the source's segments stand in for what is missing
	}
	s.fail(err)
	return err
}

// cut packs the pieces whose pictures have all arrived.
func (s *smaller) cut(final bool) error {
	for len(s.held) > 0 && (s.open != nil || len(s.pieces) > 0) {
		if s.open == nil {
			s.open = new(<-s.pieces)
		}
		piece := *s.open
		piece.PicturesEnd = piece.Until
		n := slices.IndexFunc(s.held, func(f encoder.Frame) bool { return f.At >= piece.Until })
		switch {
		case n >= 0:
			piece.PicturesEnd = s.held[n].At
		case final:
			n = len(s.held)
		default:
			return nil
		}
		piece.Format.Picture, piece.Pictures = s.picture, s.held[:n]
		s.held, s.open = slices.Clone(s.held[n:]), nil
		if err := s.packer.pack(&s.track, piece); err != nil {
			return err
		}
	}
	return nil
}

// flvInput is the standard input of ffmpeg.
type flvInput struct {
	ctx    context.Context
	frames <-chan encoder.Frame
	rest   []byte // nil before the first frame
	ended  atomic.Bool
}

func (in *flvInput) Read(p []byte) (int, error) {
	if len(in.rest) == 0 {
		select {
		case <-in.ctx.Done():
			return 0, io.EOF
		case f, ok := <-in.frames:
			if in.ended.Store(!ok); !ok {
				return 0, io.EOF
			}
			if in.rest == nil {
				in.rest = f.FLVStart()
			}
			in.rest = append(in.rest, f.FLV()...)
		}
	}
	n := copy(p, in.rest)
	in.rest = in.rest[n:]
	return n, nil
}
