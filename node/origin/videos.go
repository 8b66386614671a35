package origin

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
)

// videos implements origin/api.Videos. It reads from the catalog, and changes a video through its
// actor.
type videos struct{ *role }

func (v videos) Create(ctx context.Context, n model.Video) (model.Video, error) {
	gate, err := v.series.Gate(ctx, n.Series)
	switch {
	case err != nil:
		return n, err
	case n.Free && gate == nil:
		return n, errNoSeriesGate
	case n.IsFree():
	case gate != nil && n.Gate != nil:
		return n, ownGate("/gate", n.Series)
	case gate != nil:
		n.Gate = gate
	}
	made, err := v.role.videos.Create(ctx, n)
	v.gateChanged()
	return v.linked(made, err)
}

func (v videos) Get(ctx context.Context, id model.VideoID) (model.Video, error) {
	found, err := v.catalog.Get(ctx, id)
	if err != nil && fault.KindOf(err) == fault.NotFound && v.catalog.Has(id) {
		err = fault.New("node/origin.Get", fault.NotFound, "video %s is in the trash: restore it first", id)
	}
	return v.linked(found, err)
}

func (v videos) List(ctx context.Context, q catalog.ListQuery) (catalog.Page, error) {
	p, err := v.catalog.List(ctx, q)
	for i := range p.Videos {
		p.Videos[i], _ = v.linked(p.Videos[i], nil) // fails only with the error that it is given
	}
	return p, err
}

// ownGate is the error for a gate of a video that has that of its series.
func ownGate(field string, s model.SeriesID) error {
	return fault.At("node/origin.ownGate", fault.Conflict, field, "the video has the gate of its series: change it there "+
		"(PATCH /v1/series/%s), make the video a free episode, or take it out of the series", s)
}

var errNoSeriesGate = fault.At("node/origin", fault.Conflict, "/free",
	"only a video of a series with a gate can be a free episode: set the video's own gate instead")

// Edit does not schedule a video whose content keys are missing. A video that joins a series gets its gate first.
func (v videos) Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	if e.PublishAt != nil && !e.PublishAt.IsZero() {
		if err := v.pipeline.Playable(ctx, id); err != nil {
			return model.Video{}, err
		}
	}
	if e.Series != nil || e.Free != nil {
		defer v.gateChanged()
		defer v.series.Recheck()
		gated, err := v.takeSeriesGate(ctx, id, e)
		if err != nil {
			return model.Video{}, err
		}
		ctx = etag.Seeing(ctx, etag.OfVideo(gated), "gate", "free")
	}
	return v.linked(v.role.videos.Edit(ctx, id, e))
}

// takeSeriesGate gives a video the gate of the series that it is in after an edit, unless it is free then.
func (v videos) takeSeriesGate(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	was, err := v.catalog.Get(ctx, id)
	if err != nil {
		return was, err
	}
	next := was
	if err := videometa.Apply(&next, e, time.Now()); err != nil { // a refused edit must not change the gate
		return was, err
	}
	if err := etag.ForVideo(ctx, id).Check(etag.OfVideo(was), etag.OfVideo(next)); err != nil {
		return was, err
	}

	gate, err := v.series.Gate(ctx, next.Series)
	switch {
	case err != nil:
		return was, err
	case gate == nil && e.Free != nil && (*e.Free || was.IsFree()):
		return was, errNoSeriesGate
	case next.IsFree() && string(was.Gate) == model.PublicGate:
	case gate != nil: // also for a video that becomes free, which may have to wait for its new file
		return v.role.videos.SetGate(ctx, id, gate)
	}
	return was, nil
}

func (v videos) SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error) {
	was, err := v.catalog.Get(ctx, id)
	if err != nil {
		return was, err
	}
	if of, err := v.series.Gate(ctx, was.Series); err != nil || of != nil {
		return was, cmp.Or(err, ownGate("", was.Series))
	}
	changed, err := v.role.videos.SetGate(ctx, id, gate)
	v.gateChanged()
	return v.linked(changed, err)
}

// SetOffer sets where refused viewers get a pass.
func (v videos) SetOffer(ctx context.Context, id model.VideoID, offer *model.Offer) (model.Video, error) {
	return v.linked(v.role.videos.SetOffer(ctx, id, offer))
}

func (v videos) SetSites(ctx context.Context, id model.VideoID, sites []model.Site) (model.Video, error) {
	return v.linked(v.role.videos.SetSites(ctx, id, sites))
}

func (v videos) CommonSites(ctx context.Context, creator string) ([]model.Site, error) {
	return v.catalog.CommonSites(ctx, creator)
}

func (v videos) SetCommonSites(ctx context.Context, creator string, sites []model.Site) error {
	return v.catalog.SetCommonSites(ctx, creator, sites)
}

// SetPublish does not publish a video whose content keys are missing.
func (v videos) SetPublish(ctx context.Context, id model.VideoID, publish bool) (model.Video, error) {
	was, err := v.catalog.Get(ctx, id)
	if err == nil && publish {
		err = v.pipeline.Playable(ctx, id)
	}
	if err == nil {
		err = v.trailers.PrepareToPublish(ctx, was, publish)
	}
	if err != nil {
		return model.Video{}, err
	}
	return v.linked(v.role.videos.SetPublish(ctx, id, publish))
}

