package cache

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/codes"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxBlobBytes is the limit for one blob. On the highest rung of the ladder, a segment of 2 s
	// has a few megabytes.
	maxBlobBytes = 64 << 20
	// maxFills and maxFillBytes limit the fills under way and the memory that they hold. Prefetches start only
	// below half of each, because they may have to wait for their turn.
	maxFills     = 256
	maxFillBytes = 512 << 20
	// MaxFillTime is for one fill with all its retries. A fill ends sooner if a viewer gets no byte for fillSilence.
	MaxFillTime = 3 * time.Minute
	fillSilence = 30 * time.Second
	// The cache remembers for missingTTL that no node has a blob, for at most maxMissing blobs.
	missingTTL = 2 * time.Second
	maxMissing = 4096
)

// Config configures a Cache.
type Config struct {
	MemoryBytes int64
	DiskBytes   int64  // 0 to keep nothing on disk
	Dir         string // for the cache on disk alone; created if missing
	Reserve     int64  // free disk space that the node needs, in bytes; the cache leaves twice as much free
	// Queue is shared by the caches that fetch over the same link; nil for a queue of its own.
	Queue *priority.Queue
}

// Cache is safe for concurrent use. Run must be running for fills to work.
type Cache struct {
	memory     *memory
	disk       *disk // nil if the cache is in memory only
	multiBlock *multiBlock
	source     Source
	queue      *priority.Queue
	metrics    *Metrics
	log        *zap.Logger

	mu        sync.Mutex // guards the rest
	fills     map[string]*fill
	fillBytes int64 // of all fills under way
	recent    *recent
	missing   *simplelru.LRU[string, missing]
	running   sync.WaitGroup  // fills
	life      context.Context // parent of all fills
	end       context.CancelFunc
}

// missing remembers that no node has a blob.
type missing struct {
	err     error
	expires time.Time
}

// New returns a cache. It recovers what a previous process left on disk.
func New(cfg Config, source Source, log *zap.Logger, m *Metrics) (*Cache, error) {
	const op = "edge/content/cache.New"
	if cfg.MemoryBytes <= 0 || source == nil || log == nil || m == nil || cfg.DiskBytes > 0 && cfg.Dir == "" {
		return nil, fault.New(op, fault.Invalid, "memory size, source, log and metrics are required, and a folder if DiskBytes is set")
	}
	c := &Cache{source: source, multiBlock: newMultiBlock(), metrics: m, log: log.Named("cache"), fills: map[string]*fill{}}
	c.queue = cmp.Or(cfg.Queue, priority.NewQueue())
	c.missing, _ = simplelru.NewLRU[string, missing](maxMissing, nil) // fails only for a size below 1
	var err error
	if c.memory, err = newMemory(cfg.MemoryBytes, m); err != nil {
		return nil, fault.Wrap(op, err)
	}
	c.recent = newRecent(c.memory.largest, m.recentBytes)
	c.life, c.end = context.WithCancel(context.Background())
	if cfg.DiskBytes > 0 {
		health := &diskHealth{metrics: m, log: c.log}
		g, err := openGenerations(cfg.Dir, cfg.DiskBytes, cfg.Reserve, c.memory.has, m, c.log)
		if g == nil {
			return nil, fault.Wrap(op, err)
		}
		health.wrote(failing, err) // the generations that were opened can be used
		c.disk = &disk{blocks: g, health: health, metrics: m, log: c.log, queue: make(chan *fill, maxFills), timeout: readTimeout, reads: make(chan struct{}, maxReads)}
	}
	return c, nil
}

// Run writes fills to disk until ctx ends. Then it ends all fills and waits for them.
func (c *Cache) Run(ctx context.Context) error {
	if c.disk != nil {
		c.disk.run(ctx)
	} else {
		<-ctx.Done()
	}
	c.mu.Lock()
	c.end()
	c.mu.Unlock()
	c.running.Wait()
	if c.disk != nil {
		c.disk.close()
	}
	return nil
}

// Trouble returns why the cache does not use its disk, or "" if it does.
func (c *Cache) Trouble() (code, says string) {
	if c.disk == nil {
		return "", ""
	}
	return c.disk.health.trouble()
}

