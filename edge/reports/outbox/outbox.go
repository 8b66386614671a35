// Package outbox persists the decisions of an edge's sessions: the signed receipts, and the events
// for the origins.
//
// Sessions call Record, which only appends to a queue in memory. Run writes the queue to disk in
// batches, with one sync each, and immediately sends each event to the origin of its video. An
// event stays on disk until an origin acknowledges it, so it survives a restart of either node.
// Delivery is at least once; origins deduplicate by the event's key.
package outbox

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// maxQueue is how many decisions may wait for the disk: more than an edge has sessions, because one
	// event may end all of them.
	maxQueue = 250_000
	// maxStored limits the events that no origin has yet. Each takes about 400 bytes besides its receipt.
	maxStored = 1_000_000
	// writeBatch is how many decisions are written with one sync.
	writeBatch = 500
	// writeDelay is how long a decision waits for others. Viewers are notified meanwhile, before the disk
	// is busy.
	writeDelay = 20 * time.Millisecond
	// keepFor is how long an event waits for an origin. Origins keep events for as long.
	keepFor = 30 * 24 * time.Hour
	// countEvery is how often a full outbox looks for events that have expired.
	countEvery = 10 * time.Minute
)

// Config configures an Outbox. All fields are required.
type Config struct {
	Region   string
	Receipts *receipt.Journal
	Origins  Origins
	DB       *kv.DB // must sync its writes
	Log      *zap.Logger
}

// Outbox keeps receipts and events. Safe for concurrent use.
type Outbox struct {
	Config
	rows    *kv.Bucket // number, key of the receipt -> event without its receipt
	counted time.Time  // the last count. Only the writer uses it

	mu      sync.Mutex // guards the rest
	queue   []model.Report
	lost    int // reports for which the queue had no room
	stored  int // number of rows
	number  uint64
	arrived chan struct{} // capacity 1; has a value when the queue does
	written chan struct{} // capacity 1; has a value when there are new rows
}

// New opens the outbox in cfg.DB.
func New(cfg Config) (*Outbox, error) {
	const op = "edge/reports/outbox.New"
	if cfg.Receipts == nil || cfg.Origins == nil || cfg.DB == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	cfg.Log = cfg.Log.Named("outbox")
	o := &Outbox{Config: cfg, rows: cfg.DB.Bucket("event_outbox"), arrived: make(chan struct{}, 1), written: make(chan struct{}, 1)}
	err := o.rows.Sizes(func(key []byte, _ int64) {
		o.stored++
		o.number = binary.BigEndian.Uint64(key)
	})
	return o, fault.Wrap(op, err)
}

// Record queues a decision. It does not block, so session actors can call it.
func (o *Outbox) Record(r model.Report) {
	o.mu.Lock()
	if len(o.queue) < maxQueue {
		o.queue = append(o.queue, r)
	} else {
		o.lost++
	}
	o.mu.Unlock()
	wake(o.arrived)
}

func wake(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Run writes and sends until ctx ends, then writes the rest of the queue.
func (o *Outbox) Run(ctx context.Context) error {
	var sender sync.WaitGroup
	defer sender.Wait()
	sender.Go(func() { o.send(ctx) })
	for {
		select {
		case <-o.arrived:
			select {
			case <-time.After(writeDelay):
			case <-ctx.Done():
			}
			o.writeAll()
		case <-ctx.Done():
			o.writeAll()
			return nil
		}
	}
}

func (o *Outbox) writeAll() {
	for {
		o.mu.Lock()
		all := o.queue
		o.queue = nil
		lost := o.lost
		o.lost = 0
		o.mu.Unlock()
		if lost > 0 {
			o.Log.Error("decisions were dropped: the disk is too slow", zap.Int("decisions", lost))
		}
		if len(all) == 0 {
			return
		}
		for len(all) > 0 {
			n := min(len(all), writeBatch)
			o.write(all[:n])
			all = all[n:]
		}
	}
}

// write writes reports with one sync.
func (o *Outbox) write(reports []model.Report) {
	o.mu.Lock()
	first, room := max(o.number+1, uint64(time.Now().UnixNano())), maxStored-o.stored
	o.mu.Unlock()
	if room < len(reports) && time.Since(o.counted) > countEvery {
		room = maxStored - o.count()
	}
	added, dropped := 0, 0
	err := o.DB.Update(func(t *kv.Txn) error {
		added, dropped = 0, 0
		for i, r := range reports {
			var ref []byte
			if r.Receipt != nil && r.Receipt.Signature != "" {
				var err error
				if ref, err = o.Receipts.Put(t, *r.Receipt); err != nil {
					return err
				}
			}
			if r.Video.IsPreview() {
				continue // creators' previews are no events
			}
			if added == room {
				dropped++
				continue
			}
			raw, err := json.Marshal(eventOf(r, o.Region))
			if err != nil {
				return err
			}
			if err := t.PutTTL(o.rows, append(binary.BigEndian.AppendUint64(nil, first+uint64(i)), ref...), raw, keepFor); err != nil {
				return err
			}
			added++
		}
		return nil
	})
	if err != nil {
		o.Log.Error("decisions were not written", zap.Error(err), zap.Any("decisions", reports))
		return
	}
	if dropped > 0 {
		o.Log.Error("events were dropped: the queue for the origins is full", zap.Int("events", dropped), zap.Int("limit", maxStored))
	}
	o.mu.Lock()
	o.number = first + uint64(len(reports))
	o.stored += added
	o.mu.Unlock()
	wake(o.written)
}

// count counts the rows, because those that expire leave without notice.
func (o *Outbox) count() int {
	o.counted = time.Now()
	n := 0
	if err := o.rows.Sizes(func([]byte, int64) { n++ }); err != nil {
		o.Log.Error("counting queued events failed", zap.Error(err))
		return maxStored
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.stored = n
	return n
}