func (v videos) SupplyFrom(ctx context.Context, id model.VideoID, from model.Supply) (model.Video, error) {
	return v.linked(v.role.videos.SupplyFrom(ctx, id, from))
}

func (v videos) Replace(ctx context.Context, id model.VideoID, keepPrevious *bool) (model.Video, error) {
	return v.role.videos.Replace(ctx, id, keepPrevious)
}

func (v videos) EarlierFiles(ctx context.Context, id model.VideoID) ([]model.FileStatus, error) {
	return v.role.videos.EarlierFiles(ctx, id)
}

func (v videos) Undo(ctx context.Context, id model.VideoID, u model.Undo) (model.Video, error) {
	return v.linked(v.role.videos.Undo(ctx, id, u))
}

func (v videos) KeepFile(ctx context.Context, id model.VideoID, number int) (model.Video, error) {
	return v.linked(v.role.videos.KeepFile(ctx, id, number))
}

func (v videos) ReleaseFile(ctx context.Context, id model.VideoID, number int) (model.Video, error) {
	return v.linked(v.role.videos.ReleaseFile(ctx, id, number))
}

func (v videos) DropPrevious(ctx context.Context, id model.VideoID) (model.Video, error) {
	return v.linked(v.role.videos.DropPrevious(ctx, id))
}

// Delete deletes a video for good, also from the trash.
func (v videos) Delete(ctx context.Context, id model.VideoID) error {
	err := v.takeDown(ctx, id, v.role.videos.Delete)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		err = v.role.videos.Purge(ctx, id)
	}
	if err != nil {
		return err
	}

	for _, d := range v.catalog.Trash() {
		if d.TrailerOf == id {
			err = errors.Join(err, v.role.videos.Purge(ctx, d.ID))
		}
	}
	return err
}

// MoveToTrash first ends a show that has begun, so that its recording can be restored.
func (v videos) MoveToTrash(ctx context.Context, id model.VideoID) error {
	if was, _ := v.catalog.ShowSchedule(id); was.Show.HasBegun() {
		whole, err := v.catalog.Get(ctx, id)
		if err != nil {
			return err
		}
		if err := etag.ForVideo(ctx, id).Check(etag.OfVideo(whole), nil); err != nil { // the end cannot be undone
			return err
		}

		ctx = etag.Without(ctx)
		if err := v.shows.End(ctx, id); err != nil {
			return err
		}
	}
	return v.takeDown(ctx, id, v.role.videos.MoveToTrash)
}

func (v videos) takeDown(ctx context.Context, id model.VideoID, remove func(context.Context, model.VideoID) error) error {
	// Previews end before the deletion, so that a crash leaves none, and after it, for those that began meanwhile.
	if err := v.role.previews.EndOf(ctx, id); err != nil {
		return err
	}
	defer v.shows.Deleted(id)
	defer v.trailers.Recheck()
	if err := remove(ctx, id); err != nil {
		return err
	}
	return v.role.previews.EndOf(context.WithoutCancel(ctx), id)
}

// Restore also brings back the video's trailers. The video gets the present gate of its series, or leaves one that is gone.
func (v videos) Restore(ctx context.Context, id model.VideoID) (model.Video, error) {
	trailers := v.catalog.TrailersDeletedWith(id)
	restored, err := v.role.videos.Restore(ctx, id)
	if err != nil {
		return restored, err
	}

	defer v.trailers.Recheck()
	for _, trailer := range trailers {
		if _, err := v.role.videos.Restore(ctx, trailer); err != nil {
			return restored, err
		}
	}

	if restored.Show != nil && !restored.Show.Open() { // its deletion may have given up the transcoding of its recording
		if err := v.shows.Transcode(ctx, id); err != nil {
			v.Log.Warn("restored recording stays as it was sent", zap.String("video", string(id)), zap.Error(err))
		}
	}

	series := restored.Series
	if _, err := v.series.GetSeries(ctx, series); err != nil && fault.KindOf(err) == fault.NotFound {
		series = ""
	}
	return v.Edit(etag.Without(ctx), id, model.VideoEdit{Series: &series})
}

func (v videos) Trash() []catalog.Deleted { return v.catalog.Trash() }

func (v videos) Purge(ctx context.Context, id model.VideoID) error {
	return v.role.videos.Purge(ctx, id)
}

func (v videos) Progress(ctx context.Context, id model.VideoID) (model.Progress, error) {
	p, err := v.role.videos.Progress(ctx, id)
	p.Waiting = v.fetcher.Waiting(id)
	return p, err
}

func (v videos) Watch(ctx context.Context, id model.VideoID) (<-chan model.Progress, error) {
	return v.role.videos.Watch(ctx, id)
}

// seriesOfVideos implements origin/api.Series. After a change of a gate it asks the watchers to index the contracts.
type seriesOfVideos struct {
	*series.Service
	gateChanged func()
	watchURL    func(model.VideoID) string
}

func (s seriesOfVideos) Change(ctx context.Context, id model.SeriesID, edit func(*model.Series) error) (model.Series, error) {
	defer s.gateChanged()
	return s.Service.Change(ctx, id, edit)
}