// Outcome is the result of a look-up, and a metric label.
type Outcome string

// Outcomes of a look-up.
const (
	Hit       Outcome = "hit"       // from memory
	DiskHit   Outcome = "disk"      // started a fill from disk
	Miss      Outcome = "miss"      // started a fill from another node
	Collapsed Outcome = "collapsed" // joined a fill under way
)

// Open finds a blob, joins its fill, or starts one. It does not wait for bytes. A hit in memory
// does not allocate.
//
// Ctx must last as long as the caller reads. A fill has the request id and trace of its first
// caller, but continues as long as any caller waits for it. When the last one has left, the fill
// is cancelled, unless half of the blob has arrived and there is room for a prefetch.
func (c *Cache) Open(ctx context.Context, blob model.Blob) (Object, Outcome, error) {
	if data := c.memory.get(blob.CID); data != nil && int64(len(data)) == blob.Size {
		c.metrics.hit.Inc()
		return Object{data: data, size: int64(len(data))}, Hit, nil
	}
	o, outcome, err := c.join(ctx, blob)
	if err == nil {
		c.metrics.lookup(outcome)
	}
	return o, outcome, err
}

type prefetching struct{}

// Prefetching marks a call of Open for which no viewer waits.
func Prefetching(ctx context.Context) context.Context {
	return context.WithValue(ctx, prefetching{}, true)
}

func isPrefetch(ctx context.Context) bool { return ctx.Value(prefetching{}) != nil }

// Fill fetches a blob into the cache, for prefetching. It waits until the blob is complete or ctx
// ends.
func (c *Cache) Fill(ctx context.Context, blob model.Blob) error {
	if c.memory.has(blob.CID) {
		return nil
	}
	o, _, err := c.join(Prefetching(ctx), blob)
	if err != nil || o.fill == nil {
		return err
	}
	select {
	case <-o.fill.done:
		return o.fill.failure()
	case <-ctx.Done():
		return fault.As("edge/content/cache.Fill", fault.Unavailable, ctx.Err())
	}
}

// Cold removes prefetched blobs that nobody watched from memory.
func (c *Cache) Cold(blobs []model.Blob) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, b := range blobs {
		c.recent.remove(b.CID)
		c.memory.remove(b.CID)
	}
}

