package pack_test

import (
	"math"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// However often a video grows, its files are those of a video that is packed at once.
func (f flashing) grownVideoIsTheSame(t *testing.T) {
	h, path := f.origin, f.path
	plan, err := ladder.Plan(f.plan.Source, ladder.Config{Segment: 1, KeyWindow: 1, ChunkWindows: 2})
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "work")
	tracks := encoded(t, h, path, dir, "ultrafast", 1, plan)
	want := packed(t, h, path, plan, tracks)
	poster, err := pack.Poster(t.Context(), h.box, path, plan.Source)
	if err != nil {
		t.Fatal(err)
	}

	p := pack.Packer{Blobs: h, Keys: h.keys}
	j := pack.Job{Video: video, Plan: plan, Poster: poster}
	part := func(from, to int) {
		t.Helper()
		if j.Tracks, err = encode.OpenPart(plan, dir, from, to); err != nil {
			t.Fatal(err)
		}
	}
	master := ""
	for _, to := range []int{1, 3, 4} {
		from := 0
		if j.Begun != nil {
			from = len(j.Begun.Renditions[0].Segments)
		}
		part(from, to)
		m, err := p.Grow(t.Context(), j)
		if err != nil {
			t.Fatal(err)
		}
		for _, rc := range m.Renditions {
			if len(rc.Segments) != to {
				t.Errorf("%s has %d segments, want %d", rc.Name, len(rc.Segments), to)
			}
		}
		if m.KeyWindows != to || m.Whole != 6*time.Second || !m.IsBeginning() || master != "" && m.Master.CID != master {
			t.Errorf("%+v", m)
		}
		j.Begun, master = m, m.Master.CID
	}
	part(4, math.MaxInt)
	got, err := p.Pack(t.Context(), j)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}

	j.Begun.Renditions[0].Init.CID = "other"
	if _, err := p.Pack(t.Context(), j); fault.KindOf(err) != fault.NotFound {
		t.Errorf("with another init segment: %v", err)
	}
	if _, err := encode.OpenPart(plan, t.TempDir(), 0, 2); fault.KindOf(err) != fault.NotFound {
		t.Errorf("without chunks: %v", err)
	}
}

func TestGrowingPlaylistStartsAtTheBeginningAndHasNoEnd(t *testing.T) {
	rc := model.RenditionContent{Segments: []model.Segment{{Duration: 2 * time.Second}, {Duration: 2 * time.Second}, {Duration: 2 * time.Second, Window: 1}}}
	whole, growing := hls.Playlist(rc, 2, false), hls.Playlist(rc, 2, true)
	if strings.Contains(growing, "ENDLIST") || !strings.Contains(growing, "#EXT-X-PLAYLIST-TYPE:EVENT\n#EXT-X-START:TIME-OFFSET=0\n") {
		t.Error(growing)
	}
	// Players must find the same segments in both (RFC 8216bis, 6.2.1).
	segments := func(s string) string { _, s, _ = strings.Cut(s, "#EXT-X-INDEPENDENT"); return s }
	if segments(whole) != segments(growing)+"#EXT-X-ENDLIST\n" {
		t.Errorf("%s\n%s", whole, growing)
	}
}
