package cache

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// readTimeout is how long a viewer waits for the disk before the block is requested from
	// another node. It is many times as long as a normal read, but shorter than a visible stall.
	readTimeout = 300 * time.Millisecond
	// maxReads limits concurrent reads, because reads do not end while the disk hangs.
	maxReads = 64
	// maxQueued limits the bytes that wait to be written. Above it, fills are not written to disk.
	maxQueued = 64 << 20
)

// digestBytes is a SHA-256 digest.
type digestBytes = [sha256.Size]byte

// disk keeps raw blocks by their hash. If it fails, blocks come from other nodes. Each block is
// verified when it is read, so that no incomplete or damaged block is served.
type disk struct {
	blocks  *generations
	health  *diskHealth
	metrics *Metrics
	log     *zap.Logger
	queue   chan *fill
	queued  atomic.Int64  // bytes
	timeout time.Duration // readTimeout; longer in tests, because a busy machine can be as slow as a disk that hangs
	reads   chan struct{}
	pending sync.WaitGroup
}

// has reports whether a block is on disk. It may still turn out to be corrupt.
func (d *disk) has(cid string) bool {
	want, err := digest(cid)
	return err == nil && len(want) == sha256.Size && d.blocks.find(digestBytes(want)) != nil
}

// get returns a verified block, or nil if there is none.
func (d *disk) get(ctx context.Context, leaf model.Leaf) []byte {
	want, err := digest(leaf.CID)
	if err != nil || len(want) != sha256.Size {
		return nil
	}
	key := digestBytes(want)
	e := d.blocks.find(key)
	if e == nil {
		return nil
	}
	data := d.read(ctx, e, key, leaf)
	if data != nil {
		e.used.Store(true)
	}
	return data
}

// peek is like get, but does not count as a request.
func (d *disk) peek(ctx context.Context, cid string, want []byte) []byte {
	if len(want) != sha256.Size {
		return nil
	}
	key := digestBytes(want)
	e := d.blocks.find(key)
	if e == nil {
		return nil
	}
	return d.read(ctx, e, key, model.Leaf{CID: cid, Size: e.size - entryOverhead})
}

// read reads a block, with a timeout.
func (d *disk) read(ctx context.Context, e *entry, key digestBytes, leaf model.Leaf) []byte {
	if !d.health.mayRead(time.Now()) {
		return nil
	}
	select {
	case d.reads <- struct{}{}:
	default:
		return nil // the disk hangs or is overloaded
	}
	result := make(chan []byte, 1)
	d.pending.Go(func() {
		defer func() { <-d.reads }()
		result <- d.load(e, key, leaf)
	})
	timeout := time.NewTimer(d.timeout)
	defer timeout.Stop()
	select {
	case data := <-result:
		return data
	case <-timeout.C:
		d.health.didRead(slow, fault.New("edge/content/cache.disk", fault.Unavailable, "a read took longer than %v", d.timeout))
	case <-ctx.Done():
	}
	return nil
}

// load reads and verifies a block. The database maps its files into memory, so an I/O error
// appears as a memory fault. It must end only this read, and not the process.
func (d *disk) load(e *entry, key digestBytes, leaf model.Leaf) (data []byte) {
	debug.SetPanicOnFault(true) // for this goroutine, which ends with the read
	defer func() {
		if p := recover(); p != nil {
			data = nil
			d.metrics.corrupt.Inc()
			d.blocks.giveUp(e.gen)
			d.health.didRead(failing, fault.New("edge/content/cache.disk", fault.Unavailable, "reading %s: %v", e.gen.dir, p))
		}
	}()
	data, err := e.gen.read(key)
	switch {
	case err != nil && fault.KindOf(err) != fault.NotFound:
		d.blocks.forget(key, e)
		d.health.didRead(failing, err)
		return nil
	case err != nil: // its generation was just removed, or the process was killed before the block was on disk
		d.blocks.forget(key, e)
		return nil
	}
	sum := sha256.Sum256(data)
	if int64(len(data)) != leaf.Size || subtle.ConstantTimeCompare(sum[:], key[:]) != 1 {
		d.metrics.corrupt.Inc()
		d.log.Warn("block on disk was corrupt", zap.String("block", leaf.CID))
		d.blocks.forget(key, e)
		return nil
	}
	d.health.didRead("", nil)
	return data
}

// enqueue queues the blocks of a fill for writing. It drops them if the disk cannot keep up.
func (d *disk) enqueue(f *fill) {
	size := int64(len(f.buf))
	if d.queued.Add(size) <= maxQueued {
		select {
		case d.queue <- f:
			return
		default:
		}
	}
	d.queued.Add(-size)
	d.metrics.dropped.Inc()
	d.health.wrote(slow, fault.New("edge/content/cache.disk", fault.Unavailable, "the write backlog exceeds %d MiB", maxQueued>>20))
}

// run writes queued fills until ctx ends.
func (d *disk) run(ctx context.Context) {
	for {
		select {
		case f := <-d.queue:
			d.write(f)
		case <-ctx.Done():
			return
		}
	}
}

// close writes the rest of the queue and closes the files.
func (d *disk) close() {
	for len(d.queue) > 0 {
		d.write(<-d.queue)
	}
	d.pending.Wait()
	d.blocks.close()
}

// write writes the blocks of a fill that are not on disk yet.
func (d *disk) write(f *fill) {
	defer d.queued.Add(-int64(len(f.buf)))
	if !d.health.mayWrite(time.Now()) {
		d.metrics.dropped.Inc()
		return
	}
	reason, err := failing, error(nil)
	rest := f.buf
	for _, leaf := range f.blob.Blocks() {
		var want []byte
		if want, err = digest(leaf.CID); err != nil {
			break
		}
		if reason, err = d.blocks.put(digestBytes(want), rest[:leaf.Size], f.blob.CID); err != nil {
			break
		}
		rest = rest[leaf.Size:]
	}
	if err != nil {
		d.metrics.dropped.Inc()
		err = fmt.Errorf("blob %s: %w", f.blob.CID, err)
	}
	d.health.wrote(reason, err)
}
