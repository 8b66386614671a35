package archive

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"sync"
	"sync/atomic"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// Uploads stores uploaded archives; *upload.Server implements it.
type Uploads interface {
	Lookup(id string) (upload.Info, error)
	List() []upload.Info
	Hold(ctx context.Context, id, creator string) (i upload.Info, release func(), err error)
	Settle(id string, outcome json.RawMessage) error
}

// Inbox imports uploaded archives on request. The caller keeps Run running. It is safe for concurrent use.
type Inbox struct {
	archiver *Archiver
	uploads  Uploads
	took     func()
	log      *zap.Logger
	ctx      context.Context // context of all imports
	cancel   context.CancelFunc
	wg       sync.WaitGroup

	mu       sync.Mutex          // guards closed, attempts and the entries of attempts except their counters
	closed   bool                // no new imports
	attempts map[string]*attempt // by upload: the running import, or the last one if it failed
}

// attempt is one attempt to import an archive.
type attempt struct {
	running bool
	outcome outcome
	checked atomic.Int64
}

// NewInbox makes an inbox, which calls took after each imported video.
func NewInbox(a *Archiver, uploads Uploads, took func(), log *zap.Logger) (*Inbox, error) {
	if a == nil || uploads == nil || took == nil || log == nil {
		return nil, fault.New("origin/transfer/archive.NewInbox", fault.Invalid, "an argument is nil")
	}
	i := &Inbox{archiver: a, uploads: uploads, took: took, log: log, attempts: map[string]*attempt{}}
	i.ctx, i.cancel = context.WithCancel(context.Background())
	return i, nil
}

// Run waits until ctx ends, then stops all imports. The uploads are kept, so the next process can import them.
func (i *Inbox) Run(ctx context.Context) error {
	<-ctx.Done()
	i.mu.Lock()
	i.closed = true
	i.mu.Unlock()
	i.cancel()
	i.wg.Wait()
	return nil
}

// Start starts the import of a creator's complete archive. If began is true, ended is called once from another goroutine.
// If the same import is already running, began is false and err is nil.
func (i *Inbox) Start(ctx context.Context, id, creator string, asNew bool, ended func(model.VideoID, error)) (began bool, err error) {
	const op = "origin/transfer/archive.Start"
	if a, err := i.Get(id, creator); err == nil && a.State == Importing {
		if a.New != asNew {
			return false, fault.New(op, fault.Conflict, "archive %s is already being imported, new=%v", id, a.New)
		}
		return false, nil
	}
	info, release, err := i.uploads.Hold(ctx, id, creator)
	if err != nil {
		return false, fault.Wrap(op, err)
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.closed {
		release()
		return false, fault.New(op, fault.Unavailable, "this origin is stopping")
	}
	i.prune()
	t := &attempt{running: true, outcome: outcome{New: asNew}}
	i.attempts[id] = t
	i.wg.Go(func() {
		in, err := i.run(info, t, asNew)
		i.end(id, t, in, err)
		release()
		ended(in.Video.ID, err)
	})
	return true, nil
}

// prune forgets attempts whose uploads are deleted. The caller holds the lock.
func (i *Inbox) prune() {
	for id, t := range i.attempts {
		if _, err := i.uploads.Lookup(id); err != nil && !t.running {
			delete(i.attempts, id)
		}
	}
}

// run imports the archive's file.
func (i *Inbox) run(info upload.Info, t *attempt, asNew bool) (Imported, error) {
	f, err := os.Open(info.Path)
	if err != nil {
		return Imported{}, fault.As("origin/transfer/archive.run", fault.Unavailable, err)
	}
	defer f.Close()
	var as model.VideoID
	if asNew {
		as = idFor(info.ID)
	}
	in, err := i.archiver.take(i.ctx, &counted{f, t}, info.Creator, as)
	if err == nil {
		i.took()
	}
	return in.Brief(), err
}

// end stores the outcome of an import. The upload is still held.
func (i *Inbox) end(id string, t *attempt, in Imported, err error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	t.running = false
	switch {
	case err == nil:
		t.outcome.Result = &in
		i.log.Info("archive imported", zap.String("upload", id), zap.String("video", string(in.Video.ID)), zap.Int("blocks", in.Blocks), zap.Int("blocks_known", in.Known))
	default:
		p := fault.ProblemOf(err)
		t.outcome.Problem = &p
		i.log.Warn("archive not imported", zap.String("upload", id), zap.Bool("refused", final(err)), zap.Error(err))
	}
	if err != nil && !final(err) {
		return
	}
	raw, err := json.Marshal(t.outcome)
	if err == nil {
		err = i.uploads.Settle(id, raw)
	}
	if err != nil {
		// The upload is kept, and this attempt is remembered until the process ends. Repeating the import gives
		// the same result.
		i.log.Error("outcome of an import not stored", zap.String("upload", id), zap.Error(err))
		return
	}
	delete(i.attempts, id)
}

// final reports whether an import failed because of the archive itself, so that another attempt
// would fail too.
func final(err error) bool {
	switch fault.KindOf(err) {
	case fault.Invalid, fault.Unsupported, fault.TooLarge:
		return true
	}
	return false
}

// counted counts the bytes read from an archive's file. It returns disk errors as Unavailable, because they are not the
// archive's fault.
type counted struct {
	f *os.File
	t *attempt
}

// Read reads from the file and counts the bytes.
func (c *counted) Read(p []byte) (int, error) {
	n, err := c.f.Read(p)
	c.t.checked.Add(int64(n))
	if err != nil && err != io.EOF { //nolint:errorlint // io.Reader promises io.EOF itself
		err = fault.As("origin/transfer/archive.Read", fault.Unavailable, err)
	}
	return n, err
}
