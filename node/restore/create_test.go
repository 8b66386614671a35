package restore

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

func TestContentOfAStoppedNodeIsWhereItsConfigurationSays(t *testing.T) {
	c := conf.Default()
	c.Node.DataDir, c.Origin.Content.URL = t.TempDir(), t.TempDir()
	d, err := openData(t.Context(), c, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	defer d.close()
	content, _, err := d.content(t.Context(), store.Bucket{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := content.PutBlob(t.Context(), "film", strings.NewReader(strings.Repeat("film", 10_000))); err != nil {
		t.Fatal(err)
	}
	place, err := objects.Open(objects.Config{URL: c.Origin.Content.URL})
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, err := range place.List(t.Context(), "blocks/", "") {
		if err != nil {
			t.Fatal(err)
		}
		found++
	}
	if found != 1 {
		t.Errorf("%d blocks, want 1", found)
	}
}

// accepts accepts all uploads.
type accepts struct{ upload.Events }

func (accepts) Created(context.Context, upload.Info) (model.VideoID, error) { return "v1", nil }
func (accepts) Progress(upload.Info)                                        {}
func (accepts) Completed(context.Context, upload.Info) error                { return nil }

// The other origin is gone, and its uploads are only in the bucket.
func TestBackupOfStoppedOriginHasUploadsOfAnotherOne(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.DatabaseFile, c.Origin.Content.URL = file(t, pgtest.Start(t).URL), t.TempDir()
	place, err := objects.Open(objects.Config{URL: c.Origin.Content.URL})
	if err != nil {
		t.Fatal(err)
	}
	other, err := upload.New(upload.Config{Dir: t.TempDir(), Copies: place}, accepts{}, upload.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(other)
	defer server.Close()
	send := func(method, path, body string, headers ...string) *http.Response {
		req, err := http.NewRequestWithContext(t.Context(), method, server.URL+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Tus-Resumable", "1.0.0")
		for i := 0; i < len(headers); i += 2 {
			req.Header.Set(headers[i], headers[i+1])
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		return resp
	}
	made, err := send("POST", "/v1/uploads", "", "Upload-Length", "6").Location()
	if err != nil {
		t.Fatal(err)
	}
	if got := send("PATCH", made.Path, "a film", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream").StatusCode; got != http.StatusNoContent {
		t.Fatal(got)
	}
	v := Verbs{Version: "v1"}
	if _, err := v.stopped(t.Context(), c, quiet); err != nil {
		t.Fatal(err)
	}
	to := t.TempDir()
	if _, err := v.Restore(t.Context(), c.Backup, cli.RestoreOptions{DataDir: to}, quiet); err == nil {
		t.Fatal("an origin without certificates was restored")
	}
	found, err := filepath.Glob(filepath.Join(to, "data", "uploads", "*", "*"))
	if err != nil || len(found) != 1 {
		t.Fatalf("uploads after the restore: %q, %v", found, err)
	}
	if got, err := os.ReadFile(found[0]); string(got) != "a film" {
		t.Errorf("the upload has %q, %v", got, err)
	}
}
