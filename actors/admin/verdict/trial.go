package verdict

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// watchFor is how long a release that has passed is watched until it is proven.
	watchFor = 90 * time.Second
	// watchRate is the number of requests a second during that time.
	watchRate     = 20
	minWatchPause = time.Second
	// roundPause separates the rounds before a verdict.
	roundPause = 50 * time.Millisecond
	// troublePause separates them while the fault is elsewhere, so that the trial does not add to it.
	troublePause = 500 * time.Millisecond
	// startUp is how long rounds with failures are discarded, because a node joins its cluster before it serves.
	startUp = time.Second
	// retryAfter is when a release that failed by errors alone is tried again. It doubles each time, up to maxRetryAfter.
	retryAfter    = time.Minute
	maxRetryAfter = 16 * time.Minute
	// remindEvery is how often a verdict of failure is repeated until then.
	remindEvery = 2 * time.Second
)

// vitals are what a node says about itself. Times and counts are totals.
type vitals struct {
	stage   model.TrialStage
	wrong   bool
	starved time.Duration
	full    bool
	viewers Counts
}

// comparison is the evidence from an edge in service.
type comparison struct {
	requests []model.TrialRequest
	viewers  Counts // since the comparison before
}

// trial tries one process of a candidate, on an observer or on the candidate itself.
type trial struct {
	need  int // requests for a pass
	plays int // concurrent ones in a round before a verdict
	play  func(context.Context) []model.TrialRequest
	// compare makes as many plays at an edge in service. It may be nil.
	compare func(ctx context.Context, plays int) comparison
	// tell sends the candidate a verdict, or only asks if that has no stage.
	tell func(context.Context, verdict) (vitals, error)
	// found gets each verdict, even if the candidate does not.
	found func(verdict)
	// starved returns for how long this process has lacked CPU time.
	starved func() time.Duration
	// turns limits the rounds of all trials on this node. It may be nil.
	turns chan struct{}

	started   time.Time
	last      vitals
	heard     bool            // last is valid
	comparing chan comparison // nil unless a comparison is under way
	running   sync.WaitGroup
}

// run tries the candidate until it is proven or ctx ends.
func (t *trial) run(ctx context.Context) {
	defer t.running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if last, err := t.tell(ctx, verdict{}); err == nil {
		t.last, t.heard = last, true
	}
	t.started = time.Now()
	if t.last.stage == model.TrialFailed && !t.rest(ctx, verdict{wrong: t.last.wrong}, retryAfter) {
		return
	}
	for wait := retryAfter; ; wait = min(2*wait, maxRetryAfter) {
		if v := t.attempt(ctx); v.Stage != model.TrialFailed || !t.rest(ctx, v, wait) {
			return
		}
	}
}

// attempt plays until the candidate has failed or is proven, or ctx ends.
func (t *trial) attempt(ctx context.Context) verdict {
	j, plays := judge{need: t.need}, t.plays
	var passed time.Time
	for {
		r, ok := t.round(ctx, plays)
		if !ok {
			return verdict{}
		}
		v := j.add(r)
		if v.Stage == model.TrialPassed {
			if passed.IsZero() {
				passed = time.Now()
			}
			if time.Since(passed) >= watchFor {
				v.Stage = model.TrialProven
			}
		}
		if t.heard || v.wrong { // otherwise this node may be unable to reach the candidate at all
			t.found(v)
		}
		// A candidate that does not respond may yet explain its failures.
		if !r.unresponsive || v.wrong {
			is, err := t.tell(ctx, v)
			if v.Stage == model.TrialFailed || err == nil && is.stage == model.TrialProven && v.Stage.InService() {
				return v
			}
		}
		wait, perPlay := roundPause, time.Duration(len(r.requests)/plays)
		switch plays = t.plays; {
		case v.Inconclusive || v.Stage == model.TrialFailed:
			wait = troublePause
		case v.Stage.InService() && !slices.ContainsFunc(r.requests, hasProblem):
			wait, plays = max(perPlay*time.Second/watchRate, minWatchPause), 1
		}
		if !pause(ctx, wait) {
			return verdict{}
		}
	}
}

// rest repeats a verdict until it is time for another attempt. It returns false if ctx has ended.
func (t *trial) rest(ctx context.Context, v verdict, wait time.Duration) bool {
	until := time.Now().Add(wait)
	for final := v.wrong; final || time.Now().Before(until); {
		if is, err := t.tell(ctx, v); err == nil {
			t.last, t.heard, final = is, true, final || is.wrong
		}
		if !pause(ctx, remindEvery) {
			return false
		}
	}
	return true
}

// round gathers the evidence of some concurrent plays. It returns false if ctx has ended.
func (t *trial) round(ctx context.Context, plays int) (r round, ok bool) {
	if t.turns != nil {
		select {
		case t.turns <- struct{}{}:
			defer func() { <-t.turns }()
		case <-ctx.Done():
			return r, false
		}
	}
	if t.compare != nil && t.comparing == nil {
		result := make(chan comparison, 1)
		t.comparing = result
		t.running.Go(func() { result <- t.compare(ctx, plays) })
	}
	starved := t.starved()
	r.requests = together(ctx, plays, t.play)
	starved = t.starved() - starved
	if time.Since(t.started) < startUp && slices.ContainsFunc(r.requests, hasProblem) && !slices.ContainsFunc(r.requests, isWrong) {
		r.requests = nil
	}
	now, err := t.tell(ctx, verdict{})
	if r.unresponsive = err != nil; err == nil {
		if t.heard {
			r.viewers = now.viewers.since(t.last.viewers)
		}
		if now.starved-t.last.starved >= slowFrom {
			r.starved = "the node's machine is too busy"
		}
		r.full, t.last, t.heard = now.full, now, true
	}
	// A slow baseline delays only a candidate that needs its testimony.
	if t.comparing != nil && (len(t.comparing) > 0 || r.viewers.Errors > 0 || slices.ContainsFunc(r.requests, hasProblem)) {
		c := <-t.comparing
		r.baseline, r.baselineViewers, t.comparing = c.requests, c.viewers, nil
	}
	if r.starved == "" && starved >= slowFrom && len(r.baseline) == 0 {
		r.starved = "the observer's machine is too busy"
	}
	return r, ctx.Err() == nil
}

// together makes n plays at once.
func together(ctx context.Context, n int, play func(context.Context) []model.TrialRequest) []model.TrialRequest {
	each := make([][]model.TrialRequest, n)
	var wg sync.WaitGroup
	for i := range each {
		wg.Go(func() { each[i] = play(ctx) })
	}
	wg.Wait()
	return slices.Concat(each...)
}

func hasProblem(q model.TrialRequest) bool { return q.Problem != "" }
