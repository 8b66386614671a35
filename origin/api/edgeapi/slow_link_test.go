package edgeapi

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/rand"
	"encoding/gob"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// slowWriter takes a microsecond for each byte.
type slowWriter struct{ *httptest.ResponseRecorder }

func (w slowWriter) Write(p []byte) (int, error) {
	time.Sleep(time.Duration(len(p)) * time.Microsecond)
	return w.ResponseRecorder.Write(p)
}

// followedShow returns a function that sends a new part, and reports whether the edge had to fetch its bytes.
func followedShow(t *testing.T, blocks *partBlocks) func(size int) (fetched bool) {
	w := slowWriter{httptest.NewRecorder()}
	stream := showStream{out: gob.NewEncoder(w), control: http.NewResponseController(w)}
	if blocks != nil {
		stream.detach = func(news *hls.Head) { blocks.detach(news, func(*hls.Part) bool { return false }) }
	}
	in := gob.NewDecoder(w.Body)
	head := &hls.Head{Manifest: model.Manifest{Renditions: make([]model.RenditionContent, 1)}, Parts: make([][]*hls.Part, 1)}

	return func(size int) bool {
		part := &hls.Part{ID: head.NextID(0), Data: make([]byte, size)}
		_, _ = rand.Read(part.Data)
		head = head.Clone()
		head.Add(0, part)
		if err := stream.send(head); err != nil {
			t.Fatal(err)
		}

		var news hls.Head
		if err := in.Decode(&news); err != nil {
			t.Fatal(err)
		}
		got := news.Parts[0][0]
		if got.Blob != nil {
			for _, leaf := range got.Blob.Blocks() {
				got.Data = append(got.Data, blocks.block(leaf.CID)...)
			}
		}
		if len(got.Data) != size || !bytes.Equal(got.Data, part.Data) {
			t.Fatalf("part %d arrived with other bytes", part.ID)
		}
		return got.Blob != nil
	}
}

func TestEdgeFetchesPartsOnlyWhileItsLinkIsSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var blocks partBlocks
		send := followedShow(t, &blocks)
		for _, step := range []struct {
			name    string
			after   time.Duration
			size    int
			fetched bool
		}{
			{"a long backlog", 0, 300_000, true},
			{"a part that the link carries", 0, 300_000, false},
			{"one that takes a second", 0, 1_000_000, false},
			{"the next", 0, 1000, true},
			{"one of several blocks", 9 * time.Minute, 2_500_000, true},
			{"after ten minutes", 2 * time.Minute, 1000, false},
		} {
			time.Sleep(step.after)
			if send(step.size) != step.fetched {
				t.Errorf("%s: want fetched %t", step.name, step.fetched)
			}
		}

		for id := range blocks.byCID.Range {
			t.Errorf("block %s is still in memory", id)
		}
	})
}

func TestRelayedEdgesShareAPartsBlobForAsLongAsItIsListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var blocks partBlocks
		var isGone atomic.Bool
		head := &hls.Head{Parts: [][]*hls.Part{{{Data: []byte("the last part before an interval")}}}}
		first, second := head.Clone(), head.Clone()
		for _, news := range []*hls.Head{first, second} {
			blocks.detach(news, func(*hls.Part) bool { return !isGone.Load() })
		}

		blob := first.Parts[0][0].Blob
		time.Sleep(10 * partBlockTime)
		if second.Parts[0][0].Blob != blob || !bytes.Equal(blocks.block(blob.CID), head.Parts[0][0].Data) {
			t.Error("the part was hashed twice, or is gone while playlists list it")
		}

		isGone.Store(true)
		time.Sleep(2 * partBlockTime)
		if blocks.block(blob.CID) != nil {
			t.Error("the part is still in memory")
		}
	})
}

func TestSlowEdgesLeaveSlotsForOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slots := newReadSlots(256)
		takeAll := func(node model.NodeName) (taken int) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			for slots.take(ctx, node) == nil {
				taken++
			}
			return taken
		}

		if a, b := takeAll("a"), takeAll("b"); a != 128 || b != 64 {
			t.Errorf("they got %d and %d slots, want 128 and 64", a, b)
		}
		time.AfterFunc(time.Millisecond, func() { slots.release("a") })
		if more := takeAll("b"); more != 1 || len(slots.waiting) != 0 {
			t.Errorf("after a release: %d more slots, and %d requests wait", more, len(slots.waiting))
		}
	})
}

func TestLongFactsAreCompressedForEdgesThatAcceptIt(t *testing.T) {
	facts := strings.Repeat("segment ", 10_000)
	for _, encoding := range []string{"gzip", ""} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Accept-Encoding", encoding)
		if err := sendCompressed(w, r, facts); err != nil || w.Header().Get("Content-Encoding") != encoding {
			t.Fatalf("%q: header %v, %v", encoding, w.Header(), err)
		}

		var body io.Reader = w.Body
		if encoding != "" {
			body, _ = gzip.NewReader(body)
		}
		var got string
		if err := json.NewDecoder(body).Decode(&got); err != nil || got != facts {
			t.Errorf("%q: %d bytes, %v", encoding, len(got), err)
		}
	}
}
