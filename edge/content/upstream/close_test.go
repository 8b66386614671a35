package upstream_test

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The origin responds to requests for a single key, but not to batches.
func TestCloseRefusesRequestsForKeys(t *testing.T) {
	cluster, hold, reached := newCluster(t), make(chan struct{}), make(chan struct{}, 10)
	o := cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/keys" {
			reached <- struct{}{}
			<-r.Context().Done()
			return
		}
		<-hold
		_, _ = rw.Write([]byte(keyOf(1)))
	})
	c := cluster.client()
	const all, single = 10, 1
	errs := make(chan error, all)
	begin := func(n int) {
		for i := range n {
			go func() {
				_, err := c.Key(t.Context(), "v1", 1, &model.Grant{Session: model.SessionID(fmt.Sprint("s", i)), Proof: &model.Receipt{}})
				errs <- err
			}()
		}
	}
	begin(single)
	wait.Until(t, "a single call", func() bool { return c.Calls() == single })
	begin(all - single)
	<-reached
	close(hold)
	for range single {
		if err := <-errs; err != nil {
			t.Errorf("single request: %v", err)
		}
	}
	c.Close()
	refused := 0
	for range all - single {
		err := <-errs // nil if the request came late enough to be sent alone
		if err != nil {
			refused++
		}
		if err != nil && fault.KindOf(err) != fault.Unavailable {
			t.Errorf("waiting request: %v", err)
		}
	}
	if refused == 0 {
		t.Error("no request was refused")
	}
	before := o.requests.Load()
	if _, err := c.Key(t.Context(), "v1", 1, &model.Grant{}); fault.KindOf(err) != fault.Unavailable || err == nil {
		t.Errorf("after Close: %v", err)
	}
	if o.requests.Load() != before || c.Calls() != 0 || c.Waiting() != 0 {
		t.Errorf("after Close: %d requests before and %d now, %d calls, %d waiting", before, o.requests.Load(), c.Calls(), c.Waiting())
	}
	c.Close() // closing twice is harmless
}

// blockingOrigins is an empty list of origins. The first caller waits for the list until single is
// closed, the others until batch is closed.
type blockingOrigins struct {
	callers       atomic.Int64
	single, batch chan struct{}
}

func (o *blockingOrigins) Origins() []model.Node {
	if o.callers.Add(1) == 1 {
		<-o.single
	} else {
		<-o.batch
	}
	return nil
}

func TestCloseWaitsForCallsUnderWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		origins := &blockingOrigins{single: make(chan struct{}), batch: make(chan struct{})}
		c, err := upstream.New(upstream.Config{Origin: &tls.Config{}}, origins, nil, upstream.NewMetrics(prometheus.NewRegistry()))
		if err != nil {
			t.Fatal(err)
		}
		const all = 4
		var answered atomic.Int64
		for range all {
			go func() {
				if _, err := c.Key(t.Context(), "v1", 1, &model.Grant{}); fault.KindOf(err) != fault.Unavailable {
					t.Errorf("without an origin: %v", err)
				}
				answered.Add(1)
			}()
		}
		synctest.Wait()
		close(origins.single)
		time.Sleep(time.Second) // the next call begins a little later
		synctest.Wait()
		if n := origins.callers.Load(); n != 2 || answered.Load() != 1 {
			t.Fatalf("%d calls and %d answers, want a single request and a batch", n, answered.Load())
		}
		var closed atomic.Bool
		go func() { c.Close(); closed.Store(true) }()
		synctest.Wait() // all goroutines are blocked
		if closed.Load() {
			t.Error("Close did not wait for the batch")
		}
		close(origins.batch)
		synctest.Wait()
		if !closed.Load() || answered.Load() != all || c.Calls() != 0 {
			t.Errorf("after the batch: closed %t, %d answers, %d calls", closed.Load(), answered.Load(), c.Calls())
		}
	})
}

// Closing idle connections is not enough, because a busy one is not idle.
func TestRenewedClientDoesNotUseABusyOldConnection(t *testing.T) {
	cluster := newCluster(t)
	from, release := make(chan string, 8), make(chan struct{})
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) {
		from <- r.RemoteAddr
		if r.URL.Path == "/facts/videos/busy" {
			<-release
		}
		http.Error(rw, "", http.StatusNotFound)
	})
	c := cluster.client()
	ended := make(chan error, 1)
	go func() { _, err := c.Facts(t.Context(), "busy", false); ended <- err }()
	before := <-from
	c.Renew()
	if _, err := c.Facts(t.Context(), "other", false); fault.KindOf(err) != fault.NotFound {
		t.Errorf("call after Renew: %v", err)
	}
	if after := <-from; after == before {
		t.Error("the call used the old connection")
	}
	close(release)
	<-ended // may have timed out on a busy machine
}
