package cache

import (
	"context"
	"crypto/sha256"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// trickle is another edge that sends zeros in its turn, with a pause before each.
type trickle time.Duration

func (pause trickle) Fetch(ctx context.Context, blob model.Blob, _ int, w Sink) error {
	ctx, end := priority.Of(ctx).Turn(ctx)
	defer end()

	for range blob.Size {
		select {
		case <-time.After(time.Duration(pause)):
			_, _ = w.Write([]byte{0})
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return w.Prove()
}

func zeros(n int) model.Blob {
	sum := sha256.Sum256(make([]byte, n))
	hash, _ := multihash.Encode(sum[:], multihash.SHA2_256)
	return model.Blob{CID: cid.NewCidV1(cid.Raw, hash).String(), Size: int64(n)}
}

// withSlowSource runs a test in simulated time.
func withSlowSource(t *testing.T, pause time.Duration, test func(*testing.T, *Cache)) {
	synctest.Test(t, func(t *testing.T) {
		c, err := New(Config{MemoryBytes: 1 << 20}, trickle(pause), zap.NewNop(), NewMetrics(prometheus.NewRegistry()))
		if err != nil {
			t.Fatal(err)
		}
		go c.Run(t.Context())
		test(t, c)
	})
}

func TestFillLastsWhileBytesArrive(t *testing.T) {
	for _, tc := range []struct {
		pause time.Duration
		bytes int
		want  string
	}{
		{29 * time.Second, 4, "complete: true after 1m56s"},
		{31 * time.Second, 4, "complete: false after 30s"},
		{29 * time.Second, 7, "complete: false after 3m0s"},
	} {
		withSlowSource(t, tc.pause, func(t *testing.T, c *Cache) {
			begun := time.Now()
			o, _, err := c.Open(t.Context(), zeros(tc.bytes))
			if err == nil {
				_, err = o.Bytes(t.Context())
			}
			if got := fmt.Sprintf("complete: %t after %v", err == nil, time.Since(begun)); got != tc.want {
				t.Errorf("%+v: %s", tc, got)
			}
		})
	}
}

func TestViewerGetsAHeaderEarlyAndTheLinkFirst(t *testing.T) {
	withSlowSource(t, 100*time.Millisecond, func(t *testing.T, c *Cache) {
		begun := time.Now()
		o, _, err := c.Open(t.Context(), zeros(500))
		if err != nil {
			t.Fatal(err)
		}

		if err := o.Ready(t.Context()); err != nil || time.Since(begun) != time.Second {
			t.Errorf("ready after %v: %v", time.Since(begun), err)
		}
		if err := c.Fill(t.Context(), zeros(10)); err != nil || time.Since(begun) != 51*time.Second {
			t.Errorf("prefetched after %v: %v", time.Since(begun), err)
		}
	})
}

func TestWaitingPrefetchesLeaveRoomForViewers(t *testing.T) {
	withSlowSource(t, time.Second, func(t *testing.T, c *Cache) {
		for n := range maxFills {
			_, _, err := c.Open(Prefetching(t.Context()), zeros(n+1))
			if refused := fault.KindOf(err) == fault.TooMany; refused != (n >= 128) {
				t.Fatalf("prefetch %d: %v", n, err)
			}
		}

		if _, _, err := c.Open(t.Context(), zeros(1000)); err != nil {
			t.Error(err)
		}
	})
}

func TestHalfFinishedFillsLeaveRoomForViewers(t *testing.T) {
	withSlowSource(t, time.Millisecond, func(t *testing.T, c *Cache) {
		ctx, cancel := context.WithTimeout(t.Context(), 900*time.Millisecond)
		defer cancel()
		for n := range maxFills {
			_, _, _ = c.Open(ctx, zeros(1000+n))
		}
		<-ctx.Done()
		synctest.Wait()

		if _, _, err := c.Open(t.Context(), zeros(1)); err != nil {
			t.Error(err)
		}
	})
}
