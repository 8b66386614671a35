package origins

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// goOnWithin is how soon creators must be answered after a fault.
const goOnWithin = 10 * time.Second

// trouble is a fault and its end. The leader is the one when it begins.
type trouble struct {
	name       string
	begin, end func(s *site, leader *harness.Node)
	// engine is set if nobody can write until the end.
	engine bool
	lasts  time.Duration // and up to half of it more
	reason string        // in /readyz of the leader meanwhile
}

func must(s *site, err error) {
	if err != nil {
		s.t.Error(err)
	}
}

var (
	restart = func(s *site, p *harness.Node) { must(s, p.Start()) }
	mend    = func(s *site, p *harness.Node) { must(s, p.Program.Host.Mend()) }
)

var troubles = []trouble{
	{name: "the leader is killed", lasts: 6 * time.Second, end: restart, begin: func(_ *site, p *harness.Node) { p.Kill() }},
	{name: "the leader is stopped", lasts: 3 * time.Second, end: restart, begin: (*site).stop},
	{name: "the leader is frozen", lasts: 10 * time.Second, end: func(s *site, p *harness.Node) { must(s, p.Thaw()) },
		begin: func(s *site, p *harness.Node) { must(s, p.Freeze()) }},
	{name: "the leader is cut off from PostgreSQL", lasts: 15 * time.Second, end: mend, reason: "database-failing",
		begin: func(s *site, p *harness.Node) { must(s, p.Program.Host.Cut(s.engines[0])) }},
	{name: "the leader is cut off from everything", lasts: 12 * time.Second, end: mend, begin: func(s *site, p *harness.Node) { must(s, p.Program.Host.Cut()) }},
	{name: "the worker is killed", lasts: 4 * time.Second, end: func(s *site, _ *harness.Node) { must(s, s.worker().Start()) },
		begin: func(s *site, _ *harness.Node) { s.worker().Kill() }},
	{name: "the worker is cut off", lasts: 12 * time.Second, end: func(s *site, _ *harness.Node) { must(s, s.worker().Program.Host.Mend()) },
		begin: func(s *site, _ *harness.Node) { must(s, s.worker().Program.Host.Cut()) }},
	{name: "PostgreSQL is killed", lasts: 2 * time.Second, engine: true, end: func(s *site, _ *harness.Node) { s.database.Run(s.t) },
		begin: func(s *site, _ *harness.Node) { s.database.Kill(s.t) }},
	{name: "PostgreSQL is frozen", lasts: 6 * time.Second, engine: true, end: func(s *site, _ *harness.Node) { s.database.Thaw(s.t) },
		begin: func(s *site, _ *harness.Node) { s.database.Freeze(s.t) }},
	{name: "PostgreSQL is cut off", lasts: 6 * time.Second, engine: true, end: func(s *site, _ *harness.Node) { must(s, s.engines[0].Mend()) },
		begin: func(s *site, _ *harness.Node) { must(s, s.engines[0].Cut()) }},
	{name: "the bucket is killed", reason: "bucket-failing", lasts: 5 * time.Second, end: func(s *site, _ *harness.Node) { s.bucket.Run(s.t) },
		begin: func(s *site, _ *harness.Node) { s.bucket.Stop() }},
	{name: "the bucket is cut off", reason: "bucket-failing", lasts: 15 * time.Second, end: func(s *site, _ *harness.Node) { must(s, s.engines[1].Mend()) },
		begin: func(s *site, _ *harness.Node) { must(s, s.engines[1].Cut()) }},
}

// disturb causes each trouble once, in random order.
func (s *site) disturb(random *rand.Rand, creators *pulse, which string) {
	for _, i := range random.Perm(len(troubles)) {
		f := troubles[i]
		before, lasts := 3*time.Second+rand.N(3*time.Second), f.lasts+time.Duration(random.Int64N(int64(f.lasts/2)))
		if !strings.Contains(f.name, which) {
			continue
		}
		time.Sleep(before) // creators work meanwhile
		var leader *harness.Node
		s.within(time.Minute, "an origin leads", func(context.Context) error {
			if leader = s.leader(); leader == nil {
				return errors.New("none does")
			}
			return nil
		})
		since := time.Now()
		f.begin(s, leader)
		if !f.engine {
			s.goOn(creators, f.name, since)
		}
		if f.reason != "" {
			s.within(time.Minute, leader.Name+" says what is wrong", func(ctx context.Context) error {
				if why, err := leader.Admin(ctx, "/readyz"); err == nil || !strings.Contains(string(why), f.reason) {
					return errors.Join(err, errors.New(string(why)))
				}
				return nil
			})
		}
		time.Sleep(lasts - time.Since(since))
		f.end(s, leader)
		ended := time.Now()
		if f.engine {
			s.goOn(creators, f.name+", and back", ended)
		}
		for _, p := range s.Nodes {
			s.within(time.Minute, p.Name+" is ready", p.Ready)
		}
		s.t.Logf("%s for %v: all nodes are ready %v later", f.name, ended.Sub(since).Round(100*time.Millisecond), time.Since(ended).Round(100*time.Millisecond))
	}
}

// goOn waits until creators are answered after a fault.
func (s *site) goOn(creators *pulse, after string, since time.Time) {
	took, err := creators.goesOn(since, time.Minute)
	switch {
	case err != nil:
		s.t.Fatalf("%s: creators cannot go on: %v", after, err)
	case took > goOnWithin:
		s.t.Errorf("%s: creators go on after %v, limit %v", after, took, goOnWithin)
	default:
		s.t.Logf("%s: creators go on after %v", after, took.Round(10*time.Millisecond))
	}
}
