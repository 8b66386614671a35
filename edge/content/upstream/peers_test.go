package upstream_test

import (
	"bytes"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// blobOf returns a blob of several blocks.
func blobOf(t testing.TB, blocks ...[]byte) model.Blob {
	t.Helper()
	b := model.Blob{CID: leafOf(t, bytes.Join(blocks, nil)).CID}
	for _, p := range blocks {
		b.Leaves = append(b.Leaves, leafOf(t, p))
		b.Size += int64(len(p))
	}
	return b
}

func TestBlockComesFromTheEdgeInCharge(t *testing.T) {
	cluster := newCluster(t)
	first, second := data[:100_000], data[100_000:]
	b := blobOf(t, first, second)
	edge := cluster.edgeAbove("edge-2", func(rw http.ResponseWriter, r *http.Request) {
		got, err := upstream.ParseSegment(strings.TrimPrefix(r.URL.Path, "/segments/"), r.URL.Query())
		if err != nil || got.CID != b.CID || !slices.Equal(got.Leaves, b.Leaves) {
			t.Errorf("request for %+v, %v", got, err)
		}
		serves(data)(rw, r)
	})
	origin := cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		leaf := strings.TrimPrefix(r.URL.Path, "/blobs/")
		serves(map[string][]byte{b.Leaves[0].CID: first, b.Leaves[1].CID: second}[leaf])(rw, r)
	})
	c := cluster.client()
	for i, want := range [][]byte{first, second} {
		s := &sink{Writer: &bytes.Buffer{}, leaf: b.Leaves[i]}
		if err := c.Fetch(t.Context(), b, i, s); err != nil || !bytes.Equal(s.got.Bytes(), want) || s.trusted {
			t.Errorf("block %d: %d bytes, trusted %t, %v", i, s.got.Len(), s.trusted, err)
		}
	}
	if edge.requests.Load() != 2 || origin.requests.Load() != 0 {
		t.Errorf("the edge got %d requests, the origin %d", edge.requests.Load(), origin.requests.Load())
	}
	// A fill for another edge must come from an origin.
	s := &sink{Writer: &bytes.Buffer{}, leaf: b.Leaves[1]}
	if err := c.Fetch(upstream.ForPeer(t.Context()), b, 1, s); err != nil || !s.trusted || edge.requests.Load() != 2 || !bytes.Equal(s.got.Bytes(), second) {
		t.Errorf("for another edge: %d bytes, %v, the edge in charge got %d requests", s.got.Len(), err, edge.requests.Load())
	}
}

func TestEdgeWithWrongBytesIsAvoided(t *testing.T) {
	wrong := append([]byte{data[0] ^ 1}, data[1:]...)
	for name, bad := range map[string]http.HandlerFunc{
		"other bytes": serves(wrong),
		"more bytes": func(rw http.ResponseWriter, _ *http.Request) {
			rw.WriteHeader(http.StatusPartialContent)
			_, _ = rw.Write(append(bytes.Clone(data), 'x'))
		},
		"breaks off": func(rw http.ResponseWriter, r *http.Request) {
			rw.WriteHeader(http.StatusPartialContent)
			breaksOff(wrong, 100_000)(rw, r)
		},
		"ignores ranges": func(rw http.ResponseWriter, _ *http.Request) { _, _ = rw.Write(wrong) },
		"not found":      refuses(fault.NotFound),
		"forbidden":      refuses(fault.Forbidden),
	} {
		t.Run(name, func(t *testing.T) {
			cluster := newCluster(t)
			edge := cluster.edgeAbove("edge-2", bad)
			cluster.origin("origin-1", serves(data))
			c := cluster.client()
			for range 3 {
				s := &sink{Writer: &bytes.Buffer{}, leaf: leafOf(t, data)}
				if err := c.Fetch(t.Context(), model.Blob{CID: s.leaf.CID, Size: s.leaf.Size}, 0, s); err != nil || !bytes.Equal(s.got.Bytes(), data) {
					t.Fatalf("%d bytes, %v", s.got.Len(), err)
				}
			}
			if n := edge.requests.Load(); n != 1 && (name == "other bytes" || name == "more bytes" || name == "breaks off") {
				t.Errorf("it got %d requests", n)
			}
		})
	}
}

func TestHangingEdgeIsAvoidedAfterTheSecondTime(t *testing.T) {
	cluster := newCluster(t)
	edge := cluster.edgeAbove("edge-2", hangs)
	cluster.origin("origin-1", serves(data))
	c := cluster.impatientClient()
	for range 3 {
		var got bytes.Buffer
		if err := fetch(t.Context(), c, leafOf(t, data), &got); err != nil || !bytes.Equal(got.Bytes(), data) {
			t.Fatalf("%d bytes, %v", got.Len(), err)
		}
	}
	if n := edge.requests.Load(); n != 2 {
		t.Errorf("it got %d requests", n)
	}
}

