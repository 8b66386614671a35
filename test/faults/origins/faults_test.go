package origins

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"strings"
	"syscall"
	"time"
)

// goOnWithin is how soon creators must be answered after a fault.
const goOnWithin = 10 * time.Second

// trouble is a fault and its end. The leader is the one when it begins.
type trouble struct {
	name       string
	begin, end func(s *site, leader *process)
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
	restart = func(_ *site, p *process) { p.run() }
	mend    = func(s *site, p *process) { must(s, p.Mend()) }
)

var troubles = []trouble{
	{name: "the leader is killed", lasts: 6 * time.Second, end: restart, begin: func(_ *site, p *process) { p.stop(syscall.SIGKILL) }},
	{name: "the leader is stopped", lasts: 3 * time.Second, end: restart, begin: func(_ *site, p *process) { p.stop(syscall.SIGTERM) }},
	{name: "the leader is frozen", lasts: 10 * time.Second, end: func(_ *site, p *process) { p.signal(syscall.SIGCONT) },
		begin: func(_ *site, p *process) { p.signal(syscall.SIGSTOP) }},
	{name: "the leader is cut off from PostgreSQL", lasts: 15 * time.Second, end: mend, reason: "database-failing",
		begin: func(s *site, p *process) { must(s, p.Cut(s.engines[0])) }},
	{name: "the leader is cut off from everything", lasts: 12 * time.Second, end: mend, begin: func(s *site, p *process) { must(s, p.Cut()) }},
	{name: "the worker is killed", lasts: 4 * time.Second, end: func(s *site, _ *process) { s.worker().run() },
		begin: func(s *site, _ *process) { s.worker().stop(syscall.SIGKILL) }},
	{name: "the worker is cut off", lasts: 12 * time.Second, end: func(s *site, _ *process) { must(s, s.worker().Mend()) },
		begin: func(s *site, _ *process) { must(s, s.worker().Cut()) }},
	{name: "PostgreSQL is killed", lasts: 2 * time.Second, engine: true, end: func(s *site, _ *process) { s.database.Run(s.t) },
		begin: func(s *site, _ *process) { s.database.Kill(s.t) }},
	{name: "PostgreSQL is frozen", lasts: 6 * time.Second, engine: true, end: func(s *site, _ *process) { s.database.Thaw(s.t) },
		begin: func(s *site, _ *process) { s.database.Freeze(s.t) }},
	{name: "PostgreSQL is cut off", lasts: 6 * time.Second, engine: true, end: func(s *site, _ *process) { must(s, s.engines[0].Mend()) },
		begin: func(s *site, _ *process) { must(s, s.engines[0].Cut()) }},
	{name: "the bucket is killed", reason: "bucket-failing", lasts: 5 * time.Second, end: func(s *site, _ *process) { s.bucket.Run(s.t) },
		begin: func(s *site, _ *process) { s.bucket.Stop() }},
	{name: "the bucket is cut off", reason: "bucket-failing", lasts: 15 * time.Second, end: func(s *site, _ *process) { must(s, s.engines[1].Mend()) },
		begin: func(s *site, _ *process) { must(s, s.engines[1].Cut()) }},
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
		var leader *process
		s.eventually("an origin leads", time.Minute, func(context.Context) error {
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
			s.eventually(leader.Name+" says what is wrong", time.Minute, func(ctx context.Context) error {
				var why []byte
				if err := get(ctx, http.DefaultClient, "http://"+leader.at(adminPort)+"/readyz", &why); err == nil || !strings.Contains(string(why), f.reason) {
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
		for _, p := range s.nodes {
			s.eventually(p.Name+" is ready", time.Minute, p.ready)
		}
		s.t.Logf("%s for %v: all nodes are ready %v later", f.name, ended.Sub(since).Round(100*time.Millisecond), time.Since(ended).Round(100*time.Millisecond))
	}
}

// goOn waits until creators are answered after a fault.
func (s *site) goOn(creators *pulse, after string, since time.Time) {
	took, err := creators.goesOn(since, time.Minute)
	switch {
	case err != nil:
		s.t.Fatalf("%s: creators cannot go on: %v\n%s", after, err, s.logs())
	case took > goOnWithin:
		s.t.Errorf("%s: creators go on after %v, limit %v", after, took, goOnWithin)
	default:
		s.t.Logf("%s: creators go on after %v", after, took.Round(10*time.Millisecond))
	}
}
