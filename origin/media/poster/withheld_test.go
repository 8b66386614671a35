package poster_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/store"
)

func TestGatewayFollowsFileAndGateAtOnce(t *testing.T) {
	h := open(t)
	blob := func(text string) model.Blob {
		b, err := h.store.PutBlob(t.Context(), "v1", strings.NewReader(text))
		must(t, err)
		return b
	}
	file := func(name string, cut int) *model.Manifest {
		frame, segment := blob(name+" frame"), blob(name+" segment")
		if cut == 2 {
			var err error
			segment, err = h.store.PutBlob(t.Context(), "v1", bytes.NewReader(make([]byte, 1<<20+1))) // two leaves
			must(t, err)
		}
		root, err := h.store.PutTree(t.Context(), "v1", []store.Entry{{Path: "poster.jpg", Blob: frame}, {Path: "720p/0.m4s", Blob: segment}})
		must(t, err)
		return &model.Manifest{Root: root, Cut: cut, Poster: &frame, Renditions: []model.RenditionContent{{Segments: []model.Segment{{Blob: segment}}}}}
	}
	film, trailer := file("film", 1), file("trailer", 2)
	want := func(when string, m *model.Manifest, content, frame bool) {
		t.Helper()
		all, err := h.store.Tree(t.Context(), m.Root, func(string) bool { return false })
		if err != nil || len(all) < 4 {
			t.Fatalf("%v, %v", all, err)
		}
		for _, cid := range all {
			served := content
			if cid == m.Poster.CID {
				served = frame
			}
			if h.withheld(cid) == served {
				t.Errorf("%s: block %s of file %d is served: %t", when, cid, m.Cut, !served)
			}
		}
	}
	change := func(do func(*model.Video)) {
		_, err := h.change(t.Context(), "v1", do)
		must(t, err)
	}
	change(func(v *model.Video) { v.Manifest = film })
	want("gated", film, true, false)
	want("before the hand-over", trailer, false, false)
	change(func(v *model.Video) { v.Manifest, v.Previous = trailer, []model.OldCut{{Root: film.Root}} })
	want("replaced", film, false, false)
	want("replaced", trailer, true, false)
	h.gate(public)
	want("public", film, false, false)
	want("public", trailer, true, true)
	change(func(v *model.Video) { v.Previous = nil })
	want("dropped, but not deleted yet", film, false, false)
}