// If it were avoided, its deputy would fetch from an origin what the edge in charge has already
// fetched.
func TestEdgeThatWasSlowOnceStaysInCharge(t *testing.T) {
	cluster := newCluster(t)
	const concurrent = 3
	var begun atomic.Int32
	cluster.edgeAbove("edge-2", func(rw http.ResponseWriter, r *http.Request) {
		if begun.Add(1) <= concurrent { // it hangs for a moment
			hangs(rw, r)
			return
		}
		serves(data)(rw, r)
	})
	deputy := cluster.edgeAbove("edge-3", serves(data))
	cluster.origin("origin-1", serves(data))
	c := cluster.impatientClient()
	var all sync.WaitGroup
	for range concurrent {
		all.Go(func() {
			if err := fetch(t.Context(), c, leafOf(t, data), &bytes.Buffer{}); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	c.SetMinHedgeDelay(time.Minute) // on a busy machine, it may be slow again
	const later = 3
	for range later {
		if err := fetch(t.Context(), c, leafOf(t, data), &bytes.Buffer{}); err != nil {
			t.Fatal(err)
		}
	}
	if n := begun.Load() - concurrent; n != later || deputy.requests.Load() < concurrent {
		t.Errorf("after the slow moment it got %d of %d requests, its deputy %d in all", n, later, deputy.requests.Load())
	}
}

func TestDeputyIsAskedWhenAnEdgeIsDown(t *testing.T) {
	cluster := newCluster(t)
	cluster.edges.before = []model.Node{{Name: "edge-2", PeerURL: "https://127.0.0.1:1"}}
	deputy := cluster.edgeAbove("edge-3", serves(data))
	origin := cluster.origin("origin-1", serves(data))
	if err := fetch(t.Context(), cluster.client(), leafOf(t, data), &bytes.Buffer{}); err != nil || deputy.requests.Load() == 0 || origin.requests.Load() != 0 {
		t.Errorf("%v, deputy %d, origin %d", err, deputy.requests.Load(), origin.requests.Load())
	}
}

func TestOtherEdgesAreTheLastResort(t *testing.T) {
	wrong := append([]byte{data[0] ^ 1}, data[1:]...)
	for _, c := range []struct {
		name    string
		origin  http.HandlerFunc // nil for none
		edge    http.HandlerFunc
		forPeer bool
		kind    fault.Kind // of the error; 0 for success
		want    int32      // requests to the edge
	}{
		{"origin is down", refuses(fault.Unavailable), serves(data), false, 0, 1},
		{"no origin", nil, serves(data), false, 0, 1},
		{"origin breaks off before the first byte", breaksOff(data, 0), serves(data), false, 0, 1},
		{"origin works", serves(data), serves(data), false, 0, 0},
		{"origin has no such blob", refuses(fault.NotFound), serves(data), false, fault.NotFound, 0},
		{"fill for another edge", refuses(fault.Unavailable), serves(data), true, fault.Unavailable, 0},
		{"edge does not have it", refuses(fault.Unavailable), refuses(fault.NotFound), false, fault.Unavailable, 1},
		{"edge has wrong bytes", refuses(fault.Unavailable), serves(wrong), false, fault.Unavailable, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			cluster := newCluster(t)
			edge := cluster.edgeBelow("edge-2", c.edge)
			if c.origin != nil {
				cluster.origin("origin-1", c.origin)
			}
			ctx := t.Context()
			if c.forPeer {
				ctx = upstream.ForPeer(ctx)
			}
			s := &sink{Writer: &bytes.Buffer{}, leaf: leafOf(t, data)}
			err := cluster.client().Fetch(ctx, model.Blob{CID: s.leaf.CID, Size: s.leaf.Size}, 0, s)
			if c.kind == 0 && (err != nil || !bytes.Equal(s.got.Bytes(), data)) || c.kind != 0 && fault.KindOf(err) != c.kind {
				t.Errorf("%d bytes, %v", s.got.Len(), err)
			}
			if n := edge.requests.Load(); n != c.want {
				t.Errorf("the edge got %d requests", n)
			}
			if c.want > 0 && s.trusted {
				t.Error("the edge's bytes were trusted")
			}
		})
	}
}

func FuzzParseSegment(f *testing.F) {
	for _, b := range []model.Blob{{CID: "a", Size: 1}, blobOf(f, []byte("a"), []byte("bc"))} {
		path, _ := url.Parse(upstream.SegmentPath(b))
		f.Add(b.CID, path.RawQuery)
	}
	f.Add("", "size=-1")
	f.Add("x", "size=3&leaf=a.1&leaf=b.1")
	f.Fuzz(func(t *testing.T, id, query string) {
		q, err := url.ParseQuery(query)
		if err != nil {
			return
		}
		b, err := upstream.ParseSegment(id, q)
		if err != nil {
			return
		}
		u, err := url.Parse(upstream.SegmentPath(b))
		if err != nil {
			t.Fatal(err)
		}
		again, err := upstream.ParseSegment(b.CID, u.Query())
		if err != nil || again.Size != b.Size || !slices.Equal(again.Leaves, b.Leaves) {
			t.Errorf("%+v was parsed as %+v, %v", b, again, err)
		}
	})
}
