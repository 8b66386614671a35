package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// The pause after a failed backup doubles between these.
	minRetry, maxRetry = time.Minute, 15 * time.Minute
	// lateFactor times the interval without a backup is a problem.
	lateFactor = 2
)

// ServiceConfig configures a Service.
type ServiceConfig struct {
	// MayPrune, if not nil, returns false while the database may be behind: expired backups can have what it lacks.
	MayPrune func() bool
	// Revision, if not nil, grows with changes that are treated as calls of Prompt.
	Revision func() int

	// Open is nil while there is no destination, and Place names what it opens. MoveTo changes both, under Service.mu.
	Open  func(context.Context) (*Archive, error)
	Place string

	// IsEmpty says that the site has neither videos nor passes. Without a backup, it then counts as new.
	IsEmpty bool

	Source Source
	Every  time.Duration // 0 for backups on request alone
	Keep   time.Duration // 0 for ever
	State  *kv.Bucket    // remembers the last backup
	Log    *zap.Logger
}

// Service makes the backups of a running origin, regularly and on request, one at a time.
type Service struct {
	cfg     ServiceConfig
	metrics *Metrics
	asked   chan struct{} // capacity 1

	prompting sync.Mutex // guards prompts, and orders the writes of its row
	prompts   int        // counts the calls of Prompt

	mu     sync.Mutex // guards the rest
	status Status
	last   lastBackup
	choice Choice
	abort  func()        // cancels the running backup
	failed string        // why the last backup that has ended is incomplete; empty if it is not
	retry  time.Duration // the pause after it
}

// Health is what the site's checks need to know.
type Health struct {
	Status
	Every time.Duration
	// Failure says why the last attempt made no backup. Unlike Error it outlasts a restart, and the next attempt.
	Failure string
	// BeganAnew is set if the last backup found its destination empty, although the one before had gone there.
	BeganAnew bool
}

// Status is what a Service does and has done. Run counts the backups since the start.
type Status struct {
	Run      int       `json:"run"`
	Running  bool      `json:"running"`
	Progress *Progress `json:"progress,omitempty"`
	Last     *Summary  `json:"last,omitempty"`  // the last complete backup
	Error    string    `json:"error,omitempty"` // of the last run
}

// Summary describes a backup.
type Summary struct {
	ID      string    `json:"id"`
	Node    string    `json:"node"`
	Began   time.Time `json:"began"`
	Ended   time.Time `json:"ended"`
	Videos  int       `json:"videos"`
	Bytes   int64     `json:"bytes"`
	Sent    int64     `json:"sent"`
	Damaged []string  `json:"damaged,omitempty"` // videos with blocks that the origin could not read
}

// lastBackup is the stored Summary.
type lastBackup struct {
	Summary
	Place     string `json:"place,omitempty"` // a digest of the destination
	BeganAnew bool   `json:"began_anew,omitempty"`
	Revision  int    `json:"revision,omitempty"` // from before it began
	// Follows is set for a prompt backup: when the last regular one ended.
	Follows time.Time `json:"follows,omitzero"`
}

func (l lastBackup) isPrompt() bool { return !l.Follows.IsZero() }

func (l lastBackup) regularEnd() time.Time {
	if l.isPrompt() {
		return l.Follows
	}
	return l.Ended
}

// Summary summarizes a backup.
func (s Snapshot) Summary() Summary {
	out := Summary{ID: s.ID, Node: string(s.Node), Began: s.Began, Ended: s.Ended, Videos: s.Videos(), Bytes: s.Bytes(), Sent: s.Sent}
	for _, g := range s.Groups {
		if g.Damaged > 0 && len(out.Damaged) < maxProblems {
			out.Damaged = append(out.Damaged, Problem{Kind: g.Kind, Name: g.Name, Title: g.Title, Says: "damaged at the origin"}.String())
		}
	}
	return out
}