// join joins the fill of a blob or starts one. Meanwhile, the blob may have arrived in memory.
func (c *Cache) join(ctx context.Context, blob model.Blob) (Object, Outcome, error) {
	const op = "edge/content/cache.join"
	if blob.Size < 0 || blob.Size > maxBlobBytes {
		return Object{}, "", fault.New(op, fault.TooLarge, "blob %s has %d bytes, limit %d", blob.CID, blob.Size, maxBlobBytes)
	}
	outcome := Miss
	if c.disk != nil && c.disk.has(blob.Blocks()[0].CID) {
		outcome = DiskHit
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if f := c.fills[blob.CID]; f != nil {
		f.addWaiter(ctx, func() { c.abandon(f) })
		return Object{fill: f, size: blob.Size}, Collapsed, nil
	}
	if data := c.memory.get(blob.CID); data != nil && int64(len(data)) == blob.Size {
		return Object{data: data, size: blob.Size}, Hit, nil
	}
	if data := c.recent.get(blob.CID, time.Now()); data != nil && int64(len(data)) == blob.Size {
		c.memory.add(blob.CID, data) // with each request, memory is more likely to keep it
		return Object{data: data, size: blob.Size}, Hit, nil
	}
	if m, ok := c.missing.Get(blob.CID); ok && time.Now().Before(m.expires) {
		return Object{}, "", fault.Wrap(op, m.err)
	}
	switch {
	case c.life.Err() != nil:
		return Object{}, "", fault.New(op, fault.Unavailable, "the node is stopping")
	case !c.hasRoom(blob, isPrefetch(ctx)):
		return Object{}, "", fault.New(op, fault.TooMany, "too many fills in progress (%d, %d bytes)", len(c.fills), c.fillBytes)
	}
	return Object{fill: c.start(ctx, blob), size: blob.Size}, outcome, nil
}

// hasRoom reports whether another fill may start. The caller holds c.mu.
func (c *Cache) hasRoom(blob model.Blob, prefetch bool) bool {
	fills, bytes := maxFills, int64(maxFillBytes)
	if prefetch {
		fills, bytes = fills/2, bytes/2
	}
	return len(c.fills) < fills && c.fillBytes+blob.Size <= bytes
}

// start starts a fill. The caller holds c.mu.
func (c *Cache) start(ctx context.Context, blob model.Blob) *fill {
	filling, cancel := context.WithTimeout(context.WithoutCancel(ctx), MaxFillTime)
	f := newFill(blob, c.queue.Add(), cancel)
	c.fills[blob.CID] = f
	c.fillBytes += blob.Size
	f.addWaiter(ctx, func() { c.abandon(f) })

	c.running.Go(func() {
		defer cancel()
		c.run(priority.With(filling, f.fetch), f)
	})
	return f
}

// abandon cancels a fill that nobody waits for, as Open describes. The next caller starts a new one.
func (c *Cache) abandon(f *fill) {
	c.mu.Lock()
	defer c.mu.Unlock()

	scarce := !c.hasRoom(f.blob, true) // it would continue as a prefetch
	if c.fills[f.blob.CID] == f && f.isAbandoned(scarce) {
		delete(c.fills, f.blob.CID)
		f.cancel()
	}
}

// run fetches one blob, and keeps it if its bytes are correct.
func (c *Cache) run(ctx context.Context, f *fill) {
	defer context.AfterFunc(c.life, f.cancel)()
	ctx, span := otel.Tracer("streamgate/edge/cache").Start(ctx, "fill")
	defer span.End()
	begun := time.Now()
	fetched, err := c.load(ctx, f)
	if err == nil {
		c.memory.add(f.blob.CID, f.buf)
		c.multiBlock.add(f.blob)
	}
	if err != nil {
		span.SetStatus(codes.Error, fault.KindOf(err).String())
	}
	if err != nil && fault.KindOf(err) == fault.Corrupt {
		c.log.Warn("fill was corrupt", zap.String("blob", f.blob.CID), zap.Error(err))
	}
	c.metrics.filled(c.remove(f, err), !fetched, time.Since(begun), len(f.buf))
	f.finish(err)
	if err == nil && f.trusted && c.disk != nil {
		c.disk.enqueue(f)
	}
}

// remove removes a fill that has ended. Under the same lock, it keeps the blob for late readers,
// so that nobody fetches it twice. It returns the outcome as a metric label.
func (c *Cache) remove(f *fill, err error) (outcome string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fillBytes -= f.blob.Size
	wanted := c.fills[f.blob.CID] == f
	if wanted {
		delete(c.fills, f.blob.CID)
	}
	switch {
	case err == nil:
		if f.hadSeveralWaiters() {
			c.recent.add(f.blob.CID, f.buf, time.Now())
		}
		return "ok"
	case !wanted:
		return "abandoned"
	case fault.KindOf(err) == fault.NotFound:
		c.missing.Add(f.blob.CID, missing{err, time.Now().Add(missingTTL)})
	}
	return fault.KindOf(err).String()
}

// load gets each block from the disk or, if it is not there, from the source.
func (c *Cache) load(ctx context.Context, f *fill) (fetched bool, err error) {
	const op = "edge/content/cache.load"
	for i, leaf := range f.blob.Blocks() {
		if c.disk != nil {
			if data := c.disk.get(ctx, leaf); data != nil {
				if err := f.addVerified(data); err != nil {
					return fetched, err
				}
				continue
			}
		}
		fetched = true
		b, err := newBlock(f, leaf)
		if err == nil {
			err = c.source.Fetch(ctx, f.blob, i, b)
		}
		if err != nil {
			return fetched, fault.Wrap(op, err)
		}
		if !b.verified {
			return fetched, fault.New(op, fault.Internal, "the source did not call Prove for block %s", leaf.CID)
		}
	}
	if int64(f.len()) != f.blob.Size {
		return fetched, fault.New(op, fault.Corrupt, "blob %s has %d bytes, want %d", f.blob.CID, f.len(), f.blob.Size)
	}
	return fetched, nil
}
