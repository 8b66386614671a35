package transcribe

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"
	"golang.org/x/text/language"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/speech"
)

const (
	// A piece is tried maxAttempts times, with pauses that double from firstPause. They add up to over an hour.
	maxAttempts = 12
	firstPause  = 2 * time.Second
	// storePause is the pause after a step whose result could not be stored.
	storePause = time.Minute
)

// errLacksFile says that a job has to wait for its video's file.
var errLacksFile = errors.New("the video has no transcoded file")

// Run works on the jobs until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	var notBefore time.Time // a server's Retry-After holds for all videos
	for ctx.Err() == nil && s.Server != nil {
		stepCtx, stop := context.WithCancel(ctx)
		e, wakeAt := s.take(stop, notBefore)
		if e != nil {
			notBefore = time.Now().Add(s.work(stepCtx, e))
		} else {
			s.sleep(ctx, wakeAt)
		}
		stop()
	}

	<-ctx.Done()
	return nil
}

// take marks the oldest job that can go on as running. If there is none, it says when there will be one, or zero.
func (s *Service) take(stop context.CancelFunc, notBefore time.Time) (oldest *entry, wakeAt time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running = ""
	if time.Now().Before(notBefore) {
		return nil, notBefore
	}

	for _, e := range s.open {
		switch {
		case e.lacksFile:
		case e.RetryAt.After(time.Now()):
			if wakeAt.IsZero() || e.RetryAt.Before(wakeAt) {
				wakeAt = e.RetryAt
			}
		case oldest == nil || e.RequestedAt.Before(oldest.RequestedAt):
			oldest = e
		}
	}

	if oldest != nil {
		oldest.changes = 0
		s.running, s.stop = oldest.Video, stop
	}
	return oldest, wakeAt
}

func (s *Service) sleep(ctx context.Context, until time.Time) {
	var due <-chan time.Time
	if !until.IsZero() {
		due = time.After(time.Until(until))
	}

	select {
	case <-due:
	case <-s.wake:
	case <-ctx.Done():
	}
}

// work takes one step of a job and stores its result. It returns how long no other step may be taken.
func (s *Service) work(ctx context.Context, e *entry) (pause time.Duration) {
	j := e.job
	piece, err := s.step(ctx, &j)
	switch {
	case err == nil:
		j.Failures, j.Reason, j.RetryAt = 0, "", time.Time{}
	case ctx.Err() != nil:
		return 0
	case fault.KindOf(err) == fault.NotFound && s.isDeleted(ctx, j.Video):
		return s.pauseAfter(s.Forget(j.Video))
	case !errors.Is(err, errLacksFile):
		pause = s.noteFailure(&j, err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.open[j.Video] != e: // it was cancelled
		return pause
	case errors.Is(err, errLacksFile):
		e.lacksFile = e.changes == 0
		return 0
	}
	return max(pause, s.pauseAfter(s.writeJob(j, piece)))
}

func (s *Service) isDeleted(ctx context.Context, id model.VideoID) bool {
	_, err := s.Videos.Get(ctx, id)
	return err != nil && fault.KindOf(err) == fault.NotFound
}

func (s *Service) pauseAfter(notStored error) time.Duration {
	if notStored == nil {
		return 0
	}
	s.Log.Warn("progress of captions not stored", zap.Error(notStored))
	return storePause
}

// noteFailure schedules the next attempt, or fails the job. It returns how long the server wants to be left alone.
func (s *Service) noteFailure(j *job, err error) (retryAfter time.Duration) {
	kind := fault.KindOf(err)
	isPassing := kind == fault.Unavailable || kind == fault.Internal || kind == fault.Conflict
	j.Reason = fault.Public(err)
	if refusal, ok := errors.AsType[*speech.Refusal](err); ok {
		j.Reason, isPassing, retryAfter = refusal.Reason, refusal.IsPassing, refusal.RetryAfter
	}

	j.Failures++
	j.RetryAt = time.Now().Add(max(firstPause<<(j.Failures-1), retryAfter)).UTC().Round(time.Millisecond)
	if !isPassing || j.Failures >= maxAttempts {
		j.State, j.RetryAt = Failed, time.Time{}
	}

	s.Log.Warn("captions not generated", zap.String("video", string(j.Video)), zap.Bool("final", j.HasEnded()), zap.Error(err))
	return retryAfter
}

// step transcribes the next piece, and returns its transcript, or else ends the job.
func (s *Service) step(ctx context.Context, j *job) (piece []byte, err error) {
	v, err := s.Videos.Get(ctx, j.Video)
	if err != nil {
		return nil, err
	}
	if !hasFile(v) {
		return nil, errLacksFile
	}

	spoken := language.Make(j.Language)
	hasOwn := slices.ContainsFunc(v.TextTracks(), func(c model.Caption) bool { return isIn(c, spoken) })
	switch why := whyNot(v); {
	case why != "":
		j.end(why)
	case j.IsAutomatic && hasOwn:
		j.end("the video has captions in this language already")
	case j.File != v.Manifest.Number():
		j.progress = progress{File: v.Manifest.Number()}
		j.DoneSeconds, j.TotalSeconds = 0, int(v.Manifest.Duration.Round(time.Second).Seconds())
	case j.HasAll:
		err = s.save(ctx, j, spoken)
	default:
		return s.transcribe(ctx, j, v.Manifest, spoken)
	}
	return nil, err
}

// isIn reports whether a track is in a language, of whatever region or script.
func isIn(c model.Caption, spoken language.Tag) bool {
	own, confidence := language.Make(c.Language).Base()
	other, _ := spoken.Base()
	return confidence == language.Exact && own == other
}

func (j *job) end(notes ...string) {
	j.State, j.Notes, j.progress = Done, notes, progress{}
}

func (s *Service) transcribe(ctx context.Context, j *job, m *model.Manifest, spoken language.Tag) ([]byte, error) {
	p, err := s.Sound.ReadPiece(ctx, m, j.Next, s.PieceLength)
	if err != nil {
		return nil, err
	}

	var passages []speech.Passage
	if !p.IsSilent() {
		if passages, err = s.Server.Transcribe(ctx, p, spoken); err != nil {
			return nil, err
		}
	}

	j.Pieces++
	j.Next += p.Length()
	j.HasAll = p.IsLast
	j.DoneSeconds = min(int(j.Next.Seconds()), j.TotalSeconds)
	if j.HasAll {
		j.DoneSeconds = j.TotalSeconds
	}
	return json.Marshal(passages)
}

func (s *Service) save(ctx context.Context, j *job, spoken language.Tag) error {
	passages, err := s.readPieces(*j)
	if err != nil && fault.KindOf(err) == fault.NotFound { // they have expired
		j.progress = progress{}
		return nil
	}
	if err != nil {
		return err
	}

	cues, notes := speech.Cues(passages)
	if len(cues) == 0 {
		j.end(append(notes, "no speech was found, so no captions were added")...)
		return nil
	}

	track, err := s.Tracks.PutAutomatic(ctx, j.Video, j.File, spoken, cues)
	if err != nil {
		return err
	}
	j.Captions = track.ID
	j.end(notes...)
	return nil
}
