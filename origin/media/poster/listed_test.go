package poster_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestListHasOnlyListedVideosWithPublicPosters(t *testing.T) {
	h := open(t)
	list := func() []model.ListedVideo {
		t.Helper()
		all, err := h.Listed(t.Context())
		must(t, err)
		return all
	}
	set := func(do func(*model.Video)) {
		t.Helper()
		_, err := h.change(t.Context(), "v1", do)
		must(t, err)
	}
	if all := list(); len(all) != 0 {
		t.Fatalf("a video that its creator did not list: %+v", all)
	}
	set(func(v *model.Video) { v.Listed = true })
	_, blurred := h.shown()
	if all := list(); len(all) != 1 || all[0].Title != "A film" || all[0].Poster == nil || all[0].Poster.CID != blurred || all[0].CreatedAt.IsZero() {
		t.Errorf("%+v, want the blurred poster %s", all, blurred)
	}
	h.gate(public)
	if all := list(); len(all) != 1 || all[0].Poster.CID != h.frame.CID || string(all[0].Gate) != public {
		t.Errorf("after the gate was opened: %+v", all)
	}
	set(func(v *model.Video) { v.State = model.Packaged })
	if all := list(); len(all) != 0 {
		t.Errorf("unpublished: %+v", all)
	}
}
