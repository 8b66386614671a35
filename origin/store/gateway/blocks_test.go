package gateway_test

import (
	"context"
	"errors"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/store/gateway"
)

// origin has one block, "cid", that belongs to some videos.
type origin struct {
	published map[model.VideoID]error // nil for a published video
	withheld  map[model.VideoID]bool
}

func (o origin) Holders(_ context.Context, cid string) (out []model.VideoID, err error) {
	for id := range o.published {
		if cid == "cid" {
			out = append(out, id)
		}
	}
	return out, nil
}
func (o origin) Block(context.Context, string) ([]byte, error)       { return []byte("bytes"), nil }
func (o origin) Published(_ context.Context, id model.VideoID) error { return o.published[id] }
func (o origin) Withheld(_ context.Context, id model.VideoID, _ string) (bool, error) {
	return o.withheld[id], nil
}

func TestOnlyBlocksOfPublishedVideosAreServed(t *testing.T) {
	draft, broken := fault.New("catalog", fault.NotFound, "not published"), errors.New("the disk fails")
	for name, c := range map[string]struct {
		origin
		cid    string
		public bool
		kind   fault.Kind // of the error of Block
	}{
		"a published video":                   {origin{published: map[model.VideoID]error{"a": nil}}, "cid", true, 0},
		"a draft":                             {origin{published: map[model.VideoID]error{"a": draft}}, "cid", false, fault.NotFound},
		"a draft and a published video":       {origin{published: map[model.VideoID]error{"a": draft, "b": nil}}, "cid", true, 0},
		"the frame of a gated video":          {origin{published: map[model.VideoID]error{"a": nil}, withheld: map[model.VideoID]bool{"a": true}}, "cid", false, fault.NotFound},
		"a frame that a public video has too": {origin{published: map[model.VideoID]error{"a": nil, "b": nil}, withheld: map[model.VideoID]bool{"a": true}}, "cid", true, 0},
		"no video":                            {origin{published: map[model.VideoID]error{"a": nil}}, "other", false, fault.NotFound},
		"a catalog that cannot be read":       {origin{published: map[model.VideoID]error{"a": broken}}, "cid", false, fault.KindOf(broken)},
	} {
		blocks := gateway.Blocks{Store: c.origin, Catalog: c.origin, Posters: c.origin}
		if has, _ := blocks.Has(t.Context(), c.cid); has != c.public {
			t.Errorf("%s: has %v, want %v", name, has, c.public)
		}
		b, err := blocks.Block(t.Context(), c.cid)
		if (err == nil) != c.public || c.public != (string(b) == "bytes") || err != nil && fault.KindOf(err) != c.kind {
			t.Errorf("%s: %q, %v", name, b, err)
		}
	}
}
