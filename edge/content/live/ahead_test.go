package live_test

import (
	"context"
	"encoding/gob"
	"fmt"
	"io"
	"slices"
	"testing"
	"testing/synctest"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// origin has the stream of one show, and records which blobs are fetched.
type origin struct {
	live.Upstream
	stream  io.ReadCloser
	fetched []string
}

func (o *origin) HasRelay(model.VideoID) bool { return false }

func (o *origin) FollowShow(context.Context, model.VideoID, bool) (io.ReadCloser, error) {
	return o.stream, nil
}

func (o *origin) Open(_ context.Context, b model.Blob) (cache.Object, cache.Outcome, error) {
	o.fetched = append(o.fetched, b.CID)
	return cache.Object{}, cache.Miss, nil
}

// news announces a part of two renditions, without their bytes.
func news(id int) *hls.Head {
	h := &hls.Head{Manifest: model.Manifest{Live: true, TargetSeconds: 2, Renditions: make([]model.RenditionContent, 2)}}
	for _, rendition := range []string{"source", "small"} {
		h.Parts = append(h.Parts, []*hls.Part{{ID: id, Blob: &model.Blob{CID: fmt.Sprint(rendition, id)}}})
	}
	return h
}

func TestOnlyTheNextPartsOfAWatchedRenditionAreFetched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stream, sent := io.Pipe()
		defer sent.Close()
		o := &origin{stream: stream}
		shows := live.New(o, zap.NewNop())
		shows.KeepIn(o)
		go shows.Run(t.Context())
		go shows.View(t.Context(), "show")

		out := gob.NewEncoder(sent)
		for id := range 10 {
			if err := out.Encode(news(id)); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			if id == 3 {
				shows.Requested("show", 1, 1)
				shows.Requested("show", 1, 2)
			}
		}

		if want := []string{"small2", "small3", "small4", "small5", "small6"}; !slices.Equal(o.fetched, want) {
			t.Errorf("fetched %v, want %v", o.fetched, want)
		}
	})
}
