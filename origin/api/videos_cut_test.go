package api_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// cuttable returns the path of a video of ten seconds, whose manifest a test may change. Its segments are not stored.
func (w *origin) cuttable(change func(*model.Manifest)) string {
	w.t.Helper()
	file, err := os.Open("../media/cmaf/testdata/video_init.mp4")
	must(w.t, err)
	defer file.Close()
	init, err := w.store.PutBlob(w.t.Context(), "cut", file)
	must(w.t, err)
	m := &model.Manifest{Duration: 10 * time.Second, Renditions: []model.RenditionContent{{
		Rendition: model.Rendition{Name: "240p", Kind: model.VideoRendition}, FrameRate: 30000.0 / 1001, Init: init,
		Segments: slices.Repeat([]model.Segment{{Blob: model.Blob{Size: 1000}, Duration: 2 * time.Second}}, 5),
	}}}
	change(m)
	v, err := w.videos.Create(w.t.Context(), model.Video{Title: strings.Repeat("長", 200), Creator: "admin", Manifest: m})
	must(w.t, err)
	return "/v1/videos/" + string(v.ID)
}

func TestAClipHasTheTimesOfFramesAndATitleWithinTheLimit(t *testing.T) {
	w := open(t, cluster{})
	var clip model.Video
	w.want(201, &clip, "POST", w.cuttable(func(*model.Manifest) {})+":clip", `{"from_seconds":1.033,"to_seconds":10.01}`)
	from, to := clip.Excerpt.Range()
	if from.Round(time.Microsecond) != 1034367*time.Microsecond || to.Round(time.Microsecond) != 10010*time.Millisecond {
		t.Errorf("from %v to %v, want frame 31 to the end", from, to)
	}
	if !strings.HasSuffix(clip.Title, "長… (clip)") {
		t.Errorf("title %q", clip.Title)
	}
}

func TestACopyJoinsItsSeriesStaysTracedAndIsReportedUntilItHasItsFile(t *testing.T) {
	w := open(t, cluster{})
	var series model.Series
	var made model.Video
	w.want(201, &series, "POST", "/v1/series", `{"title":"Second"}`)
	lesson := w.cuttable(func(m *model.Manifest) { m.Traced = true })

	w.want(404, nil, "POST", lesson+":clip", `{"series":"none"}`)
	w.want(201, &made, "POST", lesson+":clip", `{"series":"`+string(series.ID)+`"}`)
	if made.Series != series.ID || !made.Trace || made.Publish || strings.Contains(made.Title, "(clip)") {
		t.Errorf("%+v", made)
	}
	w.wantProblem(200, `"unfinished_copies":1`, "POST", "/v1/videos:countLoss", `{"action":"delete","videos":["`+string(made.Excerpt.Video)+`"]}`)
}

func TestAManifestFromAForeignArchiveIsRefusedAndNotFollowed(t *testing.T) {
	w := open(t, cluster{})
	for name, change := range map[string]func(*model.Manifest){
		"no renditions":            func(m *model.Manifest) { m.Renditions = nil },
		"no picture":               func(m *model.Manifest) { m.Renditions[0].Kind = model.AudioRendition },
		"no frame rate":            func(m *model.Manifest) { m.Renditions[0].FrameRate = 0 },
		"an absurd frame rate":     func(m *model.Manifest) { m.Renditions[0].FrameRate = 1e18 },
		"no segments":              func(m *model.Manifest) { m.Renditions[0].Segments = nil },
		"segments without lengths": func(m *model.Manifest) { m.Renditions[0].Segments = make([]model.Segment, 5) },
	} {
		at := w.cuttable(change)
		if a := w.do("GET", at+"/file", ""); a.StatusCode != 422 {
			t.Errorf("the download of a video with %s: %s", name, a.Status)
		}
		if a := w.do("POST", at+":trim", `{"from_seconds":5}`); a.StatusCode != 422 {
			t.Errorf("a trim of a video with %s: %s", name, a.Status)
		}
	}
}
