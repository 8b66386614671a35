package lease

import (
	"cmp"
	"context"
	"crypto/x509"
	"strings"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	keyBytes = 16 // AES-128
	// rangeWindows is the size of a lease, and the most that origins grant: 18 hours with the default
	// segments. So one lease covers a whole file, and viewers can seek while no origin answers.
	rangeWindows = 1 << 14
	// maxLeases limits the leases, at 14 KiB for each hour of video. Further videos use single keys.
	maxLeases = 4096
)

// Request asks for a lease on the key windows from First on, at most Windows of them.
type Request struct {
	Video          model.VideoID
	First, Windows int
	GateDigest     string
	Revision       string       // of the keys that the edge has; empty for none
	Grant          *model.Grant // of the session whose proofs are presented
}

// Terms is an origin's answer to a Request.
type Terms struct {
	Keys     []byte // 16 bytes for each window; empty if Revision is that of the request
	Revision string
	Term     time.Duration
	LoginTTL time.Duration // how long after signing in a login gets keys; 0 for no limit
}

// Origins grants leases and single keys. An *edge/content/upstream.Client implements it.
type Origins interface {
	Lease(ctx context.Context, r Request) (Terms, error)
	Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error)
}

// Videos returns the facts of a published video, and fails with NotFound for any other.
type Videos interface {
	Video(ctx context.Context, id model.VideoID) (*model.PublicVideo, error)
}

// Sessions returns the latest grant of a session, nil if it has none.
type Sessions interface {
	CurrentGrant(id model.SessionID) *model.Grant
}

// Config configures a Store. All fields but Log are required. The functions must not block.
type Config struct {
	// Grace is how long keys are served after the video's origin has stopped answering.
	Grace time.Duration
	// Heard returns when the origin of a video last answered this edge, which asks it about once a second.
	Heard func(model.VideoID) time.Time
	// SignIn verifies a login, and SignerOf the signature of a proof.
	SignIn   func(model.Login, model.Wallet) (model.SignIn, error)
	SignerOf func(model.Receipt) (*x509.Certificate, error)
	Log      *zap.Logger
}

// Store has the leases of an edge. Safe for concurrent use.
type Store struct {
	cfg      Config
	origins  Origins
	videos   Videos
	sessions Sessions
	gates    *lru.Cache[*byte, gate]

	life  context.Context // of tasks
	end   context.CancelFunc
	tasks sync.WaitGroup // keepers and calls; added under mu, and only while life lasts

	mu     sync.Mutex // guards leases, and the fields of each
	leases map[scope]*lease
}

// New returns an empty store. The caller must call Run.
func New(cfg Config, origins Origins, videos Videos, sessions Sessions) *Store {
	cfg.Log = cmp.Or(cfg.Log, zap.NewNop()).Named("lease")
	s := &Store{cfg: cfg, origins: origins, videos: videos, sessions: sessions, leases: map[scope]*lease{}}
	s.gates, _ = lru.New[*byte, gate](maxLeases) // fails only for a size below 1
	s.life, s.end = context.WithCancel(context.Background())
	return s
}

// Run waits until ctx ends, and then drops all leases.
func (s *Store) Run(ctx context.Context) error {
	<-ctx.Done()
	s.mu.Lock()
	s.end()
	s.mu.Unlock()
	s.tasks.Wait()
	return nil
}

