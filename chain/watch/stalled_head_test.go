package watch_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// surveying is a node that knows the heads of other providers.
type surveying struct {
	watch.Node
	newest func() uint64
}

func (k surveying) Newest() uint64 { return k.newest() }

// patient runs a watcher whose head may stall for a while, and reports each connection.
func patient(t *testing.T, r *rig, stuck time.Duration, providers int, dial func(i int) watch.Node) (*watch.Watcher, <-chan struct{}) {
	t.Helper()
	c := facts()
	c.Stuck = stuck
	for len(c.Providers) < providers {
		c.Providers = append(c.Providers, chains.Provider{HTTP: "http://other"})
	}
	dials, n := make(chan struct{}, 1000), 0
	w, err := watch.New(watch.Config{Chain: c, Dial: func(context.Context, chains.Provider) (watch.Node, error) {
		dials <- struct{}{}
		n++
		return dial(n - 1), nil
	}}, r.db, zap.NewNop(), watch.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { _ = w.Run(ctx) })
	t.Cleanup(func() {
		cancel()
		wg.Wait()
		_ = r.db.Close()
	})
	return w, dials
}

// hung is a node that stays at one head and announces nothing.
type hung struct {
	*fakeChain
	at rpc.Header
}

func (h hung) Latest(context.Context) (rpc.Header, error) { return h.at, nil }

func (h hung) Follow(context.Context, func(rpc.Header)) error {
	return fault.New("fake", fault.Unsupported, "no socket")
}

func TestQuietChainStaysConfirmed(t *testing.T) {
	tier.Slow(t)
	const stuck, looks = 500 * time.Millisecond, 80
	for name, knows := range map[string]bool{"one provider": false, "others know no newer block": true} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			providers := 1
			if knows {
				providers = 2
			}
			w, dials := patient(t, r, stuck, providers, func(int) watch.Node {
				if knows {
					return surveying{r.fake, func() uint64 { return r.fake.head().Number }}
				}
				return r.fake
			})
			settle(t, w, r.fake.head().Hash)
			seen := 0
			for range looks { // four times as long as a head may stall
				<-time.After(stuck / 20)
				if w.View().Age < stuck {
					seen++
				}
			}
			for end := time.Now().Add(time.Minute); w.View().Age >= stuck; <-time.After(stuck / 20) {
				if time.Now().After(end) {
					t.Fatal("a quiet chain is not confirmed after the time that a head may stall")
				}
			}
			if tier.Timed() && seen < looks/2 {
				t.Errorf("a quiet chain was confirmed %d times of %d", seen, looks)
			}
			if n := len(dials); n != 1 {
				t.Errorf("%d connections", n)
			}
		})
	}
}

func TestStalledProviderIsReplaced(t *testing.T) {
	for name, knows := range map[string]bool{"other heads are known": true, "other heads are unknown": false} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			old := r.fake.head().Header
			w, _ := patient(t, r, 200*time.Millisecond, 2, func(i int) watch.Node {
				switch {
				case i > 0:
					return r.fake
				case knows:
					return surveying{hung{r.fake, old}, func() uint64 { return r.fake.head().Number }}
				}
				return hung{r.fake, old}
			})
			settle(t, w, old.Hash)
			r.fake.mine()
			settle(t, w, r.fake.head().Hash)
		})
	}
}
