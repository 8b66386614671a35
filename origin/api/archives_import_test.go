package api_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/archive"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// posterBytes makes an archive of several MB, more than fits into the buffers of a connection.
const posterBytes = 24 << 20

// slack is how many bytes may be in transit when a connection is cut. They are sent again.
const slack = 8 << 20

type blobs struct{ *origin }

func (b blobs) PutBlob(ctx context.Context, r io.Reader) (model.Blob, error) {
	return b.store.PutBlob(ctx, "film234", r)
}

func (b blobs) PutTree(ctx context.Context, files map[string]model.Blob) (string, error) {
	var entries []store.Entry
	for path, blob := range files {
		entries = append(entries, store.Entry{Path: path, Blob: blob})
	}
	return b.store.PutTree(ctx, "film234", entries)
}

// film creates a packaged video and downloads its archive, with keys, into a file.
func (w *origin) film() (car string, size int64) { return w.filmOf(posterBytes) }

func (w *origin) filmOf(posterBytes int) (car string, size int64) {
	t := w.t
	t.Helper()
	dir := filepath.Join("..", "media", "cmaf", "testdata")
	raw, err := os.ReadFile(filepath.Join(dir, "audio_init.mp4"))
	must(t, err)
	init, err := cmaf.ParseInit(raw)
	must(t, err)
	track := encode.Track{Rendition: model.Rendition{Name: "audio", Kind: model.AudioRendition, Language: "eng"}, Init: init,
		InitPath: filepath.Join(dir, "audio_init.mp4")}
	for n := range 2 {
		track.Segments = append(track.Segments, encode.Segment{Path: filepath.Join(dir, fmt.Sprintf("audio_%d.m4s", n)), Segment: cmaf.Segment{Duration: 94 * 1024}})
	}
	poster := make([]byte, posterBytes)
	_, _ = rand.Read(poster)
	m, err := pack.Packer{Blobs: blobs{w}, Keys: w.secrets}.Pack(t.Context(), pack.Job{Video: "film234", Plan: model.Plan{KeyWindow: 1},
		Tracks: []encode.Track{track}, Poster: poster})
	must(t, err)
	_, err = w.catalog.Create(t.Context(), model.Video{ID: "film234", Title: "Film", Creator: "admin", State: model.Packaged, Manifest: m})
	must(t, err)
	car = filepath.Join(t.TempDir(), "film.car")
	c := w.api(w.url)
	must(t, c.Download(t.Context(), "/v1/videos/film234/archive?keys=true", car, client.Watch{}))
	info, err := os.Stat(car)
	must(t, err)
	return car, info.Size()
}

// received is the number of upload bytes that the origin has written.
func (w *origin) received() int64 {
	w.t.Helper()
	all, err := w.reg.Gather()
	must(w.t, err)
	for _, f := range all {
		if f.GetName() == "streamgate_upload_received_bytes_total" {
			return int64(f.GetMetric()[0].GetCounter().GetValue())
		}
	}
	w.t.Fatal("no metric")
	return 0
}

func (w *origin) arrivals() (out []archive.Upload) {
	w.t.Helper()
	var page struct{ Archives []archive.Upload }
	w.want(200, &page, "GET", "/v1/archives", "")
	return page.Archives
}

func TestImportResumesAfterCutConnections(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	from, to := open(t, cluster{}), open(t, cluster{})
	car, size := from.film()
	line, c := to.line()
	cuts := 0
	var again func()
	again = func() {
		if cuts++; cuts < 3 {
			line.CutUp(size/4, again)
		}
	}
	line.CutUp(size/4, again)
	waits := 0
	got, err := c.Import(t.Context(), car, false, client.Watch{Waiting: func(error, time.Duration) { waits++ }})
	must(t, err)
	if got.Video["id"] != "film234" || !got.Keys || got.Known != 0 {
		t.Errorf("%+v", got)
	}
	// The origin received each byte once.
	if n := to.received(); n != size || cuts != 3 {
		t.Errorf("%d bytes received of a file of %d, with %d cuts", n, size, cuts)
	}
	if n := line.Up(); n > size+3*slack {
		t.Errorf("%d bytes sent of a file of %d", n, size)
	}
	if a := to.arrivals(); len(a) > 0 {
		t.Errorf("left: %+v", a)
	}
	page, err := to.catalog.Lines(t.Context(), catalog.LineQuery{Action: "video.import"})
	must(t, err)
	if len(page.Lines) != 1 || page.Lines[0].Video != "film234" || page.Lines[0].Actor != "admin" || page.Lines[0].Outcome != "done" {
		t.Errorf("%+v", page.Lines)
	}
}

