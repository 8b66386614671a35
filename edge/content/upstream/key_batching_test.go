package upstream

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestCallsForKeysHaveAMinimumInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var sizes []int
		var at []time.Duration
		begun := time.Now()
		var k keyBatcher
		k.life, k.end = context.WithCancel(t.Context())
		k.start = func(batch []*keyRequest) {
			sizes, at = append(sizes, len(batch)), append(at, time.Since(begun))
			k.batches.Done()
		}
		request := func() bool { return k.enter(&keyRequest{}, time.Now()) }
		if !request() {
			t.Fatal("the first request waits")
		}
		for range 5 {
			time.Sleep(time.Millisecond)
			if request() {
				t.Error("a request right after the first does not wait")
			}
		}
		time.Sleep(keyInterval)
		synctest.Wait()
		// Two calls are under way, which is the limit. The next request waits until one ends.
		request()
		time.Sleep(2 * keyInterval)
		synctest.Wait()
		if !slices.Equal(sizes, []int{5}) || at[0] != keyInterval {
			t.Fatalf("calls of %v at %v, want one of 5 at %v", sizes, at, keyInterval)
		}
		if batch := k.leave(time.Now()); len(batch) != 1 {
			t.Fatalf("the next batch has %d requests, want 1", len(batch))
		}
		k.batches.Done()
		request()
		if batch := k.leave(time.Now()); len(batch) != 0 {
			t.Fatalf("a batch of %d right after another one", len(batch))
		}
		time.Sleep(keyInterval)
		synctest.Wait()
		if !slices.Equal(sizes, []int{5, 1}) {
			t.Errorf("calls of %v, want 5 and 1", sizes)
		}
		k.leave(time.Now())
		request()
		k.close() // must not wait for the planned call
		time.Sleep(2 * keyInterval)
		if len(sizes) != 2 {
			t.Errorf("a call after close: %v", sizes)
		}
	})
}

func TestManyRequestsAreSentInSeveralBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var sizes []int
		var k keyBatcher
		k.life, k.end = context.WithCancel(t.Context())
		k.start = func(batch []*keyRequest) {
			sizes = append(sizes, len(batch))
			k.batches.Done()
			k.leave(time.Now()) // the origin responds at once
		}
		k.enter(&keyRequest{}, time.Now())
		for range 2*maxBatch + 7 {
			k.enter(&keyRequest{}, time.Now())
		}
		time.Sleep(10 * keyInterval)
		synctest.Wait()
		if !slices.Equal(sizes, []int{maxBatch, maxBatch, 7}) {
			t.Errorf("calls of %v", sizes)
		}
		k.close()
	})
}
