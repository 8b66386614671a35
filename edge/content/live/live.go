package live

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// linger is how long a show is followed after the last request for it.
	linger = 30 * time.Second
	// firstWait is how long the first viewers wait for an origin that sends nothing.
	firstWait = 8 * time.Second
)

// Upstream reaches origins and relays; *upstream.Client implements it.
type Upstream interface {
	// FollowShow opens the stream of a show, which fails if the origin falls silent.
	FollowShow(ctx context.Context, id model.VideoID, withBytes bool) (io.ReadCloser, error)
	HasRelay(id model.VideoID) bool
	AlertDeputy(ctx context.Context, id model.VideoID)
	FetchInShow(ctx context.Context, at upstream.InShow, blob model.Blob, i int, sink cache.Sink) error
}

// View is a show at one moment.
type View struct {
	*hls.Head
	// Outdated is closed when there is a newer view.
	Outdated chan struct{}
	made     sync.Map
}

// Once returns what is made from a view under a name, so that all viewers share it.
func Once[T any](v *View, name string, build func() T) T {
	get, ok := v.made.Load(name)
	if !ok {
		get, _ = v.made.LoadOrStore(name, sync.OnceValue(build))
	}
	return get.(func() T)()
}

// Shows has the views of shows. Safe for concurrent use.
type Shows struct {
	upstream  Upstream
	blobs     Blobs
	log       *zap.Logger
	followed  sync.Map     // of *follower, by id
	following atomic.Int64 // how many of them run
	wanted    chan *follower
}

type follower struct {
	id       model.VideoID
	view     atomic.Pointer[View] // without a Head until the origin has answered
	used     atomic.Int64         // Unix time
	received atomic.Int64         // bytes
	demand   demand

	getsBytes atomic.Bool // in its present stream, unless the link is slow
	relayedAt moment      // when another edge last asked for a part
	changedAt moment      // when the kind of stream last changed
	// When the relay last asked this edge to stand by, and when it began to.
	alertedAt, deputySince moment
}

// moment is a time that is safe for concurrent use. The zero value is long ago.
type moment struct{ at atomic.Pointer[time.Time] }

func (m *moment) setNow() { m.at.Store(new(time.Now())) }

func (m *moment) isWithin(d time.Duration) bool {
	at := m.at.Load()
	return at != nil && time.Since(*at) < d
}

// New returns Shows that follow nothing yet. The caller must call KeepIn, and then Run.
func New(up Upstream, log *zap.Logger) *Shows {
	return &Shows{upstream: up, log: log, wanted: make(chan *follower, 64)}
}

// KeepIn sets the cache whose source s is.
func (s *Shows) KeepIn(blobs Blobs) { s.blobs = blobs }

// Run follows shows until ctx ends.
func (s *Shows) Run(ctx context.Context) error {
	var followers sync.WaitGroup
	defer followers.Wait()
	for {
		select {
		case <-ctx.Done():
			return nil
		case f := <-s.wanted:
			followers.Go(func() { s.follow(ctx, f) })
		}
	}
}

// View returns the newest view of a show that the catalog lists as running.
func (s *Shows) View(ctx context.Context, id model.VideoID) (*View, error) {
	f := s.followerOf(id)
	f.awaitHead(ctx)
	if v := f.view.Load(); v.Head != nil {
		return v, nil
	}
	return nil, fault.New("edge/content/live.View", fault.Unavailable, "show %s is interrupted: try again", id)
}

// awaitHead waits for the first head as long as it keeps arriving. It lists all segments, so it can have megabytes.
func (f *follower) awaitHead(ctx context.Context) {
	v := f.view.Load()
	if v.Head != nil {
		return
	}

	for range linger / firstWait {
		before := f.received.Load()
		select {
		case <-v.Outdated:
			return
		case <-ctx.Done():
			return
		case <-time.After(firstWait):
		}
		if f.received.Load() == before {
			return
		}
	}
}

// Last returns the newest view of a show that is still followed, or nil. It does not prolong that.
func (s *Shows) Last(id model.VideoID) *View {
	if f, ok := s.followed.Load(id); ok {
		if v := f.(*follower).view.Load(); v.Head != nil {
			return v
		}
	}
	return nil
}

func (s *Shows) followerOf(id model.VideoID) *follower {
	known, ok := s.followed.Load(id)
	if !ok {
		f := &follower{id: id}
		f.view.Store(&View{Outdated: make(chan struct{})})
		known, ok = s.followed.LoadOrStore(id, f)
	}
	f := known.(*follower)
	if now := time.Now().Unix(); f.used.Load() != now {
		f.used.Store(now)
	}
	if !ok {
		select {
		case s.wanted <- f:
		default: // Run has ended, or is behind: the next request tries again
			s.followed.Delete(id)
		}
	}
	return f
}

func (f *follower) idle() bool { return time.Since(time.Unix(f.used.Load(), 0)) > linger }

func (f *follower) publish(h *hls.Head) {
	close(f.view.Swap(&View{Head: h, Outdated: make(chan struct{})}).Outdated)
}
