package store

import (
	"sync"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// maxJoined is the limit of batches in one transaction.
	maxJoined = 64
	// maxJoinedBytes is the limit of their small values, which count towards the size of a transaction.
	maxJoinedBytes = 512 << 10
)

// kvBackend stores the rows in a bucket of a Badger database.
//
// Each transaction costs several syncs of the disk, and a long video has tens of thousands of small segments. So batches that are
// written at the same time share a transaction.
type kvBackend struct {
	*kv.Bucket
	db   *kv.DB
	turn chan struct{} // has an element while a transaction is being written

	mu      sync.Mutex // guards waiting
	waiting []*pendingBatch
}

// pendingBatch is a batch that waits for a transaction.
type pendingBatch struct {
	Batch
	done chan error // capacity 1
}

// NewKV makes a backend from a bucket of db. db must be opened with Sync: the blocks of a packaged video must survive a
// power cut.
func NewKV(db *kv.DB, bucket string) Backend {
	return &kvBackend{Bucket: db.Bucket(bucket), db: db, turn: make(chan struct{}, 1)}
}

// Size reads the value, because Badger only estimates the size of large values. For a leaf it is a byte off.
func (k *kvBackend) Size(key []byte) (n int64, err error) {
	err = k.View(key, func(v []byte) error {
		n = int64(len(v))
		return nil
	})
	return n, err
}

// Write applies b in one transaction, together with the other batches that wait.
func (k *kvBackend) Write(b Batch) error {
	mine := &pendingBatch{Batch: b, done: make(chan error, 1)}
	k.mu.Lock()
	k.waiting = append(k.waiting, mine)
	k.mu.Unlock()
	for {
		select {
		case err := <-mine.done:
			return err
		case k.turn <- struct{}{}: // nobody is writing: write what has gathered
			k.write(k.next())
			<-k.turn
		}
	}
}

// next takes the batches for the next transaction.
func (k *kvBackend) next() []*pendingBatch {
	k.mu.Lock()
	defer k.mu.Unlock()
	n, size := 0, 0
	for n < min(len(k.waiting), maxJoined) && (n == 0 || size < maxJoinedBytes) {
		for _, p := range k.waiting[n].Put {
			size += len(p.Key) + min(len(p.Value), smallValue)
		}
		n++
	}
	out := k.waiting[:n:n]
	k.waiting = k.waiting[n:]
	return out
}

// smallValue is the size up to which a value counts towards the size of a transaction.
const smallValue = 4 << 10

// write writes batches together. If that fails, it writes each alone, so that no caller gets the error of another one.
func (k *kvBackend) write(all []*pendingBatch) {
	if len(all) > 1 && k.commit(all) == nil {
		for _, j := range all {
			j.done <- nil
		}
		return
	}
	for _, j := range all {
		j.done <- k.commit([]*pendingBatch{j})
	}
}

func (k *kvBackend) commit(all []*pendingBatch) error {
	return k.db.Update(func(t *kv.Txn) error {
		for _, b := range all {
			for _, p := range b.Put {
				if err := t.Put(k.Bucket, p.Key, p.Value); err != nil {
					return err
				}
			}
			for _, key := range b.Delete {
				if err := t.Delete(k.Bucket, key); err != nil {
					return err
				}
			}
		}
		return nil
	})
}
