package upload_test

import (
	"context"
	"crypto/sha1"
	"encoding/base64"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

func copiesIn(t *testing.T, folder string) objects.Store {
	t.Helper()
	b, err := objects.Open(objects.Config{URL: folder})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// patch sends bytes at an offset and returns the status.
func (s *site) patch(path string, at int, body string, headers ...string) int {
	s.t.Helper()
	return s.do(http.MethodPatch, path, body, append([]string{"Upload-Offset", strconv.Itoa(at)}, headers...)...).StatusCode
}

// unreachableStore is a place for copies whose server does not answer.
type unreachableStore struct{ objects.Store }

var errDown = fault.New("test", fault.Unavailable, "the server does not answer")

func (unreachableStore) Put(context.Context, string, io.ReaderAt, int64, []byte) error {
	return errDown
}
func (unreachableStore) Get(context.Context, string, int64, int64) (io.ReadCloser, error) {
	return nil, errDown
}

func TestUploadsWaitForTheirCopies(t *testing.T) {
	place := &struct{ objects.Store }{copiesIn(t, t.TempDir())}
	s := start(t, upload.Config{Copies: place}, &events{})
	path := s.create(10)
	working := place.Store
	place.Store = unreachableStore{working}
	if got := s.patch(path, 0, "01234"); got != http.StatusServiceUnavailable {
		t.Errorf("bytes without a copy get %d", got)
	}
	if got := s.do(http.MethodPost, "/v1/uploads", "", "Upload-Length", "10").StatusCode; got != http.StatusServiceUnavailable {
		t.Errorf("a new upload without a copy gets %d", got)
	}
	if _, err := upload.New(upload.Config{Dir: t.TempDir(), Copies: place}, &events{}, upload.NewMetrics(prometheus.NewRegistry())); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the next origin starts without the upload: %v", err)
	}
	place.Store = working
	if got := s.offset(path); got != "0" {
		t.Errorf("%s bytes were acknowledged", got)
	}
	if got := s.patch(path, 0, "0123456789"); got != http.StatusNoContent {
		t.Errorf("when the server is back: %d", got)
	}
}

// undeletableStore is a place for copies that cannot delete any.
type undeletableStore struct{ objects.Store }

func (undeletableStore) Delete(context.Context, ...string) error { return errDown }

// The server does not know how long the body is, and commits a part of it before it is too long.
func TestBodyThatIsTooLongLeavesNoHoleIfTheBucketFails(t *testing.T) {
	place := &struct{ objects.Store }{copiesIn(t, t.TempDir())}
	s := start(t, upload.Config{Copies: place}, &events{})
	const size = 65 << 20 // more than is written between two commits
	film := strings.Repeat("0123456789abcdef", size/16)
	path := s.create(size)
	if got := s.patch(path, 0, film[:1000]); got != http.StatusNoContent {
		t.Fatal(got)
	}
	working := place.Store
	place.Store = undeletableStore{working}
	long, err := http.NewRequestWithContext(t.Context(), http.MethodPatch, s.url+path, struct{ io.Reader }{strings.NewReader(film)}) // 1,000 bytes too many
	if err != nil {
		t.Fatal(err)
	}
	long.Header = http.Header{"Tus-Resumable": {"1.0.0"}, "Content-Type": {"application/offset+octet-stream"}, "Upload-Offset": {"1000"}}
	resp, err := http.DefaultClient.Do(long)
	if err != nil {
		t.Fatal(err)
	}
	resp.Body.Close()
	if resp.StatusCode < http.StatusBadRequest {
		t.Errorf("a body that is too long gets %s", resp.Status)
	}
	if got := s.offset(path); got != "1000" {
		t.Errorf("%s bytes are there, want 1000", got)
	}
	if got := s.patch(path, 1000, film[1000:]); got != http.StatusServiceUnavailable {
		t.Errorf("while the bucket fails: %d", got)
	}
	place.Store = working
	if got := s.patch(path, 1000, film[1000:]); got != http.StatusNoContent {
		t.Fatalf("when the bucket is back: %d", got)
	}
	u, err := s.server.Await(t.Context(), path[strings.LastIndexByte(path, '/')+1:])
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(u.Path); err != nil || string(got) != film {
		t.Errorf("%d bytes that differ from the film, %v", len(got), err)
	}
}

// Each origin has a folder of its own. Only the copies are common to them.
func TestAnotherOriginGoesOnWithUploads(t *testing.T) {
	shared := copiesIn(t, t.TempDir())
	film := strings.Repeat("0123456789", 30_000)
	first := start(t, upload.Config{Copies: shared}, &events{})
	half, whole, gone := first.create(len(film)), first.create(len(film)), first.create(len(film))
	if a, b := first.patch(half, 0, film[:100_000]), first.patch(half, 100_000, film[100_000:120_000]); a != 204 || b != 204 {
		t.Fatalf("%d %d", a, b)
	}
	wrong := sha1.Sum([]byte("other")) //nolint:gosec // tus uses it to find damage
	if got := first.patch(half, 120_000, film[120_000:130_000], "Upload-Checksum", "sha1 "+base64.StdEncoding.EncodeToString(wrong[:])); got != 460 {
		t.Errorf("a wrong checksum gets %d", got)
	}
	if got := first.patch(whole, 0, film); got != 204 {
		t.Fatal(got)
	}
	if got := first.do(http.MethodDelete, gone, "").StatusCode; got != 204 {
		t.Fatal(got)
	}

	ev := &events{created: func(upload.Info) (model.VideoID, error) { return "", nil }}
	second := start(t, upload.Config{Copies: shared}, ev)
	if got := second.offset(half); got != "120000" {
		t.Errorf("the next origin has %s bytes, want those that were acknowledged", got)
	}
	if got := second.do(http.MethodHead, gone, "").StatusCode; got != 404 {
		t.Errorf("a deleted upload gets %d", got)
	}
	if got := second.patch(half, 120_000, film[120_000:]); got != 204 {
		t.Fatal(got)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- second.server.Run(ctx) }()
	for _, path := range []string{half, whole} {
		id := path[strings.LastIndexByte(path, '/')+1:]
		u, err := second.server.Await(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(u.Path); err != nil || string(got) != film {
			t.Errorf("%s has %d bytes that differ from the film, %v", path, len(got), err)
		}
		if err := second.server.Remove(t.Context(), id); err != nil {
			t.Error(err)
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	for o, err := range shared.List(t.Context(), "", "") {
		t.Errorf("left: %s %v", o.Name, err)
	}
}
