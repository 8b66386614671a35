package origin

import (
	"cmp"
	"context"
	"encoding/json"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"sync/atomic"

	"github.com/streamgate/streamgate/actors/admin/realpath"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

const (
	// sampledVideos is how many of the newest videos a sample is chosen from.
	sampledVideos = 100
	// maxUnreadable is after how many damaged videos the search ends.
	maxUnreadable = 8
)

// trialContent implements realpath.Origin, and edgeapi.Blobs: the store, and the segment of a test clip.
type trialContent struct {
	*role
	clip atomic.Pointer[clipSegment]
}

type clipSegment struct {
	cid   string
	bytes []byte
}

// Block implements edgeapi.Blobs.
func (t *trialContent) Block(ctx context.Context, cid string) ([]byte, error) {
	if clip := t.clip.Load(); clip != nil && clip.cid == cid {
		return clip.bytes, nil
	}
	return t.store.Block(ctx, cid)
}

// Size implements edgeapi.Blobs. Edges know the size of the clip.
func (t *trialContent) Size(ctx context.Context, cid string) (int64, error) {
	return t.store.Size(ctx, cid)
}

// Transcode implements realpath.Origin.
func (t *trialContent) Transcode(ctx context.Context) (model.Blob, error) {
	blob, bytes, err := t.pipeline.Rehearse(ctx, filepath.Join(t.Conf.Node.DataDir, "rehearsal"))
	if err == nil {
		t.clip.Store(&clipSegment{blob.CID, bytes})
	}
	return blob, err
}

// Samples picks a segment of the newest public video and of the newest gated one. It skips videos that this origin
// cannot read, which would fail any edge.
func (t *trialContent) Samples(ctx context.Context) (samples []realpath.Sample, err error) {
	page, err := t.catalog.List(ctx, catalog.ListQuery{State: model.Published, PageSize: sampledVideos})
	if err != nil {
		return nil, err
	}
	var unreadable []error
	for _, v := range page.Videos {
		if len(samples) == realpath.MaxSamples || len(unreadable) == maxUnreadable {
			break
		}
		if v.Show != nil { // it may have no segments
			continue
		}
		var gate struct{ Public bool }
		if json.Unmarshal(v.Gate, &gate) != nil || len(samples) > 0 && samples[0].Public == gate.Public {
			continue
		}
		if s, err := t.sample(ctx, v.ID, gate.Public); err == nil {
			samples = append(samples, s)
		} else {
			unreadable = append(unreadable,
				fault.New("node/origin.Samples", fault.KindOf(err), "it cannot read video %s: %s", v.ID, fault.Detail(err)))
		}
	}
	if len(samples) == 0 {
		return nil, cmp.Or(unreadable...)
	}
	return samples, nil
}

// sample reads any segment of a video's smallest rendition.
func (t *trialContent) sample(ctx context.Context, id model.VideoID, public bool) (realpath.Sample, error) {
	v, err := t.catalog.Facts(ctx, id)
	if err != nil {
		return realpath.Sample{}, err
	}
	var r model.RenditionContent
	if all := v.Manifest.Renditions; len(all) > 0 {
		r = slices.MinFunc(all, func(a, b model.RenditionContent) int { return a.Bandwidth - b.Bandwidth })
	}
	if len(r.Segments) == 0 {
		return realpath.Sample{}, fault.New("node/origin.sample", fault.Corrupt, "it has no segments")
	}
	s := realpath.Sample{Video: id, Rendition: r.Name, Segment: rand.N(len(r.Segments)), Public: public}
	for _, block := range r.Segments[s.Segment].Blocks() {
		if _, err := t.store.Block(ctx, block.CID); err != nil {
			return s, err
		}
	}
	if public {
		_, err = t.keys.Key(ctx, id, r.Segments[s.Segment].Window)
	}
	return s, err
}
