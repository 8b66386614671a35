package postgres_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

func TestLongReadEndsIfItsServerIsCutOff(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	link := server.NewLink(t)
	db, lease := open(t, link.URL, "origin-1", 2*time.Second)
	defer db.Close()
	b, keys := db.Bucket("b"), make([][]byte, 200) // more than a page
	for i := range keys {
		keys[i] = []byte{byte(i)}
	}
	if err := b.PutAll(keys, keys); err != nil {
		t.Fatal(err)
	}
	lease.SetQueryTimeout(500 * time.Millisecond)
	var once sync.Once
	err := b.ScanAll(func(_, _ []byte) (bool, error) {
		once.Do(link.Strand)
		return true, nil
	})
	if fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the read ends with %v", err)
	}
}

// When PostgreSQL begins to fail, all connections are replaced.
func TestReadsThatWaitGetANewConnection(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	db, lease := open(t, server.URL+"&pool_max_conns=1", "origin-1", 2*time.Second)
	defer db.Close()
	b := db.Bucket("b")
	if err := b.Put([]byte("k"), nil); err != nil {
		t.Fatal(err)
	}
	begun, end, ended := make(chan struct{}), make(chan struct{}), make(chan error)
	go func() {
		ended <- lease.View(func(kv.Reader) error {
			close(begun)
			<-end
			return nil
		})
	}()
	<-begun
	for range 3 {
		go func() { _, err := b.Get([]byte("k")); ended <- err }()
		go func() { ended <- lease.View(func(kv.Reader) error { return nil }) }()
	}
	readOnly(t, server, "on")
	noticesReadOnly(t, lease)
	close(end)
	for range 7 {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}
}

func TestNodeThatMayNotLeadFollowsTheOthers(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	asked := make(chan struct{}, 100)
	may := func(ctx context.Context) bool { // as for a bucket that does not answer
		asked <- struct{}{}
		<-ctx.Done()
		return false
	}
	waits, err := postgres.Open(ctx, postgres.Config{URL: server.URL, Node: "origin-1", Log: zap.NewNop(), LeaseTime: time.Second, May: may})
	if err != nil {
		t.Fatal(err)
	}
	defer waits.Close()
	leaders, ended := make(chan postgres.Leader, 10), make(chan error, 1)
	go func() { ended <- waits.Lead(ctx, func(l postgres.Leader) { leaders <- l }) }()
	<-asked
	other, _ := open(t, server.URL, "origin-2", time.Minute)
	defer other.Close()
	select {
	case l := <-leaders:
		if l.Node != "origin-2" {
			t.Errorf("the leader is %+v", l)
		}
	case <-time.After(30 * time.Second):
		t.Error("the node does not notice that another one leads")
	}
	stop()
	if err := <-ended; err == nil {
		t.Error("a node that may not lead leads")
	}
}

func TestNodeThatStopsDoesNotLead(t *testing.T) {
	t.Parallel()
	server := pgtest.Start(t)
	ctx, stop := context.WithCancel(t.Context())
	e, err := postgres.Open(ctx, postgres.Config{URL: server.URL, Node: "origin-1", Log: zap.NewNop(),
		May: func(context.Context) bool { stop(); return false }})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if err := e.Lead(ctx, nil); fault.KindOf(err) != fault.Unavailable || e.Leads() {
		t.Errorf("%v, leads %t", err, e.Leads())
	}
}
