package passive

import (
	"cmp"
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// Codes of the warnings in a node's readiness.
const (
	Code      = "passive-copy"
	RivalCode = "second-copy"
)

const (
	// readEvery is how soon a running node notices its activation.
	readEvery  = time.Second
	probeEvery = 15 * time.Second
	// rivalLasts is how long another copy is reported after its last sign of life.
	rivalLasts = 3 * probeEvery
	// maxSkew is the age at which a probe is no sign of life, because whoever has the old address can replay it.
	maxSkew = 5 * time.Minute
)

// Guard has the decision with which an origin's roles were built. Safe for concurrent use. A nil Guard is never
// passive.
type Guard struct {
	conf  conf.Config
	log   *zap.Logger
	key   prover
	state State
	rival atomic.Pointer[rival]
}

// rival is another copy that runs, and has served as the site.
type rival struct {
	address string
	seenAt  time.Time
}

// Open decides whether an origin is passive. A copy first looks for its original, unless it has done so before and
// players are waiting for a restart.
func Open(ctx context.Context, c conf.Config, isRestart bool, log *zap.Logger) (*Guard, error) {
	key, err := newProver(c)
	if err != nil {
		return nil, err
	}

	g := &Guard{conf: c, log: log, key: key, state: Read(c)}
	isDecided := g.IsPassive() || g.state.IsActivated || (isRestart && g.state.WasActive)
	if !isDecided {
		if g.state, err = g.look(ctx); err != nil {
			return nil, err
		}
	}

	if reason := g.state.Reason(); reason != "" {
		log.Warn("this restored copy is passive", zap.String("reason", reason), zap.String("fix", remedy))
	}
	return g, nil
}

// look asks for the original, and stores what follows from that.
func (g *Guard) look(ctx context.Context) (State, error) {
	s := Read(g.conf)
	if !s.looksForOriginal() {
		return s, nil
	}
	address, err := s.FindOriginal(ctx, g.conf)
	if err != nil {
		return s, err
	}

	s = Read(g.conf) // it may have been activated meanwhile
	switch isActive := s.Reason() == ""; {
	case s.IsActivated && address != "":
		g.rival.Store(&rival{address, time.Now()})
	case isActive && address != "":
		s.AnsweredAt = address
		return s, s.Write(g.conf)
	case isActive && !s.WasActive && ctx.Err() == nil:
		s.WasActive = true
		return s, s.Write(g.conf)
	}
	return s, nil
}

// Run calls rebuild when the origin becomes passive or active, until ctx ends.
func (g *Guard) Run(ctx context.Context, rebuild func()) error {
	if g.state.ID == "" && !g.IsPassive() { // it was never restored
		<-ctx.Done()
		return nil
	}

	reads, probes := time.Tick(readEvery), time.Tick(probeEvery)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-probes:
			if _, err := g.look(ctx); err != nil {
				g.log.Error("search for the original failed", zap.Error(err))
			}
		case <-reads:
		}

		if isPassive := Read(g.conf).Reason() != ""; isPassive != g.IsPassive() {
			rebuild()
		}
	}
}

// IsPassive reports whether the origin must leave the outside world unchanged.
func (g *Guard) IsPassive() bool { return g != nil && g.state.Reason() != "" }

// Refusal returns the error for what a passive origin must not do; nil for an active one.
func (g *Guard) Refusal() error {
	if !g.IsPassive() {
		return nil
	}
	return ErrPassive
}

// ErrPassive is the Refusal. It is Unavailable, so that stored work waits instead of failing for good.
var ErrPassive = fault.New("node/passive", fault.Unavailable, "this server is a restored copy, and its operator has not activated it")

const remedy = "To make this copy the site, stop the original and run 'streamgate backup activate' here"

// Check warns of a passive origin, and of another copy that is not harmless.
func (g *Guard) Check() []health.Reason {
	if g.IsPassive() {
		return []health.Reason{{Code: Code, Warning: true, Fix: remedy,
			Says: "this restored copy sends no transactions, emails or webhooks, and changes nothing at Stripe, because " + g.state.Reason()}}
	}

	if r := g.rival.Load(); r != nil && time.Since(r.seenAt) < rivalLasts {
		return []health.Reason{{Code: RivalCode, Warning: true, Says: "another copy of this origin runs at " + r.address + ", and both have served as the site",
			Fix: "Stop the one that customers do not reach, and run 'streamgate backup activate' on the other (docs/runbooks/restore.md#a-passive-copy)"}}
	}
	return nil
}

// Answer adds the reply to a probe to the responses of a handler.
func (g *Guard) Answer(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/healthz" {
			g.reply(w.Header(), r)
		}
		h.ServeHTTP(w, r)
	})
}

func (g *Guard) reply(to http.Header, r *http.Request) {
	m, isSigned := g.key.open(r.Header.Get(header))
	if !isSigned || m.IsReply {
		return
	}
	to.Set(header, g.key.sign(message{Copy: g.state.ID, Nonce: m.Nonce, IsReply: true, IsPassive: g.IsPassive()}))

	isFresh := time.Since(time.Unix(m.SentAt, 0)).Abs() < maxSkew
	if m.WasActive && m.Copy != g.state.ID && isFresh {
		g.rival.Store(&rival{cmp.Or(m.From, "another address"), time.Now()})
	}
}
