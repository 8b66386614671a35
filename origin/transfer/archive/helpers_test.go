package archive_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

const film = model.VideoID("film234")

const gate = `{"public":true}`

// origin is an origin with a store, keys and a catalog.
type origin struct {
	*archive.Archiver
	rows  *storetest.Memory
	store *store.Store
	keys  *crypt.Keys
	cat   *catalog.Catalog
}

func newOrigin(t *testing.T, master byte, recipients ...string) *origin {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	h := &origin{rows: &storetest.Memory{}}
	h.store = storetest.Store(t, h.rows)
	h.keys, err = crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{master}, 32))
	must(t, err)
	h.cat, err = catalog.Open(catalog.Config{}, db)
	must(t, err)
	h.Archiver, err = archive.New(archive.Config{Recipients: recipients,
		CheckTitle: func(s string) error { return title.Check("title", s) },
		CheckGate: func(raw json.RawMessage) error {
			if string(raw) != gate {
				return fault.New("test", fault.Invalid, "not a gate")
			}
			return nil
		}}, h.store, h.keys, h.cat)
	must(t, err)
	return h
}

// blobs stores the files of the film.
type blobs struct{ *origin }

func (b blobs) PutBlob(ctx context.Context, r io.Reader) (model.Blob, error) {
	return b.store.PutBlob(ctx, film, r)
}

func (b blobs) PutTree(ctx context.Context, files map[string]model.Blob) (string, error) {
	var entries []store.Entry
	for path, blob := range files {
		entries = append(entries, store.Entry{Path: path, Blob: blob})
	}
	return b.store.PutTree(ctx, film, entries)
}

// pack makes the film: an audio track of two segments, each a key window of its own, and a poster of two leaves.
func (h *origin) pack(t *testing.T) model.Video {
	t.Helper()
	dir := filepath.Join("..", "..", "media", "cmaf", "testdata")
	raw, err := os.ReadFile(filepath.Join(dir, "audio_init.mp4"))
	must(t, err)
	init, err := cmaf.ParseInit(raw)
	must(t, err)
	track := encode.Track{Rendition: model.Rendition{Name: "audio", Kind: model.AudioRendition, Language: "eng"}, Init: init,
		InitPath: filepath.Join(dir, "audio_init.mp4")}
	for n := range 2 {
		track.Segments = append(track.Segments, encode.Segment{Path: filepath.Join(dir, fmt.Sprintf("audio_%d.m4s", n)), Segment: cmaf.Segment{Duration: 94 * 1024}})
	}
	poster := make([]byte, store.LeafBytes+5)
	_, _ = rand.Read(poster)
	m, err := pack.Packer{Blobs: blobs{h}, Keys: h.keys}.Pack(t.Context(), pack.Job{Video: film, Plan: model.Plan{KeyWindow: 1},
		Tracks: []encode.Track{track}, Poster: poster})
	must(t, err)
	v, err := h.cat.Create(t.Context(), model.Video{ID: film, Title: "Film", Creator: "admin", Gate: json.RawMessage(gate), State: model.Packaged, Manifest: m})
	must(t, err)
	return v
}

func (h *origin) export(t *testing.T, withKeys bool, to string) []byte {
	t.Helper()
	a, err := h.Export(t.Context(), film, withKeys, to)
	must(t, err)
	var out bytes.Buffer
	_, err = io.Copy(&out, a.Reader(t.Context()))
	must(t, err)
	if int64(out.Len()) != a.Size {
		t.Fatalf("archive is %d bytes, Size said %d", out.Len(), a.Size)
	}
	return out.Bytes()
}

func (h *origin) take(t *testing.T, car []byte) (archive.Imported, error) {
	t.Helper()
	return h.Import(t.Context(), bytes.NewReader(car), "admin", false)
}

// whole fails unless all blobs of a video can be read and, with keys, all segments decrypted.
func (h *origin) whole(t *testing.T, v model.Video, keys bool) {
	t.Helper()
	for path, b := range pack.Paths(v.Manifest) {
		for _, leaf := range b.Blocks() {
			if _, err := h.store.Block(t.Context(), leaf.CID); err != nil {
				t.Fatalf("%s: %v", path, err)
			}
		}
	}
	for _, rc := range v.Manifest.Renditions {
		for n, s := range rc.Segments {
			key, err := h.keys.Key(t.Context(), v.ID, s.Window)
			if !keys {
				if fault.KindOf(err) != fault.NotFound {
					t.Fatalf("key %d exists: %v", s.Window, err)
				}
				continue
			}
			must(t, err)
			sealed, err := h.store.Block(t.Context(), s.CID)
			must(t, err)
			if _, err := hls.Decrypt(sealed, key, n); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// state describes everything that an origin stores.
func (h *origin) state(t *testing.T) string {
	t.Helper()
	var b strings.Builder
	must(t, h.rows.Scan(nil, nil, func(k, v []byte) (bool, error) {
		fmt.Fprintf(&b, "%x %d\n", k, len(v))
		return true, nil
	}))
	page, err := h.cat.List(t.Context(), catalog.ListQuery{})
	must(t, err)
	fmt.Fprintf(&b, "%+v", page.Videos)
	return b.String()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
