package live_test

import (
	"context"
	"crypto/sha256"
	"encoding/gob"
	"fmt"
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	partTime = 500 * time.Millisecond
	// bytesDelay is how much later a stream with bytes has a part.
	bytesDelay = 200 * time.Millisecond
)

func bytesOf(part int) []byte { return fmt.Append(nil, "part ", part) }

func blobOf(data []byte) model.Blob {
	sum := sha256.Sum256(data)
	hash, _ := multihash.Encode(sum[:], multihash.SHA2_256)
	return model.Blob{CID: cid.NewCidV1(cid.Raw, hash).String(), Size: int64(len(data))}
}

// region is what one edge sees of a show whose part n is made at n times partTime.
type region struct {
	*live.Shows
	begun        time.Time
	hasRelay     atomic.Bool
	alerts       atomic.Int32    // of its deputy
	streams      [2]atomic.Int32 // that are open: without and with bytes
	singleBlocks atomic.Int32    // fetched by CID
}

func newRegion(t *testing.T, hasRelay bool) *region {
	r := &region{begun: time.Now()}
	r.hasRelay.Store(hasRelay)
	r.Shows = live.New(r, zap.NewNop())
	blobs, err := cache.New(cache.Config{MemoryBytes: 1 << 20}, r.Shows, zap.NewNop(), cache.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}

	r.KeepIn(blobs)
	go blobs.Run(t.Context())
	go r.Run(t.Context())
	t.Cleanup(func() { time.Sleep(time.Minute) }) // for the streams' last writes
	return r
}

func (r *region) newest() int { return int(time.Since(r.begun) / partTime) }

func (r *region) HasRelay(model.VideoID) bool { return r.hasRelay.Load() }

func (r *region) AlertDeputy(context.Context, model.VideoID) { r.alerts.Add(1) }

func (r *region) FollowShow(_ context.Context, _ model.VideoID, withBytes bool) (io.ReadCloser, error) {
	open, delay := &r.streams[0], time.Duration(0)
	if withBytes {
		open, delay = &r.streams[1], bytesDelay
	}

	stream, sent := io.Pipe()
	open.Add(1)
	go func() {
		defer open.Add(-1)
		out := gob.NewEncoder(sent)
		for id := r.newest(); ; id++ {
			time.Sleep(time.Until(r.begun.Add(time.Duration(id)*partTime + delay)))
			part := &hls.Part{ID: id, Duration: partTime, Data: bytesOf(id)}
			if !withBytes {
				part.Blob, part.Data = new(blobOf(part.Data)), nil
			}

			show := model.Manifest{Live: true, TargetSeconds: 2, Renditions: make([]model.RenditionContent, 1)}
			if out.Encode(&hls.Head{Manifest: show, Parts: [][]*hls.Part{{part}}}) != nil {
				return
			}
		}
	}()
	return stream, nil
}

func (r *region) FetchInShow(_ context.Context, at upstream.InShow, blob model.Blob, _ int, sink cache.Sink) error {
	r.singleBlocks.Add(1)
	data := bytesOf(at.Part)
	if blobOf(data).CID != blob.CID {
		data = bytesOf(at.Part + 1)
	}

	if _, err := sink.Write(data); err != nil {
		return err
	}
	return sink.Prove()
}

// relay requests a part as another edge does.
func (r *region) relay(t *testing.T, id int, want []byte) {
	t.Helper()
	o, err := r.Relay(t.Context(), upstream.InShow{Show: "show", IsPart: true, Part: id}, blobOf(want))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := o.Bytes(t.Context()); err != nil || string(got) != string(want) {
		t.Fatalf("got %q, %v; want %q", got, err, want)
	}
}

// watch follows views for a while, and fails if one is interrupted, older than the one before, late, or has lost its first part.
func (r *region) watch(t *testing.T, length time.Duration) {
	t.Helper()
	for end, next := time.Now().Add(length), 0; time.Now().Before(end); {
		v, err := r.View(t.Context(), "show")
		if err != nil || v.Interrupted || v.NextID(0) < next || v.NextID(0) < r.newest() || v.Part(0, 0) == nil {
			t.Fatalf("after part %d, the view is %+v; error %v", next-1, v, err)
		}
		next = v.NextID(0)
		<-v.Outdated
	}
}

func (r *region) wantStreams(t *testing.T, without, with int32) {
	t.Helper()
	if a, b := r.streams[0].Load(), r.streams[1].Load(); a != without || b != with {
		t.Errorf("%d streams without bytes and %d with them, want %d and %d", a, b, without, with)
	}
}

func TestStreamChangesWithTheRoleAndPlaylistsDoNotPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRegion(t, false)
		r.watch(t, 3*time.Second)
		r.wantStreams(t, 0, 1)

		r.hasRelay.Store(true) // an edge that ranks higher has joined
		r.watch(t, 3*time.Second)
		r.wantStreams(t, 1, 0)

		r.StandBy("show") // it warms its connection up, once
		r.watch(t, 3*time.Second)
		r.wantStreams(t, 0, 1)
		r.StandBy("show")
		r.watch(t, 4*time.Second)
		r.wantStreams(t, 1, 0)

		r.hasRelay.Store(false)
		r.watch(t, 3*time.Second)
		r.wantStreams(t, 0, 1)
	})
}

func TestDeputyGetsTheBytesOnlyWhileOthersAskForThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRegion(t, true)
		for id := range 20 {
			time.Sleep(time.Until(r.begun.Add(time.Duration(id) * partTime)))
			r.relay(t, id, bytesOf(id)) // before its own stream has the part
		}
		r.wantStreams(t, 0, 1)
		if n, alerts := r.singleBlocks.Load(), r.alerts.Load(); n > 2 || alerts != 1 {
			t.Errorf("%d parts were fetched beside the stream, and its own deputy was alerted %d times", n, alerts)
		}

		time.Sleep(10 * time.Second)
		r.wantStreams(t, 1, 0)
	})
}

func TestRelayDoesNotSendAnotherPartWithTheSameNumber(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRegion(t, false)
		r.watch(t, 2*time.Second)
		r.relay(t, 2, bytesOf(3))
	})
}
