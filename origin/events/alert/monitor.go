// Package alert keeps the current result of a site's checks, and tells its owners when one fails and when that is over.
//
// A failure that lasts becomes an incident. Each incident causes one event and one email to each address, and the same
// again at its end. Incidents are stored, so a restart neither repeats an alert nor reports a recovery that nobody has
// seen. The package does not know what is checked: node/checks has the rules.
package alert

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
)

const (
	// lookEvery is the time between two looks that nobody has asked for.
	lookEvery = 5 * time.Second
	// freshFor limits how often callers can make the origin ask all nodes.
	freshFor = time.Second
	// retryGap limits how often callers can make the origin repeat failed work.
	retryGap = 10 * time.Second
	// maxText limits a detail or a remedy, which may quote a provider.
	maxText = 2_000
)

// Finding is the result of one check.
type Finding struct {
	check.Check
	// Untried is set while the work has had no chance to succeed, as after a start. An earlier failure then still counts.
	Untried bool
	// Quiet findings are shown, but begin and end no incident.
	Quiet bool
}

// Source has the checks. Its methods are never called concurrently.
type Source interface {
	// Look returns the findings, always in the same order. While all is well, it calls no outside service.
	Look(context.Context) []Finding
	// Refresh precedes a look that somebody is waiting for.
	Refresh(context.Context)
	// Retry has failed work repeated now.
	Retry()
}

// Rows is a *kv.Bucket.
type Rows interface {
	Get(key []byte) ([]byte, error) // fails with NotFound
	Put(key, value []byte) error
}

// Config configures a Monitor. All fields but Mailer are required.
type Config struct {
	Source Source
	Rows   Rows
	Tell   func(context.Context, ...model.Event) error // ignores an event whose key it has seen
	Mailer Mailer                                      // nil if the origin sends no email
	// MayRead reports whether the actor who entered an address may still read the details of checks.
	MayRead func(actor string) bool
	// Address returns an email address as it is sent to, or fails with Invalid.
	Address   func(string) (string, error)
	SiteName  func() string
	PublicURL string // of the origin, without a slash at the end; may be empty
	Log       *zap.Logger
}

// Monitor follows the checks. Safe for concurrent use.
type Monitor struct {
	cfg Config

	mu        sync.Mutex // guards the rest, and is held during a look
	state     state
	saved     []byte // state, as it is stored
	streaks   map[check.Name]streak
	report    check.Report
	askedAt   time.Time // of the last look that somebody asked for
	retriedAt time.Time
	tests     []time.Time // when test emails were asked for, within testWindow
	lastError string      // that was logged
}

// state is the only row of the bucket.
type state struct {
	Recipients []recipient `json:"recipients"`
	// Incidents has the open ones, and those whose end is not announced yet, oldest first.
	Incidents []*incident `json:"incidents"`
	// Opened has when the incidents of the last day began.
	Opened map[check.Name][]time.Time `json:"opened"`
}

var stateKey = []byte("state")

// Open reads the recipients and the open incidents. The caller must run the Monitor.
func Open(cfg Config) (*Monitor, error) {
	const op = "origin/events/alert.Open"
	if cfg.Source == nil || cfg.Rows == nil || cfg.Tell == nil || cfg.MayRead == nil || cfg.Address == nil || cfg.SiteName == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}

	m := &Monitor{cfg: cfg, state: state{Opened: map[check.Name][]time.Time{}}, streaks: map[check.Name]streak{}}
	raw, err := cfg.Rows.Get(stateKey)
	switch {
	case err == nil:
		if err := json.Unmarshal(raw, &m.state); err != nil {
			return nil, fault.As(op, fault.Corrupt, err)
		}
	case fault.KindOf(err) != fault.NotFound:
		return nil, fault.Wrap(op, err)
	}

	m.saved, err = json.Marshal(m.state)
	return m, fault.Wrap(op, err)
}

// Run looks at the checks until ctx ends.
func (m *Monitor) Run(ctx context.Context) error {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		m.mu.Lock()
		m.look(ctx)
		m.mu.Unlock()

		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// Report returns the checks as they are now.
func (m *Monitor) Report(ctx context.Context) check.Report {
	m.mu.Lock()
	defer m.mu.Unlock()

	if time.Since(m.askedAt) >= freshFor {
		// Nodes would seem to be silent if the caller hung up.
		ctx = context.WithoutCancel(ctx)
		m.cfg.Source.Refresh(ctx)
		m.look(ctx)
		m.askedAt = time.Now()
	}
	return check.Report{Checks: slices.Clone(m.report.Checks), CheckedAt: m.report.CheckedAt}
}

// Retry has the work behind the failing checks repeated now, unless that was just done.
func (m *Monitor) Retry() {
	m.mu.Lock()
	defer m.mu.Unlock()

	if time.Since(m.retriedAt) >= retryGap {
		m.retriedAt = time.Now()
		m.cfg.Source.Retry()
	}
}

// ServeHTTP answers with the Report, for doctor.
func (m *Monitor) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(m.Report(r.Context())) // fails only if the client is gone
}

// look needs m.mu.
func (m *Monitor) look(ctx context.Context) {
	findings := m.cfg.Source.Look(ctx)
	if ctx.Err() != nil {
		return // the node is stopping, which proves nothing about the others
	}

	now := time.Now()
	var all []check.Check
	for _, f := range findings {
		f.Detail, f.Remedy = clip(f.Detail), clip(f.Remedy)
		all = append(all, m.follow(f, now))
	}
	m.followAbsent(all, now)

	m.logOnce(m.announce(ctx))
	m.report = check.Report{Checks: append(all, m.checkRecipients()), CheckedAt: now.UTC().Truncate(time.Second)}
}

// save stores the state if it has changed. It needs m.mu.
func (m *Monitor) save() error {
	const op = "origin/events/alert.save"
	raw, err := json.Marshal(m.state)
	if err != nil || slices.Equal(raw, m.saved) {
		return fault.Wrap(op, err)
	}

	if err := m.cfg.Rows.Put(stateKey, raw); err != nil {
		return fault.Wrap(op, err)
	}
	m.saved = raw
	return nil
}

// logOnce logs an error unless the last look had the same. It needs m.mu.
func (m *Monitor) logOnce(err error) {
	text := ""
	if err != nil {
		text = err.Error()
	}

	if text != "" && text != m.lastError {
		m.cfg.Log.Warn("alerts are delayed", zap.Error(err))
	}
	m.lastError = text
}

func clip(text string) string {
	if letters := []rune(text); len(letters) > maxText {
		return string(letters[:maxText]) + "…"
	}
	return text
}