// The keys of the rows in ServiceConfig.State.
const lastKey, failureKey, promptsKey, choiceKey = "last", "failure", "prompts", "choice"

type storedFailure struct {
	Reason string `json:"reason"`
	After  string `json:"after"` // the id of the last complete backup
}

// NewService makes a Service, which works while Run is running.
func NewService(cfg ServiceConfig, m *Metrics) (*Service, error) {
	s := &Service{cfg: cfg, metrics: m, asked: make(chan struct{}, 1), abort: func() {}}
	s.exportInterval()

	var failure storedFailure
	rows := map[string]any{lastKey: &s.last, failureKey: &failure, promptsKey: &s.prompts, choiceKey: &s.choice}
	for key, into := range rows {
		raw, err := cfg.State.Get([]byte(key))
		if err != nil && fault.KindOf(err) != fault.NotFound {
			return nil, fault.Wrap("origin/transfer/backup.NewService", err)
		}
		if json.Valid(raw) {
			_ = json.Unmarshal(raw, into) // else it is as if there was none
		}
	}

	if s.last.ID != "" {
		s.status.Last = new(s.last.Summary)
		m.last.Set(float64(s.status.Last.Ended.Unix()))
	}
	if failure.After == s.last.ID {
		s.failed = failure.Reason
	}
	if cfg.IsEmpty && s.last.ID == "" && s.choice == Expected {
		s.choose(Awaited)
	}
	return s, nil
}

// Run makes backups until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	for {
		isPrompt, err := s.awaitDue(ctx)
		if err != nil {
			return nil
		}
		s.make(ctx, isPrompt)
	}
}

// make makes a backup and deletes expired ones.
func (s *Service) make(ctx context.Context, isPrompt bool) {
	ctx, abort := context.WithCancel(ctx)
	defer abort()

	var cfg ServiceConfig
	s.change(func(st *Status) {
		select {
		case <-s.asked: // this backup also answers a request that came with its due time
			isPrompt = false
		default:
		}

		cfg = s.cfg
		s.abort = abort
		st.Run++
		st.Running = true
		st.Error = ""
	})

	var done *Summary
	var err error
	if cfg.Open != nil {
		done, err = s.create(ctx, cfg, isPrompt)
	}
	if cfg.Open == nil || ctx.Err() != nil {
		s.change(func(st *Status) {
			st.Running, st.Progress = false, nil
			st.Error = "the backup was stopped, because the origin stops or its destination has changed"
		})
		return
	}

	s.metrics.run(err, done)
	if err != nil {
		s.cfg.Log.Error("backup failed", zap.Error(err))
	}
	if done == nil {
		s.storeFailure(err)
	}

	s.change(func(st *Status) {
		st.Running, st.Progress = false, nil
		if err != nil {
			st.Error = fault.Detail(err)
		}

		if done != nil {
			st.Last = done
			s.failed, s.retry = "", 0
		} else {
			s.failed, s.retry = st.Error, min(max(2*s.retry, minRetry), maxRetry)
		}
	})
}

// storeFailure needs no counterpart: the row ends with the next complete backup.
func (s *Service) storeFailure(failure error) {
	s.mu.Lock()
	after := s.last.ID
	s.mu.Unlock()

	s.store(failureKey, storedFailure{Reason: fault.Detail(failure), After: after})
}

// store may use the disk's reserve, because a full disk is when backups matter. If even that is gone, the backup still
// counts, and a restart makes another.
func (s *Service) store(key string, value any) {
	if err := s.put(key, value); err != nil {
		s.cfg.Log.Warn("result of backup not stored", zap.Error(err))
	}
}

func (s *Service) put(key string, value any) error {
	raw, _ := json.Marshal(value) // has only text, numbers and the clock's times
	return s.cfg.State.Update(func(t *kv.Txn) error {
		t.SetPriority(kv.Critical)
		return t.Put(s.cfg.State, []byte(key), raw)
	})
}

