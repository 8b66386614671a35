package due_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/origin/shop/due"
)

var retry = due.Backoff{Min: time.Second, Max: 4 * time.Second}

// owner has tasks that are numbered, and a clock of its own.
type owner struct {
	*due.Scheduler[int]
	waiting map[int]due.Task[int]
	result  due.Result
	second  int64
	listed  int

	mu  sync.Mutex // guards ran and waiting
	ran []string   // ID@SECOND
}

func newOwner(result due.Result, tasks int) *owner {
	o := &owner{waiting: map[int]due.Task[int]{}, result: result}
	for id := range tasks {
		o.waiting[id] = due.Task[int]{}
	}
	o.Scheduler = due.New(due.Config[int]{Tasks: o.tasks, Width: 1, Retry: retry})
	return o
}

func (o *owner) tasks(yield func(due.Task[int]) bool) {
	o.mu.Lock()
	defer o.mu.Unlock()

	for _, id := range slices.Sorted(maps.Keys(o.waiting)) {
		t := o.waiting[id]
		t.ID = id
		t.Run = func(context.Context) due.Result { return o.run(id) }
		o.listed++
		if !yield(t) {
			return
		}
	}
}

func (o *owner) run(id int) due.Result {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.ran = append(o.ran, fmt.Sprint(id, "@", o.second))
	if o.result == due.Advanced {
		delete(o.waiting, id)
	}
	return o.result
}

// runUntil steps whenever the scheduler asks for it, and returns what has run.
func (o *owner) runUntil(t *testing.T, end int64) string {
	o.ran = nil
	for o.second < end {
		next := o.Step(t.Context(), time.Unix(o.second, 0))
		if !o.Wait() {
			o.second = min(next.Unix(), end)
		}
	}
	return strings.Join(o.ran, " ")
}

func TestPauseDoublesUntilMoreIsAskedFor(t *testing.T) {
	o := newOwner(due.Idle, 1)
	if got := o.runUntil(t, 12); got != "0@0 0@1 0@3 0@7 0@11" {
		t.Errorf("ran %s", got)
	}

	o.waiting[0] = due.Task[int]{Version: 1}
	if got := o.runUntil(t, 14); got != "0@12 0@13" {
		t.Errorf("with a new version, ran %s", got)
	}
}

func TestTaskWaitsForItsTime(t *testing.T) {
	o := newOwner(due.Advanced, 2)
	o.waiting[0] = due.Task[int]{NotBefore: time.Unix(9, 0)}
	if got := o.runUntil(t, 100); got != "1@0 0@9" {
		t.Errorf("ran %s", got)
	}
}

func TestBlockedTaskHoldsUpTheOthersButNoNewOne(t *testing.T) {
	o := newOwner(due.Blocked, 4)
	o.runUntil(t, 1)
	if got := o.runUntil(t, 20); got != "0@1 0@3 0@7 0@15" {
		t.Errorf("ran %s", got)
	}

	o.result = due.Advanced
	o.waiting[9] = due.Task[int]{}
	if got := o.runUntil(t, 21); got != "9@20 0@20 1@20 2@20 3@20" {
		t.Errorf("after a success, ran %s", got)
	}
}

func TestLongListIsNotReadForEachTask(t *testing.T) {
	o := newOwner(due.Advanced, 300)
	o.runUntil(t, 1)
	if len(o.ran) != 300 || o.listed > 2*300 {
		t.Errorf("%d tasks were listed to run %d", o.listed, len(o.ran))
	}
}

func TestRetryEndsAfterTheLongestPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		var tries []time.Duration
		retry.Retry(t.Context(), func() bool {
			tries = append(tries, time.Since(began))
			return false
		})

		if got := fmt.Sprint(tries); got != "[0s 1s 3s 7s]" {
			t.Errorf("tried at %s", got)
		}
	})
}

func TestRepeatComesSoonerAfterAFailureOrASignal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		early := due.NewSignal()
		time.AfterFunc(8*time.Second, early.Wake)

		began := time.Now()
		var runs []time.Duration
		due.Repeat(ctx, retry, early, func(context.Context) error {
			runs = append(runs, time.Since(began))
			if len(runs) <= 2 {
				return errors.New("down")
			}
			return nil
		})

		if got := fmt.Sprint(runs); got != "[0s 1s 3s 7s 8s]" {
			t.Errorf("ran at %s", got)
		}
	})
}
