package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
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
	errQuit   = errors.New("ffmpeg has quit")
	errClosed = errors.New("the broadcast has ended")
)

// needsSmall reports whether a picture is large enough to need a rendition for slow connections.
func needsSmall(p encoder.Picture) bool { return min(p.DisplayWidth(), p.Height) >= smallSide*4/3 }

// smallSize returns the size of a picture in the small rendition, which has square pixels.
func smallSize(p encoder.Picture) (width, height int) {
	short := max(smallSide, min(p.DisplayWidth(), p.Height))
	return max(2, p.DisplayWidth()*smallSide/short&^1), max(2, p.Height*smallSide/short&^1)
}

// smallFilter returns ffmpeg's filters for a picture.
func smallFilter(p encoder.Picture) string {
	width, height := smallSize(p)
	filter := fmt.Sprintf("scale=%d:%d:flags=bilinear,format=yuv420p,setsar=1", width, height)
	if p.Interlaced {
		return "field=top," + filter // one field has enough lines, and needs no neighbouring frames
	}
	return filter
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

func (p *packer) startSmaller() *smaller {
	s := &smaller{packer: p, track: track{index: 1, name: model.ShowSmall}, done: make(chan struct{}),
		frames: make(chan encoder.Frame, 64*maxWaiting), pieces: make(chan placed, maxWaiting)}
	s.ctx, s.fail = context.WithCancelCause(p.ctx)
	go func() { // close waits for it
		defer close(s.done)
		s.fail(s.run())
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
	sh.warnIf(true, smallSubject,
		"the origin could not make the rendition for slow connections, so all viewers get the source")
	sh.update(func(h *hls.Head) { h.Manifest.Renditions, h.Parts = h.Manifest.Renditions[:1], h.Parts[:1] })
	s.packer.writes <- func() error {
		return sh.save(func(r *record) {
			r.Outline = outline(&sh.current().Manifest)
			r.LostSmall = true
		})
	}
}

// run returns errClosed after the last frame.
func (s *smaller) run() error {
	shows := s.packer.show.shows
	select {
	case shows.smaller <- struct{}{}:
		defer func() { <-shows.smaller }()
	default:
		return errNoSlot
	}
	var first encoder.Frame
	select {
	case first = <-s.frames:
	case <-s.ctx.Done():
	}
	for first.Data != nil {
		in := newFLVInput(s.ctx, first, s.frames)
		if err := s.transcode(in); err != nil {
			return err
		}
		first = in.following()
	}
	return errClosed // the source's segments stand in for what is missing
}

// transcode runs ffmpeg until the pictures need another filter.
func (s *smaller) transcode(in *flvInput) error {
	args := strings.Fields(fmt.Sprintf("-hide_banner -nostdin -v error -filter_threads 1 -threads 1 -copyts "+
		"-analyzeduration 500000 -f flv -i pipe:0 -vf %[1]s -fps_mode passthrough -enc_time_base 1:1000 "+
		"-c:v libx264 -threads 1 -preset superfast -tune zerolatency -profile:v main -level 3.1 "+
		"-crf 25 -maxrate %[2]d -bufsize %[2]d -x264-params keyint=infinite:scenecut=0:force-cfr=0 "+
		"-force_key_frames source -forced-idr 1 -flush_packets 1 -f flv pipe:1", in.filter, smallBitrate))
	out, toOut := io.Pipe()
	var ffmpeg sync.WaitGroup
	defer ffmpeg.Wait()
	ffmpeg.Go(func() {
		const long = 24 * time.Hour // the broadcast ends it
		_ = toOut.CloseWithError(s.packer.show.shows.Sandbox.Run(s.ctx, sandbox.Job{Tool: sandbox.FFmpeg, Args: args,
			Stdin: in, Stdout: toOut, Limits: sandbox.Limits{Wall: long, CPU: long}}))
	})
	defer out.Close()
	err := encoder.ReadFLV(out, func(f encoder.Frame) error {
		s.held, s.picture = append(s.held, f), f.Format.Picture
		return s.cut()
	})
	if err == nil && !in.ended.Load() && in.following().Data == nil {
		err = errQuit
	}
	if err == nil {
		err = s.cutRest(in.following())
	}
	if err != nil && in.ended.Load() {
		err = errClosed
	}
	if err != nil {
		s.fail(err) // stops the input, for which ffmpeg's job waits
	}
	return err
}

// nextPiece makes a piece the open one, and reports whether there is one.
func (s *smaller) nextPiece() bool {
	if s.open == nil && len(s.pieces) > 0 {
		s.open = new(<-s.pieces)
	}
	return s.open != nil
}

// cut packs the pieces whose pictures have all arrived.
func (s *smaller) cut() error {
	for s.nextPiece() {
		n := slices.IndexFunc(s.held, func(f encoder.Frame) bool { return f.At >= s.open.Until })
		if n < 0 {
			return nil
		}
		if err := s.pack(n, s.held[n].At); err != nil {
			return err
		}
	}
	return nil
}

// cutRest packs the pieces before the first frame of the next ffmpeg, or all if there is none.
func (s *smaller) cutRest(next encoder.Frame) error {
	if err := s.cut(); err != nil {
		return err
	}
	for s.nextPiece() && (next.Data == nil || s.open.Start < next.At) {
		if err := s.pack(len(s.held), s.open.Until); err != nil {
			return err
		}
	}
	return nil
}

// pack completes the open piece with the first n pictures.
func (s *smaller) pack(n int, picturesEnd time.Duration) error {
	piece := *s.open
	piece.Format.Picture = s.picture
	piece.Pictures, piece.PicturesEnd = s.held[:n], picturesEnd
	s.held = slices.Clone(s.held[n:])
	s.open = nil
	return s.packer.pack(&s.track, piece)
}
