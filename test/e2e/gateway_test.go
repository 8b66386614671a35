package e2e

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/client/clienttest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// stranger sends a request without ticket or token.
func (d *site) stranger(t *testing.T, url string, header ...string) (int, []byte) {
	t.Helper()
	a := send(t, d.HTTP(), http.MethodGet, url, header...)
	return a.Status, a.Body
}

// named reports whether bytes match the SHA-256 of a CID. It uses none of our code.
func named(t *testing.T, cid string, b []byte) bool {
	t.Helper()
	raw, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(strings.ToUpper(cid[1:]))
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(raw[4:]) == hex.EncodeToString(sum[:])
}

// plain is the start of a box that every media segment has and whose size is fixed (ISO/IEC
// 14496-12, 8.8.5). It is too long to appear in ciphertext by chance.
var plain = []byte("\x00\x00\x00\x10mfhd")

// manifest returns the manifest of the demo's video.
func (d *site) manifest(t *testing.T) *model.Manifest {
	t.Helper()
	var v model.Video
	if err := d.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+d.Video, nil, &v); err != nil {
		t.Fatal(err)
	}
	return v.Manifest
}

func TestPublicGatewayServesOnlyCiphertext(t *testing.T) {
	demo := shared(t)
	m := demo.manifest(t)
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[0], alice)
	var key []byte
	wait.Eventually(t, "the first key", func(ctx context.Context) error {
		a, err := demo.Get(ctx, strings.TrimSuffix(s.HLS, "master.m3u8")+"key/0")
		if err != nil || a.Status != http.StatusOK {
			return fmt.Errorf("%d, %w", a.Status, err)
		}
		key = a.Body
		return nil
	})
	at := slices.IndexFunc(m.Renditions, func(r model.RenditionContent) bool { return len(r.Segments[0].Blocks()) == 1 })
	rc := m.Renditions[at] // a segment of a single block: memory caches blobs, and only the disk has the blocks of large ones
	seg := rc.Segments[0]
	// Load it into the edge's cache.
	if a, err := demo.Get(t.Context(), strings.TrimSuffix(s.HLS, "master.m3u8")+rc.Name+"/0.m4s"); err != nil || a.Status != http.StatusOK {
		t.Fatalf("%d %s, %v", a.Status, a.Body, err)
	}
	for _, door := range []string{demo.Origin, demo.Edges[0]} {
		leaf := seg.Blocks()[0].CID
		status, got := demo.stranger(t, door+"/ipfs/"+leaf+"?format=raw")
		if status != http.StatusOK || !named(t, leaf, got) {
			t.Errorf("%s, block %s: %d, %.300s", door, leaf, status, got)
		}
		if bytes.Contains(got, plain) {
			t.Errorf("%s serves the segment unencrypted", door)
		}
	}
	// Viewers may see a frame of the video. The public gateways must not serve it, although the
	// edge has cached it.
	frame, err := demo.Get(t.Context(), strings.TrimSuffix(s.HLS, "master.m3u8")+"poster.jpg")
	if err != nil || frame.Status != http.StatusOK || !named(t, m.Poster.CID, frame.Body) {
		t.Fatalf("poster for a viewer: %d, %v", frame.Status, err)
	}
	for _, door := range []string{demo.Origin, demo.Edges[0]} {
		if status, got := demo.stranger(t, door+"/ipfs/"+m.Poster.CID+"?format=raw"); status != http.StatusNotFound {
			t.Errorf("%s serves the frame of a gated video: %d, %d bytes", door, status, len(got))
		}
	}
	if status, got := demo.stranger(t, demo.Edges[0]+"/v1/videos/"+demo.Video+"/poster.jpg"); status != http.StatusOK || len(got) == 0 || bytes.Equal(got, frame.Body) {
		t.Errorf("public poster: %d, %d bytes", status, len(got))
	}
	// The whole tree at the origin: it has no key, and only what is public by design is
	// unencrypted.
	status, car := demo.stranger(t, demo.Origin+"/ipfs/"+m.Root+"?format=car")
	if status != http.StatusOK {
		t.Fatalf("tree: %d", status)
	}
	if bytes.Contains(car, key) || bytes.Contains(car, []byte(hex.EncodeToString(key))) {
		t.Error("the tree contains a key")
	}
	if bytes.Contains(car, plain) {
		t.Error("a segment is unencrypted")
	}
	if bytes.Contains(car, frame.Body[:min(len(frame.Body), 4096)]) {
		t.Error("the tree contains the frame")
	}
	// Edges have no directories and do not request them from an origin.
	if status, _ := demo.stranger(t, demo.Edges[0]+"/ipfs/"+m.Root+"?format=raw"); status != http.StatusNotFound {
		t.Errorf("directory from an edge: %d", status)
	}
	if status, _ := demo.stranger(t, demo.Edges[0]+"/ipfs/"+m.Root+"?format=raw", "Cache-Control", "only-if-cached"); status != http.StatusPreconditionFailed {
		t.Errorf("only-if-cached: %d", status)
	}
	if status, _ := demo.stranger(t, demo.Origin+"/ipfs/"+seg.Blocks()[0].CID, "Accept", "text/html"); status != http.StatusNotAcceptable {
		t.Errorf("as a page: %d", status)
	}
}

// creator runs a command with the creator's token and returns its output.
func (d *site) creator(t *testing.T, args ...string) (string, error) {
	t.Helper()
	out, _, err := d.CLI().Run(t.Context(), args...)
	return strings.TrimSpace(out), err
}

