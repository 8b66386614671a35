package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestExportResumesAfterCutConnections(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	car, size := w.film()
	want, err := os.ReadFile(car)
	must(t, err)
	line, c := w.line()
	path := "/v1/videos/film234/archive?keys=true"
	out := filepath.Join(t.TempDir(), "out.car")
	line.CutDown(size/2, func() { line.Shut(true) })
	err = c.Download(t.Context(), path, out, client.Watch{GiveUp: time.Second})
	if fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), "run the same command again") {
		t.Fatalf("got %v", err)
	}
	part, err := os.Stat(out + ".part")
	must(t, err)
	line.Shut(false)
	before := line.Down()
	line.CutDown(size/4, nil) // and cut the next download once, too
	must(t, c.Download(t.Context(), path, out, client.Watch{}))
	got, err := os.ReadFile(out)
	if err != nil || !bytes.Equal(got, want) {
		t.Fatalf("%d bytes, want %d; %v", len(got), len(want), err)
	}
	if n := line.Down() - before; part.Size() == 0 || n > size-part.Size()+slack {
		t.Errorf("%d bytes received by the second run, which had %d", n, part.Size())
	}
	left, err := os.ReadDir(filepath.Dir(out))
	if err != nil || len(left) != 1 {
		t.Errorf("left: %v, %v", left, err)
	}
}

func TestExportStartsOverIfTheVideoChanged(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	_, size := w.film()
	line, c := w.line()
	path := "/v1/videos/film234/archive"
	out := filepath.Join(t.TempDir(), "out.car")
	line.CutDown(size/2, func() { line.Shut(true) })
	if err := c.Download(t.Context(), path, out, client.Watch{GiveUp: time.Second}); err == nil {
		t.Fatal("the download was not cut")
	}
	line.Shut(false)
	another := "Another title"
	_, err := w.videos.Edit(t.Context(), "film234", model.VideoEdit{Title: &another})
	must(t, err)
	var notes []string
	must(t, c.Download(t.Context(), path, out, client.Watch{Note: func(s string) { notes = append(notes, s) }}))
	if len(notes) != 1 || !strings.Contains(notes[0], "starting over") {
		t.Errorf("notes %q", notes)
	}
	w2 := open(t, cluster{})
	got, err := w2.api(w2.url).Import(t.Context(), out, false, client.Watch{})
	must(t, err)
	if got.Video["title"] != "Another title" || got.Keys {
		t.Errorf("%+v", got)
	}
}

func TestRangesOfAnArchiveMatchTheWhole(t *testing.T) {
	w := open(t, cluster{})
	car, size := w.film()
	want, err := os.ReadFile(car)
	must(t, err)
	path := "/v1/videos/film234/archive?keys=true"
	tag := w.want(200, nil, "HEAD", path, "").Header.Get("ETag")
	for _, c := range [][2]int64{{0, 0}, {0, 99}, {58, 60}, {size/2 - 1, size / 2}, {size - 1, size - 1}, {1 << 20, 3<<20 + 7}} {
		a := w.want(http.StatusPartialContent, nil, "GET", path, "", "Range", fmt.Sprintf("bytes=%d-%d", c[0], c[1]), "If-Range", tag)
		if !bytes.Equal(a.Bytes, want[c[0]:c[1]+1]) {
			t.Errorf("bytes %d to %d differ", c[0], c[1])
		}
	}
	a := w.want(200, nil, "GET", path, "", "Range", "bytes=5-9", "If-Range", `"another"`)
	if !bytes.Equal(a.Bytes, want) {
		t.Error("If-Range with another archive's ETag got a part")
	}
	if a := w.do("GET", path, "", "Range", fmt.Sprintf("bytes=%d-", size)); a.StatusCode != http.StatusRequestedRangeNotSatisfiable {
		t.Errorf("after the end: %s", a.Status)
	}
}
