package voucher

import (
	"encoding/json"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// maxBytes limits the copies, because anybody can make a passkey and sign in with it.
	maxBytes = 250_000_000
	// maxLife is the same as at an origin.
	maxLife = 32 * 24 * time.Hour
	// recountEvery is how often a full store looks for the room that expired copies have left.
	recountEvery = time.Minute
)

// Copies are the vouchers on this edge's disk. Safe for concurrent use.
type Copies struct {
	rows  *kv.Bucket
	limit int64 // maxBytes, except in tests

	mu      sync.Mutex // guards the rest
	bytes   int64      // at the last count, plus all that was written since
	counted time.Time
}

// OpenCopies returns the copies in a database.
func OpenCopies(db *kv.DB) (*Copies, error) {
	c := &Copies{rows: db.Bucket("voucher_copy"), limit: maxBytes}
	return c, c.count()
}

// Put stores a copy. It fails with TooMany if the store is full.
func (c *Copies) Put(v model.VoucherCopy) error {
	const op = "edge/access/voucher.Put"
	left := time.Until(v.Until)
	if left <= 0 || left > maxLife || len(v.Signature) > model.MaxSignatureBytes {
		return fault.New(op, fault.Invalid, "voucher with a signature of %d bytes, to be kept for %v", len(v.Signature), left)
	}

	raw, err := json.Marshal(v)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if err := c.reserve(int64(len(raw))); err != nil {
		return err
	}

	id := v.ID()
	return fault.Wrap(op, c.rows.PutTTL(id[:], raw, left))
}

// Get returns a voucher, or fails with NotFound.
func (c *Copies) Get(id model.VoucherID) (v model.VoucherCopy, err error) {
	err = c.rows.View(id[:], func(raw []byte) error { return json.Unmarshal(raw, &v) })
	return v, fault.Wrap("edge/access/voucher.Get", err)
}

func (c *Copies) reserve(bytes int64) error {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.bytes+bytes > c.limit && time.Since(c.counted) >= recountEvery {
		if err := c.count(); err != nil {
			return err
		}
	}
	if c.bytes+bytes > c.limit {
		return fault.New("edge/access/voucher.Put", fault.TooMany, "this edge has no room for more logins: try again later")
	}

	c.bytes += bytes
	return nil
}

func (c *Copies) count() error {
	var total int64
	if err := c.rows.Sizes(func(_ []byte, size int64) { total += size }); err != nil {
		return fault.Wrap("edge/access/voucher.count", err)
	}
	c.bytes, c.counted = total, time.Now()
	return nil
}