// Key returns the content key of a window for an active grant. Its errors are those of Origins.Key.
func (s *Store) Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error) {
	const op = "edge/content/lease.Key"
	if video.IsPreview() { // only its origin knows when a preview ends
		return s.origins.Key(ctx, video, window, g)
	}
	v, err := s.videos.Video(ctx, video)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	at, ok := s.scopeOf(v, g.File, window)
	if !ok {
		return s.origins.Key(ctx, video, window, g)
	}
	who, err := s.admit(v, at, g, time.Now())
	if fault.KindOf(err) == fault.Stale {
		if key, answered, refusal := s.secondOpinion(ctx, video, window, g); answered {
			return key, refusal
		}
		return nil, err // a watcher can renew the proof
	}
	if err != nil {
		return s.origins.Key(ctx, video, window, g)
	}
	l := s.join(at, g.Session)
	if l == nil {
		return s.origins.Key(ctx, video, window, g)
	}
	key, err := s.leased(ctx, l, window, g, who)
	switch {
	case err != nil:
		return nil, fault.Wrap(op, err)
	case key == nil:
		key, err = s.origins.Key(ctx, video, window, g)
	case s.knowsDomain(l, who):
		return key, nil
	default:
		single, answered, refusal := s.secondOpinion(ctx, video, window, g)
		if !answered {
			return key, nil
		}
		key, err = single, refusal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case err == nil:
		l.accepted(g.Session, who)
	case ofSession(err):
		l.refuse(g, err)
	}
	return key, err
}

// secondOpinion requests a single key in a case that the edge can also decide alone, so it does not wait for an origin
// that is away.
func (s *Store) secondOpinion(ctx context.Context, video model.VideoID, window int, g *model.Grant) (key []byte, answered bool, err error) {
	if s.silent(video, time.Now()) {
		return nil, false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, opinionWait)
	defer cancel()
	key, err = s.origins.Key(ctx, video, window, g)
	return key, err == nil || !noAnswer(err) && ctx.Err() == nil, err
}

// join adds a session to the viewers of a lease, which it creates if needed. It returns nil if there is no room.
func (s *Store) join(at scope, id model.SessionID) *lease {
	s.mu.Lock()
	defer s.mu.Unlock()
	l := s.leases[at]
	if l == nil {
		if len(s.leases) >= maxLeases || s.life.Err() != nil {
			return nil
		}
		l = &lease{scope: at, viewers: map[model.SessionID]standing{}, domains: map[string]bool{}}
		s.leases[at] = l
		s.tasks.Go(func() { s.keep(l) })
	}
	if _, ok := l.viewers[id]; !ok {
		l.viewers[id] = standing{}
	}
	l.watched = time.Now()
	return l
}

// leased returns a key of a lease, and waits for the lease if needed. Without key and error, an origin has to decide.
func (s *Store) leased(ctx context.Context, l *lease, window int, g *model.Grant, who model.SignIn) ([]byte, error) {
	const maxCalls = 2 // the first may have been made for a session that was refused, or before the file grew
	for calls := 0; ; calls++ {
		s.mu.Lock()
		now := time.Now()
		key := l.key(window)
		switch {
		case l.viewers[g.Session].excludes(g):
			s.mu.Unlock()
			return nil, nil
		case key != nil && s.inForce(l, now):
			if l.outlived(who, now) {
				key = nil
			}
			s.mu.Unlock()
			return key, nil
		case calls == maxCalls, now.Before(l.paused):
			s.mu.Unlock()
			return nil, nil
		}
		c := s.call(ctx, l, g, who)
		var slow <-chan time.Time            // nil: never
		if key != nil && s.inForce(l, now) { // unless the call ends the grace
			slow = time.After(renewalWait)
		}
		s.mu.Unlock()
		if c == nil {
			return nil, nil
		}
		select {
		case <-c.done:
		case <-slow:
			continue
		case <-ctx.Done():
			return nil, fault.As("edge/content/lease.leased", fault.Unavailable, ctx.Err())
		}
		if fault.KindOf(c.err) == fault.Unavailable { // a request for a single key would wait as long again
			s.mu.Lock()
			graced := l.key(window) != nil && s.inForce(l, time.Now())
			s.mu.Unlock()
			if !graced {
				return nil, c.err
			}
		}
	}
}

// ofSession reports whether an origin refused one session, and may accept others.
func ofSession(err error) bool {
	field := fault.FieldOf(err)
	return field == "/session" || field == "/login" || strings.HasPrefix(field, "/proof")
}