func TestVideoIsExportedAndImportedByCommandLine(t *testing.T) {
	demo := shared(t)
	car := filepath.Join(t.TempDir(), "film.car")
	if _, err := demo.creator(t, "video", "export", demo.Video, "-o", car, "--with-keys"); err != nil {
		t.Fatal(err)
	}
	again, err := demo.creator(t, "video", "import", car, "--new-id")
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := demo.creator(t, "video", "delete", again, "--permanently"); err != nil {
			t.Error(err)
		}
	}()
	if _, err := demo.creator(t, "video", "publish", again); err != nil {
		t.Fatal(err)
	}
	// The copy plays with its own segments and keys for the holder of the pass.
	alice := demo.alice
	token := demo.Login(t, demo.Edges[0], alice)
	var s harness.Session
	wait.Eventually(t, "session of the copy", func(context.Context) (err error) {
		s, err = demo.Open(t, demo.Edges[0], token, again)
		return err
	})
	base := strings.TrimSuffix(s.HLS, "master.m3u8")
	for _, path := range []string{"master.m3u8", demo.manifest(t).Renditions[0].Name + "/0.m4s", "key/0"} {
		wait.Eventually(t, path+" of the copy", func(ctx context.Context) error { return demo.Served(ctx, base+path) })
	}
	raw, err := os.ReadFile(car)
	if err != nil {
		t.Fatal(err)
	}
	raw[len(raw)/2] ^= 1
	if err := os.WriteFile(car, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := demo.creator(t, "video", "import", car); err == nil {
		t.Error("a damaged file was accepted")
	}
	if err := demo.Served(t.Context(), base+"master.m3u8"); err != nil {
		t.Error(err)
	}
}

// TestImportResumesAfterTheOriginIsKilled kills the origin while an archive is uploaded. The
// command continues with the restarted origin and sends no acknowledged byte twice.
func TestImportResumesAfterTheOriginIsKilled(t *testing.T) {
	slow(t)
	demo := own(t) // the sample, whose archive is larger than the buffers on its way
	car := filepath.Join(t.TempDir(), "film.car")
	if _, err := demo.creator(t, "video", "export", demo.Video, "-o", car); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(car)
	if err != nil {
		t.Fatal(err)
	}
	size := info.Size()
	u, err := url.Parse(demo.Origin)
	if err != nil {
		t.Fatal(err)
	}
	line := clienttest.NewLine(t, u.Host)
	line.CutUp(size/2, func() { demo.Signal(t, "origin-1", syscall.SIGKILL) })
	behind := "https://" + net.JoinHostPort(u.Hostname(), line.Port())
	id, err := demo.creator(t, "video", "import", car, "--new-id", "--server", behind)
	if err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "origin", func(ctx context.Context) error { return demo.Served(ctx, demo.Origin+"/readyz") })
	// The restarted origin received only the rest.
	taken := demo.metric(t, "origin-1", "streamgate_upload_received_bytes_total")
	if taken <= 0 || taken >= float64(size) || line.Up() > size+size/2 {
		t.Errorf("of %d bytes the restarted origin received %v; %d were sent", size, taken, line.Up())
	}
	t.Logf("archive of %d bytes: %d sent, %.0f received by the restarted origin", size, line.Up(), taken)
	if _, err := demo.creator(t, "video", "delete", id, "--permanently"); err != nil {
		t.Error(err)
	}
}

func TestInterruptedImportLeavesNoBlocksAndCanBeRepeated(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	car := filepath.Join(t.TempDir(), "film.car")
	if _, err := demo.creator(t, "video", "export", demo.Video, "-o", car, "--with-keys"); err != nil {
		t.Fatal(err)
	}
	whole, err := os.ReadFile(car)
	if err != nil {
		t.Fatal(err)
	}
	before := demo.metric(t, "origin-1", "streamgate_store_written_bytes_total")
	body, feed := io.Pipe()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, demo.Origin+"/v1/archives?new=true", body)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+demo.AdminToken)
	req.Header.Set("Content-Type", "application/vnd.ipld.car")
	req.ContentLength = int64(len(whole))
	answer := make(chan error, 1)
	go func() {
		resp, err := demo.HTTP().Do(req)
		if err == nil {
			resp.Body.Close()
			err = fmt.Errorf("answered: %s", resp.Status)
		}
		answer <- err
	}()
	if _, err := feed.Write(whole[:len(whole)/2]); err != nil {
		t.Fatal(err)
	}
	// The archive's root directory comes first, and no other video has that block.
	wait.Eventually(t, "blocks of the import on disk", func(context.Context) error {
		if now := demo.metric(t, "origin-1", "streamgate_store_written_bytes_total"); now <= before {
			return fmt.Errorf("%v bytes, as before", now)
		}
		return nil
	})
	demo.kill(t, "origin-1")
	_ = feed.Close()
	if err := <-answer; err == nil || strings.HasPrefix(err.Error(), "answered: 2") {
		t.Errorf("interrupted import: %v", err)
	}
	if n := demo.metric(t, "origin-1", "streamgate_store_deleted_blocks_total"); n == 0 {
		t.Error("the restart did not drop the blocks of the import")
	}
	again, err := demo.creator(t, "video", "import", car, "--new-id")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := demo.creator(t, "video", "delete", again, "--permanently"); err != nil {
		t.Error(err)
	}
	// The video that shares these blocks still has them.
	if _, err := demo.creator(t, "video", "export", demo.Video, "-o", car+".again"); err != nil {
		t.Error(err)
	}
}