func TestImportResumesWhenRunAgain(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	from, to := open(t, cluster{}), open(t, cluster{})
	car, size := from.film()
	line, c := to.line()
	line.CutUp(size/2, func() { line.Shut(true) })
	_, err := c.Import(t.Context(), car, false, client.Watch{GiveUp: time.Second})
	if fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), "run the same command again") {
		t.Fatalf("got %v", err)
	}
	first := to.arrivals()
	line.Shut(false)
	if len(first) == 1 { // HEAD waits until pending bytes are written
		to.want(200, nil, "HEAD", "/v1/uploads/"+first[0].Upload, "", "Tus-Resumable", "1.0.0")
		first = to.arrivals()
	}
	if len(first) != 1 || first[0].State != archive.Uploading || first[0].Offset == 0 || first[0].Filename != "film.car" {
		t.Fatalf("%+v", first)
	}
	sent := line.Up()
	var notes []string
	_, err = c.Import(t.Context(), car, false, client.Watch{Note: func(s string) { notes = append(notes, s) }})
	must(t, err)
	if want := fmt.Sprintf("resuming at byte %d of %d", first[0].Offset, size); len(notes) != 1 || notes[0] != want {
		t.Errorf("notes %q, want %q", notes, want)
	}
	if n := to.received(); n != size {
		t.Errorf("%d bytes received of a file of %d", n, size)
	}
	if again := line.Up() - sent; again > size-first[0].Offset+1<<20 {
		t.Errorf("%d bytes sent by the second run, %d were missing", again, size-first[0].Offset)
	}
}

func TestNextRunReportsAFinishedImport(t *testing.T) {
	from, to := open(t, cluster{}), open(t, cluster{})
	car, size := from.film()
	ctx, cancel := context.WithCancel(t.Context())
	_, err := to.api(to.url).Import(ctx, car, true, client.Watch{Moved: func(done, total int64) {
		if done == total {
			cancel() // everything is sent
		}
	}})
	if err == nil || !strings.Contains(err.Error(), "stopped; ") || !strings.Contains(err.Error(), "run the same command again") {
		t.Fatalf("got %v", err)
	}
	a := to.arrivals()
	if len(a) != 1 {
		t.Fatalf("%+v", a)
	}
	// Send by hand what was lost when the client left, and start the import without waiting for its result.
	raw, err := os.ReadFile(car)
	must(t, err)
	up := "/v1/uploads/" + a[0].Upload
	at := to.want(200, nil, "HEAD", up, "", "Tus-Resumable", "1.0.0").Header.Get("Upload-Offset") // HEAD waits until pending bytes are written
	offset, err := strconv.Atoi(at)
	must(t, err)
	if offset < len(raw) {
		to.want(204, nil, "PATCH", up, string(raw[offset:]), "Tus-Resumable", "1.0.0", "Content-Type", "application/offset+octet-stream", "Upload-Offset", at)
	}
	to.want(202, nil, "POST", "/v1/archives/"+a[0].Upload+":import?new=true", "")
	to.until(a[0].Upload, archive.Finished)
	line, c := to.line()
	got, err := c.Import(t.Context(), car, true, client.Watch{})
	must(t, err)
	if id, _ := got.Video["id"].(string); id == "" || id == "film234" {
		t.Errorf("%+v", got)
	}
	if n := line.Up(); n > 1<<20 {
		t.Errorf("%d bytes of %d sent again", n, size)
	}
	if a := to.arrivals(); len(a) > 0 {
		t.Errorf("left: %+v", a)
	}
	page, err := to.catalog.List(t.Context(), catalog.ListQuery{})
	must(t, err)
	if len(page.Videos) != 1 {
		t.Errorf("%d videos", len(page.Videos))
	}
}

// until waits until an archive has this state.
func (w *origin) until(id string, want archive.State) archive.Upload {
	w.t.Helper()
	var a archive.Upload
	w.await("archive state "+string(want), func() bool {
		var err error
		a, err = w.inbox.Get(id, "admin")
		must(w.t, err)
		return a.State == want
	})
	return a
}

