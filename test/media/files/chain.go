package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// chain processes a file like an origin does, up to packaging.
type chain struct {
	prober *probe.Prober
	ffmpeg *encode.Transcoder
	dir    string
	keep   bool
	av1    string // the encoder, if the picture is measured in AV1
}

func newChain(box *sandbox.Box, dir string, keep bool) (*chain, error) {
	p, err := probe.New(probe.Config{}, box)
	if err != nil {
		return nil, err
	}
	t, err := encode.New(encode.Config{Preset: "ultrafast", Threads: 2}, box)
	return &chain{prober: p, ffmpeg: t, dir: dir, keep: keep}, err
}

// steps plans few renditions and chunks of one segment, so that short files have seams too.
var steps = ladder.Config{MaxHeight: 144, Segment: 3, KeyWindow: 1, ChunkWindows: 1}

// check processes a file and measures the result.
func (c *chain) check(ctx context.Context, name, path string, w want) result {
	start := time.Now()
	r := result{name: name}
	m, err := c.through(ctx, name, path, w.choice)
	r.took = time.Since(start)
	r.seen = m
	switch {
	case err != nil && w.refused == "":
		r.fault("refused: %v", text(err))
	case err != nil:
		r.refusal(w, err)
	case w.refused != "":
		r.fault("accepted, want an error with %q", w.refused)
	default:
		r.compare(w)
	}
	return r
}

// text returns the part of an error that a creator sees, or the whole error.
func text(err error) string {
	if d := fault.Detail(err); d != "" && fault.FieldOf(err) != "" {
		return d
	}
	return err.Error()
}

func (c *chain) through(ctx context.Context, name, path, choice string) (seen, error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return seen{}, err
	}
	sound, err := soundtrack.ParseChoice(choice)
	if err != nil {
		return seen{}, err
	}
	src, err := c.prober.RunWith(ctx, abs, sound)
	if err != nil {
		return seen{}, err
	}
	plan, err := ladder.Plan(src, steps)
	if err != nil {
		return seen{}, err
	}
	dir := filepath.Join(c.dir, name)
	if err := os.RemoveAll(dir); err != nil {
		return seen{}, err
	}
	if !c.keep {
		defer os.RemoveAll(dir)
	}
	tracks, err := c.encode(ctx, abs, dir, plan)
	if err != nil {
		return seen{}, err
	}
	if c.av1 == "" {
		return look(ctx, plan, tracks)
	}
	av1, err := ladder.AV1(plan, tracks[0].Bytes(), c.av1, steps)
	if err != nil {
		fmt.Printf("%s stays H.264: %s\n", name, fault.Detail(err))
		return look(ctx, plan, tracks)
	}
	pictures, err := c.encode(ctx, abs, dir, av1)
	if err != nil {
		return seen{}, err
	}
	return look(ctx, plan, append(pictures, tracks...))
}

func (c *chain) encode(ctx context.Context, source, dir string, plan model.Plan) ([]encode.Track, error) {
	for _, ch := range plan.Chunks {
		if err := c.ffmpeg.RunChunk(ctx, encode.Job{Source: source, Dir: dir, Plan: plan, Chunk: ch}, nil); err != nil {
			return nil, err
		}
	}
	return encode.Open(plan, dir)
}

// look decodes the highest rendition and the first audio track.
func look(ctx context.Context, p model.Plan, tracks []encode.Track) (seen, error) {
	s := seen{fps: float64(p.Source.FrameNum) / float64(p.Source.FrameDen), width: tracks[0].Width, height: tracks[0].Height,
		aspect: float64(p.Source.Width) / float64(p.Source.Height), sound: math.NaN(), notes: strings.Join(p.Source.Notes, " ")}
	if err := s.pictures(ctx, tracks[0]); err != nil {
		return s, err
	}
	for _, t := range tracks {
		if t.Kind == model.AudioRendition {
			s.mixed = p.Mix(t.Name) != nil
			return s, s.listen(ctx, t)
		}
	}
	return s, nil
}
