package main

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestRunsWithTheSameSeedAreEqual(t *testing.T) {
	tier.Slow(t)
	beginReal(t)
	seeds := []uint64{7, 7, 8}
	sums, errs := make([]sum, len(seeds)), make([]error, len(seeds))
	var playing sync.WaitGroup
	for i, seed := range seeds {
		playing.Go(func() { errs[i] = playOn(t.Context(), "geth", options{seed: seed, window: 8}, 60, &sums[i]) })
	}
	playing.Wait()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
	if sums[0].digest != sums[1].digest {
		t.Errorf("digests differ: %v, then %v", sums[0].did, sums[1].did)
	}
	if sums[2].digest == sums[0].digest {
		t.Error("another seed gives the same digest")
	}
}

// beginReal begins a test on a real chain. Such tests mostly wait for rechecks, so they run in parallel.
func beginReal(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("runs a real chain")
	}
	t.Parallel()
}

// TestIgnoredReorgIsDetected switches off the handling of undone changes, which must give wrong
// answers.
func TestIgnoredReorgIsDetected(t *testing.T) {
	tier.Slow(t)
	beginReal(t)
	var s sum
	err := s.play(t.Context(), "geth", options{seed: 7, window: 8, bite: true}, chapter)
	if err == nil || !strings.Contains(err.Error(), "the chain says") || s.wrong != 1 {
		t.Fatalf("%v, %d wrong", err, s.wrong)
	}
}

// TestLogsOmittedByBothProvidersAreDetected shows what a quorum cannot prevent.
func TestLogsOmittedByBothProvidersAreDetected(t *testing.T) {
	tier.Slow(t)
	beginReal(t)
	var s sum
	err := s.play(t.Context(), "geth", options{seed: 11, window: 8, fooled: true}, chapter)
	if err == nil || !strings.Contains(err.Error(), " says ") || s.wrong != 1 {
		t.Fatalf("%v, %d wrong", err, s.wrong)
	}
}

// TestMissingRechecksAreDetected switches off rechecks. Rights that end without an event must then
// be reported.
func TestMissingRechecksAreDetected(t *testing.T) {
	tier.Slow(t)
	beginReal(t)
	var s sum
	err := s.play(t.Context(), "geth", options{seed: 7, window: 8, deaf: true}, 120)
	if err == nil || !strings.Contains(err.Error(), "it must be found within") || s.wrong != 1 {
		t.Fatalf("%v, %d wrong", err, s.wrong)
	}
}
