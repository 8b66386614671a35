package outbox_test

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/reports/outbox"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// origins is two origins, of which one may be away. Each keeps an event once.
type origins struct {
	mu       sync.Mutex
	away     bool           // the origin of video "a"
	lose     bool           // the next answer is lost
	events   map[string]int // how often each event came, by its key
	last     model.Event
	received chan struct{}
}

func (o *origins) KeepEvents(_ context.Context, events []model.Event) ([]bool, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	done, err := make([]bool, len(events)), error(nil)
	for i, e := range events {
		if o.away && e.Video == "a" {
			err = fault.New("test", fault.Unavailable, "away")
			continue
		}
		o.events[e.Key]++
		o.last = e
		done[i] = true
	}
	if o.lose {
		o.lose = false
		return make([]bool, len(events)), fault.New("test", fault.Unavailable, "lost")
	}
	select {
	case o.received <- struct{}{}:
	default:
	}
	return done, err
}

func (o *origins) count() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.events)
}

func (o *origins) set(fn func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	fn()
}

// await waits until the origins have n events.
func (o *origins) await(t *testing.T, n int) {
	t.Helper()
	late := time.After(time.Minute)
	for o.count() < n {
		select {
		case <-o.received:
		case <-late:
			t.Fatalf("the origins have %d events, want %d", o.count(), n)
		}
	}
}

// start runs an outbox in dir and returns a function that stops it.
func start(t *testing.T, dir string, to *origins) (box *outbox.Outbox, stop func()) {
	t.Helper()
	db, err := kv.Open(kv.Config{Dir: dir, Sync: true, CacheBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	box, err = outbox.New(outbox.Config{Region: "eu", Receipts: receipt.NewJournal(db, zap.NewNop()), Origins: to, DB: db, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- box.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return box, stop
}

func revocation(video model.VideoID, i int) model.Report {
	return model.Report{Type: model.AccessRevoked, Time: time.Now(), Video: video, Session: model.SessionID(fmt.Sprint("s", i)), Sentence: "the pass was sold", Took: 17 * time.Millisecond,
		Receipt: &model.Receipt{Decision: model.Revoked, Video: video, BlockNumber: uint64(i), DecidedAt: time.Now(), Signature: fmt.Sprint(video, i)}}
}

func TestFloodOfRevocationsIsNeitherLostNorDelaysSessions(t *testing.T) {
	to := &origins{events: map[string]int{}, received: make(chan struct{}, 1)}
	box, _ := start(t, t.TempDir(), to)
	const flood = 10_000
	begun := time.Now()
	for i := range flood {
		box.Record(revocation("a", i))
	}
	t.Logf("%d revocations recorded in %v", flood, time.Since(begun))
	to.await(t, flood)
	t.Logf("at the origin after %v", time.Since(begun))
	var data model.AccessData
	if err := json.Unmarshal(to.last.Data, &data); err != nil || data.Sentence != "the pass was sold" || data.TookMS != 17 || len(data.Receipt) == 0 || to.last.Region != "eu" {
		t.Errorf("%+v %+v %v", to.last, data, err)
	}
}

func TestEventsSurviveAnAbsentOriginAndARestart(t *testing.T) {
	to := &origins{events: map[string]int{}, away: true, received: make(chan struct{}, 1)}
	dir := t.TempDir()
	box, stop := start(t, dir, to)
	const n = 1500
	for i := range n {
		box.Record(revocation("a", i))
	}
	box.Record(revocation("b", 0))
	box.Record(revocation("preview-x", 0)) // no event
	to.await(t, 1)                         // another origin gets its events meanwhile
	stop()
	to.set(func() { to.away, to.lose = false, true })
	_, stop = start(t, dir, to)
	to.await(t, n+1)
	stop()
	_, stop = start(t, dir, to)
	stop()
	// The answer to one batch was lost, so it came twice. All others came once.
	twice := 0
	for key, times := range to.events {
		if twice += times - 1; times > 2 {
			t.Errorf("event %s came %d times", key, times)
		}
	}
	if twice > model.MaxEvents {
		t.Errorf("%d events came twice, want at most %d", twice, model.MaxEvents)
	}
}

// Each edge that knows a session reports its end.
func TestEndOfASessionHasTheSameKeyOnAllEdges(t *testing.T) {
	to := &origins{events: map[string]int{}, received: make(chan struct{}, 1)}
	for range 2 {
		box, stop := start(t, t.TempDir(), to)
		box.Record(model.Report{Type: model.ViewingEnded, Time: time.Now(), Video: "a", Session: "s", Reason: "closed", Open: time.Minute})
		<-to.received
		stop()
	}
	if to.count() != 1 {
		t.Errorf("%v", to.events)
	}
}

// A viewer may continue an unused session at another edge, where it ends later.
func TestEndOfAnUnusedSessionDoesNotHideItsRealEnd(t *testing.T) {
	to := &origins{events: map[string]int{}, received: make(chan struct{}, 1)}
	box, _ := start(t, t.TempDir(), to)
	for _, reason := range []string{model.Unused, "closed"} {
		box.Record(model.Report{Type: model.ViewingEnded, Time: time.Now(), Video: "a", Session: "s", Reason: reason, Open: time.Minute})
	}
	to.await(t, 2)
}

func TestDamagedEventDoesNotHoldBackLaterOnes(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	to := &origins{events: map[string]int{}, received: make(chan struct{}, 1)}
	rows := db.Bucket("event_outbox")
	var keys, values [][]byte
	for i := range model.MaxEvents + 1 {
		keys, values = append(keys, binary.BigEndian.AppendUint64(nil, uint64(i+1))), append(values, []byte("damaged"))
	}
	values[model.MaxEvents] = []byte(`{"type":"viewing.ended","video":"b","key":"k"}`)
	if err := rows.PutAll(keys, values); err != nil {
		t.Fatal(err)
	}
	box, err := outbox.New(outbox.Config{Receipts: receipt.NewJournal(db, zap.NewNop()), Origins: to, DB: db, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	box.SendOld(t.Context())
	if to.events["k"] != 1 {
		t.Errorf("sent: %v", to.events)
	}
	if !box.SendOld(t.Context()) {
		t.Error("events are left")
	}
}
