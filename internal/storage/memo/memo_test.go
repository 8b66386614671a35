package memo_test

import (
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/storage/memo"
)

func TestEachInputIsComputedOnceWithinTheLimit(t *testing.T) {
	c := memo.New[string](25_000)
	var calls atomic.Int32
	get := func(letter string, size int) {
		input := []byte(strings.Repeat(letter, size))
		got, err := c.Get(input, func() (string, error) {
			calls.Add(1)
			return letter, nil
		})
		if got != letter || err != nil {
			t.Errorf("%s: %q, %v", letter, got, err)
		}
		clear(input) // callers may reuse their buffers
	}
	want := func(when string, n int32) {
		t.Helper()
		if got := calls.Swap(0); got != n {
			t.Errorf("%s: %d calls, want %d", when, got, n)
		}
	}
	var crowd sync.WaitGroup
	for range 50 {
		crowd.Go(func() { get("a", 10_000) })
	}
	crowd.Wait()
	want("a crowd", 1)
	get("b", 10_000)
	get("a", 10_000)
	get("c", 10_000)
	get("a", 10_000)
	want("two more inputs", 2)
	get("b", 10_000)
	want("the least recently used one", 1)
	get("d", 30_000)
	get("d", 30_000)
	want("an input above the limit", 2)
}
