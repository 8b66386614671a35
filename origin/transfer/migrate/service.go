package migrate

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
)

// maxRequest limits the JSON of a Request.
const maxRequest = 64 << 10

// Request asks a node to move.
type Request struct {
	Target
	DryRun bool `json:"dry_run,omitempty"` // only check whether it could
	Force  bool `json:"force,omitempty"`   // do not wait for shows
}

// What an origin can be doing, in Status.
const (
	Idle    = "idle"
	Moving  = "moving"
	Failed  = "failed"
	Done    = "moved"
	Checked = "checked" // the answer to a dry run
)

// Status is how far an origin is.
type Status struct {
	State    string    `json:"state"`
	Progress *Progress `json:"progress,omitempty"`
	Summary  *Summary  `json:"summary,omitempty"`
	Target   *Target   `json:"target,omitempty"` // of a finished move
	Error    string    `json:"error,omitempty"`
}

// moveRequest is a request and a channel that closes once the move has started.
type moveRequest struct {
	Request
	begun chan struct{}
}

// ErrMoved ends Service.Run when the origin is at the destination. It must start again there.
var ErrMoved = errors.New("the origin has moved to a shared database")

// Service moves a running origin on request.
type Service struct {
	conf     conf.Config
	origin   Origin // without Commit
	log      *zap.Logger
	dest     *Destination // after the move; only Run writes it
	requests chan moveRequest

	mu     sync.Mutex // guards all below
	status Status
	stop   context.CancelFunc // ends the move; nil if there is none
}

// NewService makes a Service, which works while Run is running.
func NewService(c conf.Config, o Origin, log *zap.Logger) *Service {
	return &Service{conf: c, origin: o, log: log, requests: make(chan moveRequest), status: Status{State: Idle}}
}

// Run carries out what is asked for until ctx ends or the origin has moved.
func (s *Service) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case to := <-s.requests:
			ctx, cancel := context.WithCancel(ctx)
			s.set(func(st *Status) { *st, s.stop = Status{State: Moving}, cancel })
			close(to.begun)
			sum, err := s.run(ctx, to.Request)
			cancel()
			if err == nil {
				s.log.Info("the origin has moved", zap.Int("videos", sum.Videos), zap.Duration("writers_waited", sum.Held))
				return ErrMoved
			}
			s.log.Warn("migration failed, the origin keeps its current storage", zap.Error(err))
		}
	}
}

// Destination returns where the origin is, after Run has ended with ErrMoved.
func (s *Service) Destination() *Destination { return s.dest }

func (s *Service) run(ctx context.Context, to Request) (Summary, error) {
	from := s.origin
	if to.Force {
		from.Shows = nil
	}
	dest, sum, err := Run(ctx, s.conf, to.Target, from, s.log, func(p Progress) { s.set(func(st *Status) { st.Progress = &p }) })
	s.dest = dest
	s.set(func(st *Status) {
		s.stop = nil
		*st = Status{State: Moving, Progress: &Progress{Step: Restart}} // State answers when the node has started again
		if err != nil {
			*st = Status{State: Failed, Error: fault.Detail(err)}
			if ctx.Err() != nil {
				st.Error = "stopped; run it again to resume"
			}
		}
	})
	return sum, err
}

func (s *Service) set(change func(*Status)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.status)
}

// Run moves an origin to a target, and returns the destination. C is the configuration before the move.
func Run(ctx context.Context, c conf.Config, to Target, from Origin, log *zap.Logger, report func(Progress)) (*Destination, Summary, error) {
	if err := from.checkHistory(ctx); err != nil {
		return nil, Summary{}, err
	}
	dest, err := prepare(ctx, c, to, log)
	if err != nil {
		return nil, Summary{}, err
	}
	dir, keepContent := c.Node.DataDir, from.ContentMover == nil
	state, err := begin(dir)
	if err == nil {
		err = dest.check(ctx, state.ID, keepContent)
	}
	if err == nil {
		state.Target = to
		err = state.write(dir) // the id first, so that the next run knows the destination
	}
	if err == nil {
		err = dest.claim(ctx, state.ID, keepContent)
	}
	var sum Summary
	if err == nil {
		from.Log = log
		from.Commit = func(sum Summary) error {
			moved := state
			moved.MovedAt, moved.Summary = time.Now().UTC().Truncate(time.Second), sum
			err := moved.write(dir)
			if err != nil { // the file can be there nevertheless, and the next start would believe it
				err = errors.Join(err, state.write(dir))
			}
			return err
		}
		sum, err = Move(ctx, from, dest, report)
	}
	if err != nil {
		return nil, sum, errors.Join(err, dest.Close())
	}
	return dest, sum, nil
}

// prepare opens the destination, if the origin can work with it.
func prepare(ctx context.Context, c conf.Config, to Target, log *zap.Logger) (*Destination, error) {
	const op = "origin/transfer/migrate.prepare"
	if was := c.Origin.Content.URL; was != "" && was != to.ContentURL {
		return nil, fault.New(op, fault.Invalid, "the content of this origin is in %s already, and stays there: leave the bucket out, or name the same one", was)
	}
	to.Apply(&c)
	if err := c.Validate(); err != nil {
		return nil, fault.New(op, fault.Invalid, "the origin could not start with the new settings: %w", err)
	}
	return Open(ctx, c, log)
}

// Check reports whether an origin could move to a target, and how much it has.
func Check(ctx context.Context, c conf.Config, to Target, from Origin, log *zap.Logger) (sum Summary, err error) {
	if err := from.checkHistory(ctx); err != nil {
		return sum, err
	}
	dest, err := prepare(ctx, c, to, log)
	if err != nil {
		return sum, err
	}
	defer func() { err = errors.Join(err, dest.Close()) }()
	state, err := ReadState(c.Node.DataDir)
	if err != nil {
		return sum, err
	}
	if err := dest.check(ctx, state.ID, from.ContentMover == nil); err != nil {
		return sum, err
	}
	if err := dest.probe(ctx); err != nil {
		return sum, err
	}
	return from.Size(ctx)
}

// ServeHTTP answers GET with the Status. POST asks for a move, and DELETE stops it.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.Method {
	case http.MethodDelete:
		s.mu.Lock()
		if s.stop != nil {
			s.stop()
		}
		s.mu.Unlock()
	case http.MethodPost:
		var in Request
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&in); err != nil {
			fault.WriteProblem(w, fault.ProblemOf(fault.As("origin/transfer/migrate.ServeHTTP", fault.Invalid, err)))
			return
		}
		if in.DryRun {
			s.check(w, r, in.Target)
			return
		}
		begun := make(chan struct{})
		select {
		case s.requests <- moveRequest{in, begun}:
			<-begun
		case <-r.Context().Done():
			return
		case <-time.After(time.Second): // a move is under way, and its status is the answer
		}
	}
	answer(w, s.now())
}

func (s *Service) now() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

func (s *Service) check(w http.ResponseWriter, r *http.Request, to Target) {
	if s.now().State == Moving {
		answer(w, Status{State: Failed, Error: "a migration is already running"})
		return
	}
	sum, err := Check(r.Context(), s.conf, to, s.origin, s.log)
	if err != nil {
		answer(w, Status{State: Failed, Error: fault.Detail(err)})
		return
	}
	answer(w, Status{State: Checked, Summary: &sum})
}

// ServeHTTP answers for an origin that has moved before it started.
func (s State) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	answer(w, Status{State: Done, Summary: &s.Summary, Target: &s.Target})
}

func answer(w http.ResponseWriter, st Status) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(st) // fails only if the client is gone
}
