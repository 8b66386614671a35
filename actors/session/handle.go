package session

import (
	"context"
	"encoding/json"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/sharedtimer"
)

// Defaults of Config, and fixed limits.
const (
	defaultTTL          = time.Hour
	defaultLinger       = 10 * time.Minute
	defaultPatience     = 500 * time.Millisecond // docs/deciding.md promises this bound
	defaultAttempt      = 2 * time.Second
	defaultOpenWithin   = 3 * time.Second
	defaultUnused       = time.Minute // longer than a paused player waits between requests
	defaultMaxPerWallet = 16
	defaultMaxPerEdge   = 100_000 // about 5 KiB each (BenchmarkWeight)

	retryMin = 100 * time.Millisecond
	retryMax = 5 * time.Second

	// Questions under way at once, by lane. Questions that may end a right do not queue behind
	// openings, nor openings behind routine ones.
	maxUrgent  = 512
	maxOpening = 256
	maxRoutine = 64

	tickEvery = 100 * time.Millisecond // how often the age of the chains' heads is checked
)

// Config configures a Service. Zero durations and limits mean the defaults.
type Config struct {
	Node model.NodeName
	// Gate parses and validates a gate's JSON.
	Gate func(json.RawMessage) (model.Gate, error)
	// CatalogConfirmed returns a moment before every change of the catalog that is being reported or still unreported, zero
	// if it knows none. OriginSilence returns for how long no origin has answered. They must not block. Nil means no delay.
	CatalogConfirmed func() time.Time
	OriginSilence    func() time.Duration
	// OriginGrace is how long videos play while no origin answers.
	OriginGrace time.Duration
	// AwaitAwake wakes chains, and waits until they are confirmed often enough for a max_staleness, or ctx ends. LogsRead
	// returns the latest period of which all changes of a chain have been reported. Both may be nil.
	AwaitAwake func(ctx context.Context, chains []model.ChainID, staleness time.Duration)
	LogsRead   func(model.ChainID) model.Period

	TTL          time.Duration // of a session, from its opening or latest renewal; 1 h
	Linger       time.Duration // how long the reason is kept why a session ended; 10 min, or TTL if that is less
	Patience     time.Duration // how long a new decision may take before the session is suspended; 500 ms
	Attempt      time.Duration // how long one question to a watcher may take; 2 s
	OpenWithin   time.Duration // how long opening may take; 3 s
	Unused       time.Duration // after so long without a request, a session with a seat ends; 1 min
	MaxPerWallet int           // live sessions of a wallet; one more closes the oldest; 16
	MaxPerEdge   int           // sessions that have not ended; one more is refused; 100,000
}

func (c Config) withDefaults() Config {
	set := func(d *time.Duration, to time.Duration) {
		if *d == 0 {
			*d = to
		}
	}
	set(&c.TTL, defaultTTL)
	set(&c.Linger, min(defaultLinger, c.TTL))
	set(&c.Patience, defaultPatience)
	set(&c.Attempt, defaultAttempt)
	set(&c.OpenWithin, defaultOpenWithin)
	set(&c.Unused, defaultUnused)
	if c.CatalogConfirmed == nil {
		c.CatalogConfirmed = time.Now
	}
	if c.OriginSilence == nil {
		c.OriginSilence = func() time.Duration { return 0 }
	}
	if c.MaxPerWallet == 0 {
		c.MaxPerWallet = defaultMaxPerWallet
	}
	if c.MaxPerEdge == 0 {
		c.MaxPerEdge = defaultMaxPerEdge
	}
	return c
}

// Denied is the error of kind Forbidden that Open returns when the gate refuses. The verdict says which
// rule failed and what would satisfy it. Find it with errors.As.
type Denied struct {
	Verdict model.Verdict
	Receipt model.Receipt // signed
}

// Error returns the verdict's reason.
func (d *Denied) Error() string { return d.Verdict.Reason }

// Service runs all sessions of an edge. Safe for concurrent use.
type Service struct {
	cfg     Config
	ports   Ports
	root    *actor.RootContext
	log     *zap.Logger
	metrics *Metrics
	spawner *spawner
	pace    timing // shared by all sessions: read-only

	tickets *ticketTable
	index   *index
	gates   *gateLoader
	urgent  chan struct{} // the lanes: one slot for each question under way
	opening chan struct{}
	routine chan struct{}
	ended   endedContexts

	rechecks  recheckQueue  // rights that are due for a recheck
	batches   chan struct{} // one slot for each recheck batch under way
	gateQueue gateQueue     // sessions that wait to ask about a new gate

	alarms sharedtimer.Clock // rings the alarms of all sessions
	ticks  atomic.Int64      // ticks of Run since the start: a cheap clock

	waiting atomic.Int64 // see Waiting

	tasks *task.Set // questions, and loading of gates

	asking   singleflight.Group // identical questions share an answer
	adopting singleflight.Group // concurrent calls with the same ticket share a session
}

