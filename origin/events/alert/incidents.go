package alert

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
)

const (
	// openAfter is how long a check must fail before anybody is told. A restart or a failover takes less.
	openAfter = 30 * time.Second
	// closeAfter is how long it must work again.
	closeAfter = 15 * time.Second
	// After so many incidents within a day a check is flapping, and must work for flappingCloseAfter instead.
	flappingIncidents  = 3
	flappingCloseAfter = time.Hour
	// maxIncidents bounds those that cannot be announced, because the disk is full.
	maxIncidents = 100
)

// streak is for how long a check has been failing, or not failing, in this process.
type streak struct {
	isFailing bool
	since     time.Time
}

// incident is a failure that has lasted for openAfter.
type incident struct {
	Failure check.Check `json:"failure"` // as it was when the incident was opened
	// Outcome is the check after the incident; nil while that is open.
	Outcome *check.Check `json:"outcome,omitempty"`
	EndedAt time.Time    `json:"ended_at,omitzero"`

	HasEvent bool     `json:"has_event"`
	Mailed   []string `json:"mailed,omitempty"` // the addresses that were told of the failure
}

// key identifies the incident's beginning or end, for the stream and the outbox, which both ignore a repetition.
func (i *incident) key(t model.EventType) string {
	return fmt.Sprintf("%s/%s/%d", t, i.Failure.Name, i.Failure.Since.Unix())
}

// follow opens or closes the incident of a finding, and returns the check to show. It needs m.mu.
func (m *Monitor) follow(f Finding, now time.Time) check.Check {
	if f.Quiet {
		return f.Check
	}

	open := m.openIncident(f.Name)
	if f.Untried && f.State != check.Failing {
		delete(m.streaks, f.Name)
		if open != nil {
			return open.Failure
		}
		return f.Check
	}

	isFailing := f.State == check.Failing
	current, known := m.streaks[f.Name]
	if !known || current.isFailing != isFailing {
		current = streak{isFailing: isFailing, since: now}
		m.streaks[f.Name] = current
	}
	lasted := now.Sub(current.since)

	switch {
	case isFailing && open != nil:
		f.Since = open.Failure.Since
	case isFailing:
		f.Since = current.since.UTC().Truncate(time.Second)
		if lasted >= openAfter {
			m.open(f.Check)
		}
	case open != nil && lasted >= m.timeToClose(f.Name):
		open.Outcome, open.EndedAt = &f.Check, current.since.UTC().Truncate(time.Second)
		m.cfg.Log.Info("check recovered", zap.String("check", string(f.Name)), zap.String("state", string(f.State)))
	}
	return f.Check
}

// followAbsent closes the incidents of checks that are no longer listed, as after the last webhook is deleted. It needs m.mu.
func (m *Monitor) followAbsent(listed []check.Check, now time.Time) {
	const summary = "it is no longer in use"
	for _, i := range m.state.Incidents {
		name := i.Failure.Name
		if !slices.ContainsFunc(listed, func(c check.Check) bool { return c.Name == name }) {
			m.follow(Finding{Check: check.Check{Name: name, State: check.Off, Summary: summary, Detail: summary}}, now)
		}
	}
}

func (m *Monitor) openIncident(name check.Name) *incident {
	for _, i := range m.state.Incidents {
		if i.Failure.Name == name && i.Outcome == nil {
			return i
		}
	}
	return nil
}

func (m *Monitor) open(c check.Check) {
	if len(m.state.Incidents) >= maxIncidents {
		return
	}
	m.state.Incidents = append(m.state.Incidents, &incident{Failure: c})

	isOld := func(at time.Time) bool { return c.Since.Sub(at) > 24*time.Hour }
	m.state.Opened[c.Name] = append(slices.DeleteFunc(m.state.Opened[c.Name], isOld), c.Since)

	m.cfg.Log.Error("check failing", zap.String("check", string(c.Name)), zap.String("reason", c.Detail), zap.String("remedy", c.Remedy))
}

func (m *Monitor) timeToClose(name check.Name) time.Duration {
	if len(m.state.Opened[name]) > flappingIncidents {
		return flappingCloseAfter
	}
	return closeAfter
}

// announce sends what is still owed for each incident, and forgets those that are over. It needs m.mu.
func (m *Monitor) announce(ctx context.Context) error {
	// First, so that a restart repeats an announcement under the same key. If this fails, owners are still told.
	failures := []error{m.save()}

	m.state.Incidents = slices.DeleteFunc(m.state.Incidents, func(i *incident) (isDone bool) {
		err := m.announceFailure(ctx, i)
		if err == nil && i.Outcome != nil {
			err = m.announceRecovery(ctx, i)
			isDone = err == nil
		}
		failures = append(failures, err)
		return isDone
	})
	return errors.Join(append(failures, m.save())...)
}

// announceFailure also tells an address that was added during the incident.
func (m *Monitor) announceFailure(ctx context.Context, i *incident) error {
	var notTold error
	if !i.HasEvent {
		notTold = m.tell(ctx, i, model.CheckFailing, i.Failure, i.Failure.Since)
		i.HasEvent = notTold == nil
	}

	unaware := slices.DeleteFunc(m.addresses(), func(address string) bool { return slices.Contains(i.Mailed, address) })
	if !m.sendsMail() || len(unaware) == 0 {
		return notTold
	}

	notMailed := m.mail(i.key(model.CheckFailing), m.failureLetter(i.Failure), unaware)
	if notMailed == nil {
		i.Mailed = m.addresses()
	}
	return errors.Join(notTold, notMailed)
}

func (m *Monitor) announceRecovery(ctx context.Context, i *incident) error {
	if err := m.tell(ctx, i, model.CheckRecovered, *i.Outcome, i.EndedAt); err != nil {
		return err
	}
	if !m.sendsMail() {
		return nil
	}
	return m.mail(i.key(model.CheckRecovered), m.recoveryLetter(i), m.addresses())
}

func (m *Monitor) tell(ctx context.Context, i *incident, t model.EventType, c check.Check, at time.Time) error {
	data, _ := json.Marshal(check.EventData{Check: c.Name, Reason: c.Summary}) // has only text
	return m.cfg.Tell(ctx, model.Event{Key: i.key(t), Type: t, Time: at, Data: data})
}
