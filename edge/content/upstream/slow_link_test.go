package upstream_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestLeasesShareNoConnectionWithLongAnswers(t *testing.T) {
	cluster := newCluster(t)
	from := make(chan string, 4)
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		from <- r.RemoteAddr
		refuses(fault.Forbidden)(w, r)
	})

	c, ctx := cluster.client(), t.Context()
	_, _ = c.Lease(ctx, lease.Request{Video: "v1", Grant: &model.Grant{}})
	_, _ = c.Facts(ctx, "v1", false)
	_, _ = c.FollowShow(ctx, "v1", true)
	_ = fetch(ctx, c, leafOf(t, data), io.Discard)

	connections := map[string]bool{}
	for range len(from) {
		connections[<-from] = true
	}
	if len(connections) != 4 {
		t.Errorf("%d connections, want 4", len(connections))
	}
}

func TestInterruptedPrefetchContinuesAtTheSameByteAndOrigin(t *testing.T) {
	const first = 1000
	queue := priority.NewQueue()
	prefetch, viewer := queue.Add(), queue.Add()

	cluster := newCluster(t)
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Range") == fmt.Sprintf("bytes=%d-", first) {
			serves(data)(w, r)
			return
		}
		_, _ = w.Write(data[:first])
		_ = http.NewResponseController(w).Flush()
		hangs(w, r)
		viewer.Done()
	})
	other := cluster.origin("origin-2", serves(data))

	received, sink := io.Pipe()
	go func() {
		sink.CloseWithError(fetch(priority.With(t.Context(), prefetch), cluster.client(), leafOf(t, data), sink))
	}()
	if _, err := io.CopyN(io.Discard, received, first); err != nil {
		t.Fatal(err)
	}
	viewer.Join()

	rest, err := io.ReadAll(received)
	if err != nil || !bytes.Equal(rest, data[first:]) || other.requests.Load() != 0 {
		t.Errorf("%d more bytes, %v; the other origin got %d requests", len(rest), err, other.requests.Load())
	}
}

func TestAnotherEdgeLearnsThatAViewerWaitsForAPrefetch(t *testing.T) {
	prefetch := priority.NewQueue().Add()
	defer prefetch.Done()
	promoted := make(chan string, 1)

	cluster := newCluster(t)
	cluster.edgeAbove("edge-2", func(w http.ResponseWriter, r *http.Request) {
		if !upstream.IsPrefetch(r) {
			if limit := upstream.StarvedTimeout(r); limit < cache.MaxFillTime {
				t.Errorf("the viewer waits only %v for the last byte, and the fetch may take %v", limit, cache.MaxFillTime)
			}
			promoted <- r.Header.Get("Range")
			return
		}

		w.WriteHeader(http.StatusPartialContent)
		_ = http.NewResponseController(w).Flush()
		prefetch.Join()
		if got, want := <-promoted, fmt.Sprintf("bytes=%[1]d-%[1]d", len(data)-1); got != want {
			t.Errorf("the viewer waits for %q, want %q", got, want)
		}
		_, _ = w.Write(data)
	})

	if err := fetch(priority.With(t.Context(), prefetch), cluster.client(), leafOf(t, data), io.Discard); err != nil {
		t.Fatal(err)
	}
}
