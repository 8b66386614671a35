package receipt

import (
	"encoding/binary"
	"encoding/json"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// keepFor is how long a node keeps its receipts.
const keepFor = 90 * 24 * time.Hour

// Journal keeps a node's signed receipts on disk, in chronological order.
type Journal struct {
	bucket *kv.Bucket
	log    *zap.Logger
}

// NewJournal makes a Journal in db.
func NewJournal(db *kv.DB, log *zap.Logger) *Journal {
	return &Journal{bucket: db.Bucket("receipt"), log: log.Named("receipt")}
}

// Put writes a receipt and returns its key.
func (j *Journal) Put(t *kv.Txn, r model.Receipt) ([]byte, error) {
	raw, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	key := append(binary.BigEndian.AppendUint64(nil, uint64(r.DecidedAt.UnixNano())), r.Signature...)
	return key, t.PutTTL(j.bucket, key, raw, keepFor)
}

// Get returns the JSON of a receipt by its key.
func (j *Journal) Get(key []byte) (json.RawMessage, error) { return j.bucket.Get(key) }
