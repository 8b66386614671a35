package leaks

import (
	"context"
	"encoding/json"
	"os"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/variant"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/detect"
)

// decodeShare is the part of the work that decoding the copy is reported as.
const decodeShare = 0.3

// run is the life of a job. Its context ends when it is cancelled.
func (s *Service) run(ctx context.Context, j *job) {
	defer s.forget(j)
	video := s.update(j, nil).Video
	verdict, err := s.trace(ctx, j, video)
	if err := os.RemoveAll(j.dir); err != nil {
		s.cfg.Log.Warn("traced copy not deleted until the next start", zap.String("video", string(video)), zap.Error(err))
	}
	close(j.cleared)
	if err == nil { // nobody learns a name that the audit log lacks
		err = s.audit(ctx, j, verdict)
	}
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		s.cfg.Log.Info("copy not traced", zap.String("video", string(video)), zap.Error(err))
		s.update(j, func(t *Trace) { t.State, t.Detail = Failed, fault.Public(err) })
	} else {
		s.update(j, func(t *Trace) { t.State, t.Percent, t.Verdict = Done, 100, verdict })
	}
	select {
	case <-time.After(keepResult):
	case <-ctx.Done():
	}
}

func (s *Service) trace(ctx context.Context, j *job, video model.VideoID) (Verdict, error) {
	const op = "origin/leaks.trace"
	if err := s.awaitCopy(ctx, j); err != nil {
		return Verdict{}, err
	}
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-ctx.Done():
		return Verdict{}, ctx.Err()
	}
	s.update(j, func(t *Trace) { t.State = Reading })
	h, err := s.historyOf(ctx, video)
	if err != nil {
		return Verdict{}, err
	}
	source, err := s.cfg.Prober.Run(ctx, j.path())
	if err != nil {
		return Verdict{}, fault.Wrap(op, err)
	}
	if source.Card != nil {
		return Verdict{}, fault.New(op, fault.Unsupported, "the copy has only sound, and the mark is in the picture")
	}

	frames, err := s.cfg.Detector.Decode(ctx, detect.Copy{Path: j.path(), Source: source, Dir: j.dir}, s.reporter(j, 0, decodeShare))
	if err != nil {
		return Verdict{}, fault.Wrap(op, err)
	}
	defer frames.Close()

	best, err := s.readFiles(ctx, j, frames, h.files)
	if err != nil {
		return Verdict{}, fault.Wrap(op, err)
	}
	return h.explain(best), nil
}

// readFiles compares a copy with each file in turn, until it names somebody.
func (s *Service) readFiles(ctx context.Context, j *job, frames *detect.Frames, files []file) (best finding, err error) {
	share := (1 - decodeShare) / float64(len(files))
	for i, f := range files {
		windows, err := s.cfg.Detector.Read(ctx, f.Manifest, frames, s.reporter(j, decodeShare+float64(i)*share, share))
		if err != nil {
			return best, err
		}
		verdict, err := s.compare(ctx, f.Manifest, windows, len(files))
		if err != nil {
			return best, err
		}

		found := finding{verdict, f}
		if i == 0 || found.isBetterThan(best) {
			best = found
		}
		if len(best.Matches) > 0 {
			break
		}
	}
	return best, nil
}

// reporter returns the function that shows the progress of a step, given the shares of the work before it and in it.
func (s *Service) reporter(j *job, before, share float64) func(done float64) {
	return func(done float64) {
		s.update(j, func(t *Trace) { t.Percent = int(99 * (before + share*done)) })
	}
}

// compare holds what a copy shows against the sequence of each viewer.
func (s *Service) compare(ctx context.Context, m *model.Manifest, windows []detect.Window, files int) (Verdict, error) {
	lineup, err := NewLineup(windows, func(window int) (variant.Window, error) {
		stored, err := s.cfg.Detector.Keys.Key(ctx, m.Video, window)
		return variant.Of(stored), err
	})
	if err == nil {
		err = s.cfg.CatchUp(ctx)
	}
	if err != nil {
		return Verdict{}, err
	}
	err = s.cfg.Catalog.Viewers(ctx, m.Video, func(page []model.Wallet) error {
		for _, w := range page {
			lineup.Compare(w)
		}
		return nil
	})
	return lineup.Verdict(m.Renditions[0].Segments[0].Duration*time.Duration(m.KeyWindow), files), err
}

// audit writes a line for each wallet that is named, or one with the reason why none is.
func (s *Service) audit(ctx context.Context, j *job, v Verdict) error {
	t := s.update(j, nil)
	line := func(wallet string, facts map[string]any) catalog.Line {
		facts["trace"], facts["viewers"], facts["bits_read"] = t.ID, v.Viewers, v.BitsRead
		detail, _ := json.Marshal(facts) // plain values always marshal
		return catalog.Line{Actor: j.actor, Action: "trace.result", Video: t.Video, Wallet: wallet, Outcome: "done", Detail: detail}
	}
	var lines []catalog.Line
	for _, m := range v.Matches {
		lines = append(lines, line(m.Wallet.String(), map[string]any{"chance": m.Chance, "bits_wrong": m.BitsWrong}))
	}
	if len(lines) == 0 {
		lines = append(lines, line("", map[string]any{"reason": v.Reason}))
	}
	return fault.Wrap("origin/leaks.audit", s.cfg.Catalog.Append(ctx, lines...))
}
