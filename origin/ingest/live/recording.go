package live

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/recording"
	"github.com/streamgate/streamgate/origin/media/pack"
)

const restarted = "the origin has restarted"

// chore brings a show and its video into agreement, and cleans up after its end. Each step can be repeated.
func (sh *show) chore(ctx context.Context) {
	err := sh.settle(ctx)
	if err == nil && sh.current().Ended {
		err = sh.cleanUp(ctx)
	}
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if sh.busy = false; err != nil && ctx.Err() == nil {
		sh.log.Warn("show not brought up to date: retrying", zap.Error(err))
		sh.unchecked, sh.retryAt = true, time.Now().Add(retryAfter)
	}
}

func (sh *show) settle(ctx context.Context) error {
	sh.turn.Lock()
	defer sh.turn.Unlock()
	v, err := sh.shows.video(ctx, sh.id)
	switch {
	case err != nil && fault.KindOf(err) != fault.NotFound:
		return err
	case err != nil || !v.Show.Open() || sh.record().Ending != "":
		return sh.end(ctx, "the show was deleted")
	case sh.overdue(v, time.Now()):
		return sh.end(ctx, fmt.Sprintf("the encoder did not return within %v", sh.shows.pauseLimit(v.Show)))
	case sh.broadcast() == nil:
		return sh.interrupt(ctx, restarted)
	}
	return nil
}

// beginEnd records that the show is to end, unless it has a reason already.
func (sh *show) beginEnd(reason string) error {
	if sh.record().Ending != "" {
		return nil
	}
	return sh.dropKey(stillUsable, func(r *record) { r.Ending = reason })
}

// end stops the encoder, and makes the stored segments the video's content. The caller holds sh.turn.
func (sh *show) end(ctx context.Context, reason string) error {
	if err := sh.beginEnd(reason); err != nil {
		return err
	}
	s, reason := sh.shows, sh.record().Ending
	sh.broadcast().stop(reason)
	s.rehearsals.discardIf(func(k keptRehearsal) bool { return k.show == sh.id })
	v, err := s.video(ctx, sh.id)
	if err == nil && v.Show.Open() {
		var m *model.Manifest
		if h := sh.current(); begun(h) {
			m, err = pack.Packer{Blobs: s.Content.BlobsOf(sh.id)}.Recording(ctx, h)
		}
		if err == nil {
			err = s.Videos.SetShow(ctx, sh.id, model.ShowEnded, reason, m)
		}
	} else if err != nil && fault.KindOf(err) == fault.NotFound {
		err = nil
	}
	if err == nil {
		sh.update(func(h *hls.Head) { h.Ended = true })
	}
	return err
}

// cleanUp has the recording transcoded, and forgets the show.
func (sh *show) cleanUp(ctx context.Context) error {
	s := sh.shows
	v, err := s.Videos.Get(ctx, sh.id)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		err = s.Content.Remove(ctx, model.Video{ID: sh.id}) // what the broadcast wrote after the deletion
	case err == nil && v.Manifest.IsShow():
		err = sh.transcode(ctx, v)
	}
	if err == nil {
		err = s.rows.drop(sh.id)
	}
	if err == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.open, sh.id)
	}
	return err
}

func (sh *show) transcode(ctx context.Context, v model.Video) error {
	s := sh.shows
	if v.Replacement == "" { // edges have leased the unused keys, so the next file must not get them
		if err := s.Keys.DropFrom(ctx, sh.id, v.Manifest.KeyWindows); err != nil {
			return err
		}
	}
	stored, err := s.rows.segmentsOf(sh.id)
	for _, row := range stored {
		if err == nil && v.Manifest.Rendition(row.Rendition) == nil {
			err = s.Blocks.Release(ctx, sh.id, row.Blob)
		}
	}
	if err != nil {
		return err
	}
	size, file, err := recording.File(ctx, v.Manifest, s.Keys, s.Blocks)
	if err != nil {
		return err
	}
	return s.Videos.Transcode(ctx, v, size, file)
}

// Transcode has a recording transcoded that still plays as it was sent. It brings back the record of the ended show, so
// the work is done as after its end, also across a restart.
func (s *Shows) Transcode(ctx context.Context, id model.VideoID) error {
	const op = "origin/ingest/live.Transcode"
	v, err := s.video(ctx, id)
	switch {
	case err != nil:
		return fault.Wrap(op, err)
	case v.Show.Open():
		return fault.New(op, fault.Conflict, "show %s has not ended: its recording is transcoded when it does", id)
	case !v.Manifest.IsShow():
		return nil // it is transcoded already, or has no recording
	}
	size, _, err := recording.File(ctx, v.Manifest, s.Keys, s.Blocks)
	if err == nil {
		err = s.Videos.PrepareTranscode(ctx, v, size)
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	s.mu.Lock()
	if s.open[id] == nil {
		s.open[id] = s.newShow(id, record{})
	}
	sh := s.open[id]
	s.mu.Unlock()
	return fault.Wrap(op, sh.save(func(r *record) { r.Ending = cmp.Or(r.Ending, "the show has ended") }))
}