// New makes a Service on an actor system. Sessions are suspended by time only while Run is running.
func New(cfg Config, system *actor.ActorSystem, ports Ports, log *zap.Logger, m *Metrics) (*Service, error) {
	const op = "actors/session.New"
	cfg = cfg.withDefaults()
	switch {
	case cfg.Node == "":
		return nil, fault.At(op, fault.Invalid, "Node", "empty")
	case cfg.Gate == nil:
		return nil, fault.At(op, fault.Invalid, "Gate", "nil")
	case system == nil || log == nil || m == nil:
		return nil, fault.New(op, fault.Invalid, "system, log and metrics are required")
	case ports.Decider == nil || ports.Videos == nil || ports.Views == nil || ports.Signer == nil || ports.Audit == nil,
		ports.Tickets == nil || ports.Seats == nil || ports.Vouchers == nil || ports.Closings == nil || ports.Hurry == nil:
		return nil, fault.New(op, fault.Invalid, "all ports are required")
	case cfg.TTL < 0 || cfg.Linger < 0 || cfg.Patience < 0 || cfg.Attempt < 0 || cfg.OpenWithin < 0 || cfg.Unused < 0 || cfg.MaxPerWallet < 0 || cfg.MaxPerEdge < 0:
		return nil, fault.New(op, fault.Invalid, "negative duration or limit")
	}
	loads, err := newGateLoader()
	if err != nil {
		return nil, fault.As(op, fault.Internal, err)
	}
	log = log.Named("session")
	s := &Service{
		cfg: cfg, ports: ports, root: system.Root, log: log, metrics: m,
		pace:    timing{Patience: cfg.Patience, OpenWithin: cfg.OpenWithin, RetryMin: retryMin, RetryMax: retryMax},
		tickets: newTicketTable(), index: newIndex(), gates: loads,
		urgent: make(chan struct{}, maxUrgent), opening: make(chan struct{}, maxOpening), routine: make(chan struct{}, maxRoutine),
		batches: make(chan struct{}, maxBatches),
		ended:   newEndedContexts(),
		tasks:   task.NewSet(),
	}
	// A session whose actor panics is closed, not restarted: its state is lost.
	onPanic := actor.NewOneForOneStrategy(0, 0, func(reason any) actor.Directive {
		log.Error("session panicked", zap.Any("reason", reason))
		return actor.StopDirective
	})
	s.spawner = newSpawner(actor.WithMailbox(actor.UnboundedLockfree()), actor.WithGuardian(onPanic))
	return s, nil
}

// Info returns the session's status. It fails with NotFound if the session does not exist or is no
// longer kept.
func (s *Service) Info(id model.SessionID) (model.SessionInfo, error) {
	e, err := s.find("actors/session.Info", id)
	if err != nil {
		return model.SessionInfo{}, err
	}
	s.use(e) // the event stream calls this every few seconds

	grant := e.grant.Load()
	info := s.withHead(*e.info.Load(), grant.Chains)
	if !e.inDoubt.Load() {
		info.ConfirmedUntil = s.confirmedUntil(grant, info.RightEndsAt)
	}
	return info, nil
}

// Wallet returns the wallet that the session belongs to.
func (s *Service) Wallet(id model.SessionID) (model.Wallet, error) {
	e, err := s.find("actors/session.Wallet", id)
	if err != nil {
		return model.Wallet{}, err
	}
	return e.wallet, nil
}

// Listed is a session in the creator's list.
type Listed struct {
	model.SessionInfo
	Wallet   model.Wallet `json:"wallet"`
	OpenedAt time.Time    `json:"opened_at"`
}

// List returns the live sessions of a video on this edge, in no particular order.
func (s *Service) List(video model.VideoID) []Listed {
	var out []Listed
	for _, e := range s.index.ofVideo(video) {
		if info := e.info.Load(); info != nil {
			out = append(out, Listed{SessionInfo: *info, Wallet: e.wallet, OpenedAt: e.opened.Round(0).UTC()})
		}
	}
	return out
}

// Count returns how many sessions on this edge have not ended.
func (s *Service) Count() int { return s.index.count() }

// Subscribe returns a channel with the session's current status and then each change. The channel holds
// only the newest one, so a slow reader skips states and delays nobody. It is closed after the final
// status, or by the returned function, which must be called.
func (s *Service) Subscribe(id model.SessionID) (<-chan model.SessionInfo, func(), error) {
	e, err := s.find("actors/session.Subscribe", id)
	if err != nil {
		return nil, nil, err
	}
	return e.subscribe()
}

// AtEnd runs do once the session has reached a final state, at once if it already has. The session's
// actor calls it, so do must not block.
func (s *Service) AtEnd(id model.SessionID, do func()) error {
	e, err := s.find("actors/session.AtEnd", id)
	if err != nil {
		return err
	}
	e.onEnd(do)
	return nil
}

// Grant returns the grant of a ticket, nil if there is none. Request handlers call it for every
// segment, so it uses no mailbox and allocates nothing. The State of a grant that is not Active says
// why. Responses served under an Active grant must stop when its Context ends.
func (s *Service) Grant(t model.Ticket) *model.Grant {
	e := s.tickets.find(t)
	if e == nil {
		return nil
	}
	s.use(e)
	if now := s.ticks.Load(); e.played.Load() != now {
		e.played.Store(now)
	}
	return e.grant.Load()
}

// use notes that the viewer is active. It writes only once per tick, so that parallel requests do not
// contend for the cache line.
func (s *Service) use(e *entry) {
	if now := s.ticks.Load(); e.used.Load() != now {
		e.used.Store(now)
	}
}

// find returns a session that was admitted.
func (s *Service) find(op string, id model.SessionID) (*entry, error) {
	e := s.index.find(id)
	if e == nil || e.info.Load() == nil {
		return nil, fault.New(op, fault.NotFound, "no such session")
	}
	return e, nil
}

func (s *Service) withHead(info model.SessionInfo, chains []model.ChainID) model.SessionInfo {
	if len(chains) > 0 {
		info.Block = s.ports.Views.Head(chains[0]).Number
	}
	return info
}
