package due

import (
	"maps"
	"slices"
	"time"
)

// plan decides which tasks start. It has no clock and no goroutine.
type plan[ID comparable] struct {
	cfg              Config[ID]
	singles, batches int // that are running
	tasks            map[ID]*progress
	gatherUntil      map[ID]time.Time // by Task.Batch

	// hold pauses the tasks that were there when one was blocked, so that 10,000 gifts do not each find out that the
	// budget is used up. New tasks do not wait for it.
	hold   Pause
	blocks int // how often a task was blocked
	scans  int
}

// progress is what a plan knows about a task.
type progress struct {
	Pause
	version int
	running bool
	blocks  int // plan.blocks when it was first listed
	scan    int // the last that has listed it
}

// group is what runs together: one task, or the batch that it has begun.
type group[ID comparable] struct {
	Task[ID]
	ids []ID
}

// finished is a group that has run, with a result for each task.
type finished[ID comparable] struct {
	*group[ID]
	results []Result
}

// pick returns what starts now, and when to pick again.
func (p *plan[ID]) pick(now time.Time) (starting []*group[ID], next time.Time) {
	ready, next := p.scan(now)
	for _, g := range ready {
		if len(g.ids) < g.BatchSize {
			if until := p.gatherUntil[g.Batch]; until.After(now) {
				p.batches--
				next = earlier(next, until)
				continue
			}
			p.gatherUntil[g.Batch] = now.Add(p.cfg.Gather)
		}

		for _, id := range g.ids {
			p.tasks[id].running = true
		}
		starting = append(starting, g)
	}
	return starting, next
}

// scan fills the free places with tasks that are due, and returns when the next one will be.
func (p *plan[ID]) scan(now time.Time) (ready []*group[ID], next time.Time) {
	p.scans++
	next = now.Add(p.cfg.Rescan)
	filling := map[ID]*group[ID]{} // the newest batch of each kind

	for t := range p.cfg.Tasks {
		startAt := p.note(t)
		switch batch := filling[t.Batch]; {
		case p.tasks[t.ID].running:
		case startAt.After(now):
			next = earlier(next, startAt)
		case batch != nil && len(batch.ids) < t.BatchSize:
			batch.ids = append(batch.ids, t.ID)

		case t.BatchSize > 0 && p.batches < p.cfg.Batches:
			p.batches++
			filling[t.Batch] = &group[ID]{t, []ID{t.ID}}
			ready = append(ready, filling[t.Batch])
		case t.BatchSize == 0 && p.singles < p.cfg.Width:
			p.singles++
			ready = append(ready, &group[ID]{t, []ID{t.ID}})

		case p.cfg.Batches == 0 && !p.hold.Until.After(now):
			// Nothing more can start, and a long list must not be read for each of its tasks. During a hold it is
			// read, or its rest would count as new.
			return ready, next
		}
	}

	maps.DeleteFunc(p.tasks, func(_ ID, t *progress) bool { return t.scan != p.scans && !t.running })
	return ready, next
}

// note takes in a listed task, and returns when it may start.
func (p *plan[ID]) note(t Task[ID]) time.Time {
	known := p.tasks[t.ID]
	if known == nil || (known.version != t.Version && !known.running) {
		known = &progress{version: t.Version, blocks: p.blocks}
		p.tasks[t.ID] = known
	}
	known.scan = p.scans

	waits := []time.Time{t.NotBefore, known.Until}
	if known.blocks < p.blocks {
		waits = append(waits, p.hold.Until)
	}
	return slices.MaxFunc(waits, time.Time.Compare)
}

// finish takes in the results of a group.
func (p *plan[ID]) finish(now time.Time, f finished[ID]) {
	if f.BatchSize > 0 {
		p.batches--
	} else {
		p.singles--
	}

	for i, id := range f.ids {
		if f.results[i] == Advanced {
			delete(p.tasks, id)
			p.hold = Pause{}
		} else {
			p.tasks[id].running = false
			p.tasks[id].Extend(now, p.cfg.Retry)
		}
	}

	if slices.Contains(f.results, Blocked) {
		p.blocks++
		if !p.hold.Until.After(now) {
			p.hold.Extend(now, Backoff{p.cfg.Retry.Min, maxHold})
		}
	}
}

func earlier(a, b time.Time) time.Time { return slices.MinFunc([]time.Time{a, b}, time.Time.Compare) }