func TestDamagedArchiveIsRefusedAndChangesNothing(t *testing.T) {
	from, to := open(t, cluster{}), open(t, cluster{})
	car, size := from.film()
	raw, err := os.ReadFile(car)
	must(t, err)
	raw[size/2] ^= 1
	bad := filepath.Join(t.TempDir(), "bad.car")
	must(t, os.WriteFile(bad, raw, 0o600))
	c := to.api(to.url)
	_, err = c.Import(t.Context(), bad, false, client.Watch{})
	if fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), "refused, and nothing was changed") || !strings.Contains(err.Error(), "block ") {
		t.Fatalf("got %v", err)
	}
	if a := to.arrivals(); len(a) > 0 {
		t.Errorf("left: %+v", a)
	}
	owners, err := to.store.Owners(t.Context())
	if err != nil || len(owners) > 0 {
		t.Errorf("blocks are owned by %v, %v", owners, err)
	}
	text := filepath.Join(t.TempDir(), "film.mp4")
	must(t, os.WriteFile(text, bytes.Repeat([]byte("no CAR "), 1000), 0o600))
	line, behind := to.line()
	if _, err := behind.Import(t.Context(), text, false, client.Watch{}); fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), "is not an archive") {
		t.Errorf("got %v", err)
	}
	if n := line.Up(); n != 0 {
		t.Errorf("%d bytes sent of a file that is not an archive", n)
	}
	// The intact archive is imported after the refusals.
	_, err = c.Import(t.Context(), car, false, client.Watch{})
	must(t, err)
}

func TestArchiveWithATakenIDIsUploadedOnce(t *testing.T) {
	from, to := open(t, cluster{}), open(t, cluster{})
	car, size := from.film()
	_, err := to.catalog.Create(t.Context(), model.Video{ID: "film234", Title: "another", State: model.Uploading})
	must(t, err)
	c := to.api(to.url)
	_, err = c.Import(t.Context(), car, false, client.Watch{})
	if fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "new id") || !strings.Contains(err.Error(), "nothing is sent again") {
		t.Fatalf("got %v", err)
	}
	got, err := c.Import(t.Context(), car, true, client.Watch{})
	must(t, err)
	if n := to.received(); n != size || got.Video["id"] == "film234" {
		t.Errorf("%d bytes received of %d, %+v", n, size, got)
	}
}

func TestBadImportRequestsAreRefused(t *testing.T) {
	w := open(t, cluster{})
	up := w.want(201, nil, "POST", "/v1/uploads", "", "Tus-Resumable", "1.0.0", "Upload-Length", "9", "Upload-Metadata", "filetype YXBwbGljYXRpb24vdm5kLmlwbGQuY2Fy").Header.Get("Location")
	id := strings.TrimPrefix(up, "/v1/uploads/")
	for _, c := range []struct {
		name, method, path string
		status             int
		says               string
	}{
		{"incomplete upload", "POST", "/v1/archives/" + id + ":import", 409, "0 of 9 bytes"},
		{"unknown archive", "POST", "/v1/archives/none:import", 404, ""},
		{"unknown archive", "GET", "/v1/archives/none", 404, ""},
		{"flag that is not a boolean", "POST", "/v1/archives/" + id + ":import?new=maybe", 400, "true or false"},
		{"unknown action", "POST", "/v1/archives/" + id + ":publish", 404, ""},
		{"unknown parameter", "GET", "/v1/archives?all=true", 400, "unknown"},
	} {
		if a := w.do(c.method, c.path, ""); a.StatusCode != c.status || !strings.Contains(a.Problem(t).Detail, c.says) {
			t.Errorf("%s: %s %s", c.name, a.Status, a.Bytes)
		}
	}
	for range 6 { // more often than there are places: each refusal frees its place
		w.do("POST", "/v1/archives/"+id+":import", "")
	}
	w.want(204, nil, "PATCH", up, "not a CAR", "Tus-Resumable", "1.0.0", "Content-Type", "application/offset+octet-stream", "Upload-Offset", "0")
	w.want(202, nil, "POST", "/v1/archives/"+id+":import", "")
	if a := w.until(id, archive.Refused); a.Problem == nil || !strings.Contains(a.Problem.Detail, "not a CAR") || a.Result != nil {
		t.Errorf("%+v", a)
	}
	if a := w.do("POST", "/v1/archives/"+id+":import", ""); a.StatusCode != 409 {
		t.Errorf("second import of a refused archive: %s", a.Status)
	}
	w.want(204, nil, "DELETE", up, "", "Tus-Resumable", "1.0.0")
	if a := w.arrivals(); len(a) > 0 {
		t.Errorf("left: %+v", a)
	}
}
