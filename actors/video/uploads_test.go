package video_test

import (
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestDeleteEndsTheUploadsOfAVideoAndItsReplacementBeforeItReturns(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		h.rows["v"] = model.Video{ID: "v", State: model.Packaged, Manifest: &model.Manifest{}}
		s, stop := h.startVideos(t)
		defer stop()
		var want []model.VideoID
		for range 2 { // the second replacement gives up the first
			made, err := s.Replace(t.Context(), "v", nil)
			if err != nil {
				t.Fatal(err)
			}
			want = append(want, made.ID)
		}
		if err := s.Delete(t.Context(), "v"); err != nil {
			t.Fatal(err)
		}
		if want = append(want, "v"); !slices.Equal(h.ended, want) {
			t.Errorf("ended the uploads of %v, want %v", h.ended, want)
		}
	})
}