// Health returns what the service has done.
func (s *Service) Health() Health {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Health{Status: s.status, Every: s.cfg.Every, Failure: s.failed, BeganAnew: s.last.BeganAnew}
}

// Retry repeats the last backup now, if it has failed or shown a problem.
func (s *Service) Retry() {
	h := s.Health()
	isSuspect := h.BeganAnew || (h.Last != nil && len(h.Last.Damaged) > 0)
	if (h.Failure != "" || isSuspect) && !h.Running {
		s.ask()
	}
}

func (s *Service) ask() {
	select {
	case s.asked <- struct{}{}:
	default: // somebody else has asked for the same
	}
}

func (s *Service) create(ctx context.Context, cfg ServiceConfig, isPrompt bool) (*Summary, error) {
	a, err := cfg.Open(ctx)
	if err != nil {
		return nil, err
	}
	earlier, err := a.List(ctx, "")
	if err != nil {
		return nil, err
	}

	var previous lastBackup
	s.change(func(*Status) { previous = s.last })
	isPrompt = isPrompt && slices.Contains(earlier, previous.ID) // otherwise the destination has lost something

	revision := s.revision()
	report := func(p Progress) { s.change(func(st *Status) { st.Progress = &p }) }
	made, err := a.create(ctx, s.cfg.Source, report, isPrompt)
	if err != nil {
		return nil, err
	}
	sum := made.Summary()
	digest := sha256.Sum256([]byte(cfg.Place))
	last := lastBackup{Summary: sum, Place: hex.EncodeToString(digest[:8]), Revision: revision}
	last.BeganAnew = len(earlier) == 0 && last.Place == previous.Place
	if isPrompt {
		last.BeganAnew = previous.BeganAnew
		last.Follows = previous.regularEnd()
	}
	s.change(func(*Status) {
		s.last = last
		s.choose(Expected)
	})

	s.cfg.Log.Info("backup made", zap.String("backup", sum.ID), zap.Int("videos", sum.Videos), zap.Int64("bytes", sum.Bytes), zap.Int64("sent", sum.Sent),
		zap.Duration("took", sum.Ended.Sub(sum.Began)))
	s.store(lastKey, last)

	mayDelete := s.cfg.Keep > 0 && (s.cfg.MayPrune == nil || s.cfg.MayPrune())
	switch {
	case mayDelete && isPrompt && previous.isPrompt():
		// Prune deletes its parts later, and also this record if the destination refuses now.
		_ = a.objects.Delete(ctx, snapshotFolder+previous.ID)
	case mayDelete && !isPrompt:
		var n int
		if n, err = a.Prune(ctx, s.cfg.Source.Node, s.cfg.Keep); n > 0 {
			s.cfg.Log.Info("expired backups deleted", zap.Int("backups", n))
		}
	}
	return &sum, err
}

func (s *Service) change(fn func(*Status)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fn(&s.status)
}

// Status returns what the service does and has done.
func (s *Service) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// Check warns if regular backups fail.
func (s *Service) Check() []health.Reason {
	st := s.Health()
	hasRecent := st.Last != nil && time.Since(st.Last.Ended) < lateFactor*s.cfg.Every
	if !s.IsOn() || s.cfg.Every == 0 || st.Failure == "" || hasRecent {
		return nil
	}
	return []health.Reason{{Code: "backup-too-old", Says: "there is no recent backup of this origin: " + st.Failure, Warning: true,
		Fix: "Correct the backup settings or repair the destination. 'streamgate backup create' retries immediately"}}
}

// ServeHTTP answers GET with the Status. POST asks for a backup, which begins after the current one, and
// answers with the Run to wait for.
func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !s.IsOn() {
		http.NotFound(w, r)
		return
	}

	st := s.Status()
	if r.Method == http.MethodPost {
		s.ask()
		st = Status{Run: st.Run + 1, Running: true}
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(st) // fails only if the client is gone
}
