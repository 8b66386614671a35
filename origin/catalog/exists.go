package catalog

import (
	"encoding/json"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Exists returns a function that reports whether a database has a video. Unlike Open, it changes nothing.
func Exists(db *kv.DB) func(model.VideoID) (bool, error) {
	videos := videosIn(db)
	return func(id model.VideoID) (bool, error) { return videos.Has([]byte(id)) }
}

// PublishedIn lists the published videos of a database, and changes nothing either.
func PublishedIn(db *kv.DB) (ids []model.VideoID, err error) {
	err = videosIn(db).ScanAll(func(key, value []byte) (bool, error) {
		var r row
		if json.Unmarshal(value, &r) == nil && r.State == model.Published {
			ids = append(ids, model.VideoID(key))
		}
		return true, nil
	})
	return ids, err
}

// videosIn returns the videos of a database, in all formats.
func videosIn(db *kv.DB) *kv.Bucket {
	return db.Bucket("catalog_videos").WithFormat(compat.KeptFiles)
}

// formatOf returns the oldest format that can hold a video.
func formatOf(v model.Video) byte {
	if len(v.Kept) > 0 || (v.Replaces != nil && v.Replaces.KeepPrevious) {
		return compat.KeptFiles
	}
	if v.Trace || v.Traced {
		return compat.Tracing
	}
	if v.Show.Open() {
		// An older origin keeps a draft from viewers, whether it rehearses or not.
		wouldBeBroadcast := v.Show.Rehearse && v.Publish
		if wouldBeBroadcast || v.Show.PauseLimitSeconds > 0 {
			return compat.ShowSettings
		}
	}
	if v.Manifest != nil && v.Manifest.AV1 != nil {
		return compat.AV1
	}
	if v.Show.Open() || v.Show != nil && (v.Manifest.IsShow() || len(v.Previous) > 0) {
		return compat.Shows
	}
	return 1
}
