package rollout_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// simulation runs a plan against a world, one round a second, and keeps a log.
type simulation struct {
	*world
	t       *testing.T
	clock   time.Time
	self    model.NodeName
	history []*rollout.Plan
	log     strings.Builder
}

func newSimulation(t *testing.T) *simulation {
	s := &simulation{t: t, clock: time.Unix(1e9, 0).UTC(), self: "origin"}
	s.world = newWorld(func() time.Time { return s.clock })
	return s
}

func (s *simulation) start(q rollout.Request) error {
	p, err := rollout.NewPlan(s.clock, q, s.survey(s.self), s.history)
	if err == nil {
		s.history = slices.Insert(s.history, 0, p)
	}
	return err
}

// round runs one round, unless the origin is down. Lose tells which effects it does not live to acknowledge.
func (s *simulation) round(lose func() bool) {
	defer func() { s.clock = s.clock.Add(time.Second) }()
	if !s.machines[s.self].answers(s.clock) {
		return
	}
	p := s.history[0]
	state, reason := p.State, p.Reason()
	var events []string
	for _, e := range p.Apply(s.clock, s.survey(s.self)) {
		event := fmt.Sprint(e.Action, " ", e.Node)
		if e.Action == rollout.SetWeight {
			event += fmt.Sprint(" ", e.Percent)
		}
		refusal := s.carryOut(e, p.Version)
		if refusal == "" {
			events = append(events, event)
		}
		if !lose() && s.machines[s.self].answers(s.clock) {
			p.Acknowledge(s.clock, e, refusal)
		}
	}
	if p.State != state || p.Reason() != reason {
		events = append(events, strings.TrimSuffix(strings.ToUpper(string(p.State))+": "+p.Reason(), ": "))
	}
	if len(events) > 0 {
		fmt.Fprintf(&s.log, "%v: %s\n", s.clock.Sub(p.StartedAt), strings.Join(events, ", "))
	}
}

// reload passes the plan through its stored form.
func (s *simulation) reload() {
	raw, err := json.Marshal(s.history[0])
	if s.history[0] = new(rollout.Plan); err != nil || json.Unmarshal(raw, s.history[0]) != nil {
		s.t.Fatalf("%v: %s", err, raw)
	}
}

// run runs for a time, or until the rollout comes to rest.
func (s *simulation) run(limit time.Duration) string {
	s.log.Reset()
	for end := s.clock.Add(limit); s.clock.Before(end) && s.history[0].Open(); {
		was, logged := s.history[0].State, s.log.Len()
		if s.round(func() bool { return false }); s.log.Len() > logged {
			s.reload()
		}
		if was != rollout.Done && s.history[0].State == rollout.Done {
			break
		}
	}
	return s.log.String()
}

// set changes the nodes that a command names, and adds those that are new.
func (s *simulation) set(c scripttest.Command) {
	for _, name := range c.Words {
		m := s.machines[model.NodeName(name)]
		if m == nil {
			kind, _, _ := strings.Cut(name, "-")
			m = s.add(name, "eu", 100)
			for role := range strings.SplitSeq(c.String("roles", kind), ",") {
				m.Roles = append(m.Roles, model.Role(role))
			}
		}
		m.Region, m.Weight, m.fault = c.String("region", m.Region), int(c.Uint("weight", uint64(m.Weight))), c.String("fault", m.fault)
		m.Running, m.Committed = c.String("runs", m.Running), c.String("committed", c.String("runs", m.Committed))
		for key, flag := range map[string]*bool{"away": &m.away, "drained": &m.drained, "unready": &m.unready, "refusing": &m.refusing, "staging": &m.Staging} {
			if value, given := c.Args[key]; given {
				*flag = value == "yes"
			}
		}
		if _, given := c.Args["staged"]; given {
			m.Staged = nil
			for i, version := range strings.Fields(c.Args["staged"]) { // oldest first
				m.Staged = append(m.Staged, model.Release{Version: version, StagedAt: s.clock.Add(time.Duration(i)), Problem: c.Args["problem"]})
			}
		}
		if reason, given := c.Args["fails"]; given {
			m.trial = model.Trial{Stage: model.TrialFailed, Reason: reason}
		}
		if reason, given := c.Args["crashes"]; given {
			m.giveUp(s.clock, reason)
		}
	}
}

func (s *simulation) do(c scripttest.Command) string {
	switch c.Name {
	case "set":
		s.set(c)
	case "remove":
		s.remove(model.NodeName(c.Words[0]))
	case "lead":
		s.self = model.NodeName(c.Words[0])
	case "yield":
		s.history[0].Yield(model.NodeName(c.Words[1]), rollout.Action(c.Words[0]))
	case "start":
		if err := s.start(rollout.Request{Strategy: rollout.Strategy(c.String("strategy", "canary")), Version: c.Args["version"], Soak: c.Duration("soak", rollout.DefaultSoak)}); err != nil {
			return fault.Detail(err)
		}
		steps := make([]string, len(s.history[0].Nodes)+1)
		for _, n := range s.history[0].Nodes {
			steps[n.Step] += " " + string(n.Name)
		}
		return s.history[0].Version + ":" + strings.Join(slices.DeleteFunc(steps, func(step string) bool { return step == "" }), " >")
	case "undo":
		return fault.Detail(s.history[0].Undo(s.clock, "admin"))
	case "commit":
		return fault.Detail(s.history[0].Commit(s.clock))
	case "run":
		log := s.run(c.Duration("for", 5*time.Minute))
		if lines := strings.Split(strings.TrimSpace(log), "\n"); c.Has("quietly") {
			return lines[len(lines)-1]
		}
		return log
	case "show":
		var out strings.Builder
		for _, n := range s.history[0].Nodes {
			m := s.machines[n.Name]
			fmt.Fprintln(&out, strings.TrimSpace(fmt.Sprintf("%s %s: runs=%s committed=%s weight=%d drained=%t %s", n.Name, n.State, m.Running, m.Committed, m.Weight, m.drained, n.Reason)))
		}
		return out.String()
	default:
		return c.Fatalf("unknown command")
	}
	return ""
}

func TestScripts(t *testing.T) {
	scripttest.Files(t, "testdata/*.txt", func(t *testing.T) func(scripttest.Command) string { return newSimulation(t).do })
}
