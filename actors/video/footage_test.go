package video

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// withFramePoster returns a film of a minute whose poster is its frame at 10 s.
func withFramePoster(t *testing.T) *State {
	s := newState(noon)
	s.v = model.Video{ID: "v", CreatedAt: noon.Add(-time.Hour), Replacement: "next", Manifest: &model.Manifest{Root: "whole", Duration: time.Minute}}
	s.mustChange(t, setPoster{&model.Blob{CID: "poster"}, &model.Frame{File: 1, Seconds: 10}})
	return s
}

func nextFile(seconds float64, part *model.Excerpt, isRecording bool) takeFile {
	m := &model.Manifest{Root: "next", Cut: 2, Duration: time.Duration(seconds * float64(time.Second))}
	return takeFile{Video: model.Video{ID: "next", Manifest: m, Supply: model.Supply{Excerpt: part}, Replaces: &model.Replaces{Recording: isRecording}}}
}

func trimTo(from, to float64) takeFile {
	return nextFile(to-from, &model.Excerpt{Video: "v", File: 1, From: from, To: to}, false)
}

func TestAPosterGoesWithItsFrame(t *testing.T) {
	for name, c := range map[string]struct {
		change     takeFile
		at         float64 // negative if the poster is gone
		keepsStart bool
	}{
		"the start is cut off":      {trimTo(11, 60), -1, false},
		"the end is cut off":        {trimTo(0, 10), -1, true},
		"the frame stays":           {trimTo(4, 20), 6, false},
		"another file":              {nextFile(60, nil, false), -1, false},
		"the recording of the show": {nextFile(60, nil, true), 10, true},
	} {
		s := withFramePoster(t)
		before := s.v
		s.mustChange(t, c.change)

		isGone := c.at < 0
		if (s.v.Poster == nil) != isGone || slices.Contains(forgotten(before, s.v), "poster") != isGone {
			t.Errorf("%s: poster %v, deleted %v", name, s.v.Poster, forgotten(before, s.v))
		}
		if !isGone && *s.v.PosterFrame != (model.Frame{File: 2, Seconds: c.at}) {
			t.Errorf("%s: %+v", name, s.v.PosterFrame)
		}
		if since := s.v.Replaced.SameStartSince; since.Equal(s.v.CreatedAt) != c.keepsStart {
			t.Errorf("%s: the same start since %v", name, since)
		}
	}
}

func TestAnUploadedPosterOutlastsTheFile(t *testing.T) {
	s := withFramePoster(t)
	s.mustChange(t, setPoster{Poster: &model.Blob{CID: "picture"}})
	s.mustChange(t, nextFile(5, nil, false))
	if s.v.Poster == nil {
		t.Error("the poster is gone")
	}

	if _, err := s.changed(noon, setPoster{&model.Blob{CID: "late"}, &model.Frame{File: 1}}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a frame of the old file: %v", err)
	}
}

func TestAnUndoKeepsAPosterOnlyIfTheRestoredFileHasItsFrame(t *testing.T) {
	for name, c := range map[string]struct {
		change takeFile
		want   string
	}{
		"a trim":        {trimTo(4, 20), `{"file":3,"at_seconds":6}`},
		"a replacement": {nextFile(60, nil, false), "null"},
	} {
		s := withFramePoster(t)
		whole := s.v.Manifest
		s.mustChange(t, c.change)
		s.mustChange(t, setPoster{&model.Blob{CID: "later"}, &model.Frame{File: 2, Seconds: 2}})

		s.mustChange(t, takeEarlierFile{From: model.StoredFile{Manifest: whole}, Manifest: &model.Manifest{Cut: 3, Duration: time.Minute}})
		if got, _ := json.Marshal(s.v.PosterFrame); string(got) != c.want || (s.v.Poster == nil) != (c.want == "null") {
			t.Errorf("%s: poster %v at %s", name, s.v.Poster, got)
		}
	}
}
