package archive_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

const hang = 20 * time.Second

// noEvents fails the test if an archive causes the events of a video.
type noEvents struct{ t *testing.T }

func (n noEvents) Created(context.Context, upload.Info) (model.VideoID, error) {
	n.t.Error("an archive was treated as a video")
	return "x", nil
}
func (noEvents) Progress(upload.Info)                         {}
func (noEvents) Completed(context.Context, upload.Info) error { return nil }
func (noEvents) Terminated(upload.Info)                       {}

// inboxOrigin is an origin that accepts uploaded archives.
type inboxOrigin struct {
	*origin
	uploads *upload.Server
	inbox   *archive.Inbox
	took    int
	stop    func()
}

func newInbox(t *testing.T, h *origin, dir string) *inboxOrigin {
	t.Helper()
	d := &inboxOrigin{origin: h}
	var err error
	d.uploads, err = upload.New(upload.Config{Dir: dir, LockWait: 50 * time.Millisecond}, noEvents{t}, upload.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	d.inbox, err = archive.NewInbox(h.Archiver, d.uploads, func() { d.took++ }, zap.NewNop())
	must(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	run := d.inbox.Run
	wg.Go(func() { _ = run(ctx) })
	d.stop = sync.OnceFunc(func() { cancel(); wg.Wait() })
	t.Cleanup(d.stop)
	return d
}

// send uploads an archive in one request.
func (d *inboxOrigin) send(t *testing.T, car []byte) (id string) {
	t.Helper()
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/v1/uploads", bytes.NewReader(car))
	for k, v := range map[string]string{"Tus-Resumable": "1.0.0", "Upload-Length": fmt.Sprint(len(car)), "Content-Type": "application/offset+octet-stream",
		"Upload-Metadata": "filetype " + base64.StdEncoding.EncodeToString([]byte(upload.ArchiveType))} {
		r.Header.Set(k, v)
	}
	w := httptest.NewRecorder()
	d.uploads.ServeHTTP(w, r)
	if w.Code != http.StatusCreated || w.Header().Get("Upload-Offset") != fmt.Sprint(len(car)) {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	return strings.TrimPrefix(w.Header().Get("Location"), "/v1/uploads/")
}

// run imports an upload and waits for the end.
func (d *inboxOrigin) run(t *testing.T, id string, asNew bool) (archive.Upload, error) {
	t.Helper()
	ended := make(chan error, 1)
	began, err := d.inbox.Start(t.Context(), id, "admin", asNew, func(_ model.VideoID, err error) { ended <- err })
	must(t, err)
	if !began {
		t.Fatal("the import did not start")
	}
	select {
	case err = <-ended:
	case <-time.After(hang):
		t.Fatal("the import does not end")
	}
	a, gerr := d.inbox.Get(id, "admin")
	must(t, gerr)
	return a, err
}

func TestUploadedArchiveIsImported(t *testing.T) {
	from := newOrigin(t, 1)
	from.pack(t)
	car := from.export(t, true, "")
	d := newInbox(t, newOrigin(t, 1), t.TempDir())
	id := d.send(t, car)
	a, err := d.run(t, id, false)
	must(t, err)
	if a.State != archive.Finished || a.Result == nil || a.Result.Video.ID != film || a.Result.Video.Manifest != nil || !a.Result.Keys || a.Checked != int64(len(car)) || a.New {
		t.Errorf("%+v", a)
	}
	v, err := d.cat.Get(t.Context(), film)
	must(t, err)
	d.whole(t, v, true)
	if d.took != 1 {
		t.Errorf("took was called %d times", d.took)
	}
	if u, err := d.uploads.Lookup(id); err != nil || u.Path != "" {
		t.Errorf("the upload was not deleted: %+v, %v", u, err)
	}
	// Importing the same archive again changes nothing.
	before := d.state(t)
	if a, err = d.run(t, d.send(t, car), false); err != nil || a.Result.Known == 0 || len(a.Result.Notes) != 1 {
		t.Errorf("%+v, %v", a, err)
	}
	if after := d.state(t); before != after {
		t.Error("the origin changed")
	}
}

func TestRepeatedImportUnderANewIDCreatesOneVideo(t *testing.T) {
	from := newOrigin(t, 1)
	from.pack(t)
	car := from.export(t, true, "")
	h, dir := newOrigin(t, 1), t.TempDir()
	d := newInbox(t, h, dir)
	id := d.send(t, car)
	// A process that dies after creating the video and before storing the outcome leaves the video and the
	// upload behind.
	forgetful, err := archive.NewInbox(h.Archiver, unsettled{d.uploads}, func() {}, zap.NewNop())
	must(t, err)
	lost := &inboxOrigin{origin: h, uploads: d.uploads, inbox: forgetful}
	a, err := lost.run(t, id, true)
	if err != nil || a.State != archive.Finished {
		t.Fatalf("%+v, %v", a, err)
	}
	d = newInbox(t, h, dir)
	if a, err := d.inbox.Get(id, "admin"); err != nil || a.State != archive.Uploaded {
		t.Fatalf("%+v, %v", a, err)
	}
	again, err := d.run(t, id, true)
	if err != nil || again.Result.Video.ID != a.Result.Video.ID || a.Result.Video.ID == film {
		t.Fatalf("%+v, %v: the first import created %s", again, err, a.Result.Video.ID)
	}
}

// unsettled fails to store outcomes.
type unsettled struct{ *upload.Server }

func (unsettled) Settle(string, json.RawMessage) error {
	return fault.New("test", fault.Unavailable, "killed")
}

func TestRefusedUploadIsDeletedAndChangesNothing(t *testing.T) {
	from := newOrigin(t, 1)
	from.pack(t)
	car := from.export(t, true, "")
	d := newInbox(t, newOrigin(t, 1), t.TempDir())
	before := d.state(t)
	for name, bad := range map[string][]byte{"text": []byte("hello"), "cut": car[:len(car)/2], "flipped": flip(car, len(car)/2), "longer": append(bytes.Clone(car), 1, 2)} {
		id := d.send(t, bad)
		a, err := d.run(t, id, false)
		if fault.KindOf(err) != fault.Invalid || a.State != archive.Refused || a.Problem == nil || a.Problem.Detail == "" || a.Result != nil {
			t.Errorf("%s: %+v, %v", name, a, err)
		}
		if u, err := d.uploads.Lookup(id); err != nil || u.Path != "" {
			t.Errorf("%s: the upload was not deleted: %+v, %v", name, u, err)
		}
	}
	if after := d.state(t); before != after || d.took != 0 {
		t.Error("the origin changed")
	}
}

func flip(b []byte, at int) []byte {
	b = bytes.Clone(b)
	b[at] ^= 1
	return b
}

func TestUploadedArchiveIsHiddenFromOtherCreators(t *testing.T) {
	d := newInbox(t, newOrigin(t, 1), t.TempDir())
	id := d.send(t, []byte("hello"))
	if _, err := d.inbox.Get(id, "mallory"); fault.KindOf(err) != fault.NotFound {
		t.Errorf("got %v", err)
	}
	if all, err := d.inbox.List("mallory"); err != nil || len(all) > 0 {
		t.Errorf("%+v, %v", all, err)
	}
	began, err := d.inbox.Start(t.Context(), id, "mallory", false, func(model.VideoID, error) { t.Error("the import started") })
	if began || fault.KindOf(err) != fault.NotFound {
		t.Errorf("began %v, %v", began, err)
	}
	if all, err := d.inbox.List("admin"); err != nil || len(all) != 1 || all[0].State != archive.Uploaded {
		t.Errorf("%+v, %v", all, err)
	}
}

func TestImportIsRefusedDuringShutdownAndPossibleAfterARestart(t *testing.T) {
	from := newOrigin(t, 1)
	from.pack(t)
	h, dir := newOrigin(t, 1), t.TempDir()
	d := newInbox(t, h, dir)
	id := d.send(t, from.export(t, true, ""))
	before := h.state(t)
	d.stop()
	if began, err := d.inbox.Start(t.Context(), id, "admin", false, func(model.VideoID, error) {}); began || fault.KindOf(err) != fault.Unavailable {
		t.Fatalf("began %v, %v", began, err)
	}
	if h.state(t) != before {
		t.Error("the origin changed")
	}
	d = newInbox(t, h, dir)
	if a, err := d.run(t, id, false); err != nil || a.State != archive.Finished {
		t.Errorf("%+v, %v", a, err)
	}
}

func TestUploadIsKeptIfTheArchiveIsNotAtFault(t *testing.T) {
	from, other := newOrigin(t, 1), newOrigin(t, 1)
	from.pack(t)
	other.pack(t) // another film that happens to have the same id
	d := newInbox(t, other, t.TempDir())
	id := d.send(t, from.export(t, true, ""))
	before := d.state(t)
	a, err := d.run(t, id, false)
	if fault.KindOf(err) != fault.Conflict || a.State != archive.Uploaded || a.Problem == nil {
		t.Fatalf("%+v, %v", a, err)
	}
	if d.state(t) != before {
		t.Error("the origin changed")
	}
	if a, err = d.run(t, id, true); err != nil || a.State != archive.Finished || !a.New || a.Problem != nil {
		t.Fatalf("%+v, %v", a, err)
	}
}

func TestRepeatedExportHasTheSameSealedKeys(t *testing.T) {
	h := newOrigin(t, 1)
	h.pack(t)
	if first, second := h.export(t, true, ""), h.export(t, true, ""); !bytes.Equal(first, second) {
		t.Error("two exports differ")
	}
	must(t, h.keys.Drop(t.Context(), film))
	if _, err := h.Export(t.Context(), film, true, ""); fault.KindOf(err) != fault.NotFound {
		t.Errorf("deleted keys were exported: %v", err)
	}
}
