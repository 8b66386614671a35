package catalog

import (
	"encoding/json"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Exists returns a function that reports whether a database has a video, if only in the trash. Unlike Open, it changes nothing.
func Exists(db *kv.DB) func(model.VideoID) (bool, error) {
	videos, deleted := videosIn(db), trashIn(db).entries
	return func(id model.VideoID) (bool, error) {
		if has, err := videos.Has([]byte(id)); has || err != nil {
			return has, err
		}
		return deleted.Has([]byte(id))
	}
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
	return db.Bucket("catalog_videos").WithFormat(compat.Videos)
}
