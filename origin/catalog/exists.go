package catalog

import (
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Exists returns a function that reports whether a database has a video. Unlike Open, it changes nothing.
func Exists(db *kv.DB) func(model.VideoID) (bool, error) {
	videos := db.Bucket("catalog_videos")
	return func(id model.VideoID) (bool, error) { return videos.Has([]byte(id)) }
}
