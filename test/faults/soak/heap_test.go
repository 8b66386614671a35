package soak

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

const (
	measureEvery = 10 * time.Second
	// minWindow has enough measurements for two medians that a busy moment does not change.
	minWindow = 3 * time.Minute
	minHeaps  = 6
	// collectBound limits a garbage collection on a busy machine.
	collectBound = time.Minute
)

// Limits for the growth of the live heap between the first and the last third of the measurements.
const (
	maxLeak   = 512     // bytes for each session opened between them
	spareHeap = 1 << 20 // buffers of requests under way and filling caches
)

// heap is a node's memory in use right after a garbage collection.
type heap struct {
	bytes float64
	joins int64 // sessions opened before
}

// measureHeaps measures the live heap of all nodes at intervals, from the moment when sessions end as fast
// as they begin until ctx ends. It keeps a profile of each node from the beginning and the end.
func (s *soak) measureHeaps(ctx context.Context) map[string][]heap {
	select {
	case <-ctx.Done():
		return nil
	case <-time.After(settled):
	}
	s.saveProfiles(ctx, "first")
	out := map[string][]heap{}
	for {
		var mu sync.Mutex // guards out
		var measured sync.WaitGroup
		for name, admin := range s.demo.Admin {
			measured.Go(func() {
				joins := s.joins.Load()
				n, err := liveHeap(ctx, admin)
				if err != nil {
					s.fail(fmt.Errorf("heap of %s: %w", name, err))
					return
				}
				mu.Lock()
				defer mu.Unlock()
				out[name] = append(out[name], heap{n, joins})
			})
		}
		measured.Wait()
		select {
		case <-ctx.Done():
			s.saveProfiles(context.WithoutCancel(ctx), "last")
			return out
		case <-time.After(measureEvery):
		}
	}
}

func (s *soak) saveProfiles(ctx context.Context, when string) {
	for name, admin := range s.demo.Admin {
		if err := saveProfile(ctx, admin, profileOf(name, when)); err != nil {
			s.fail(fmt.Errorf("heap profile of %s: %w", name, err))
		}
	}
}

// liveHeap collects garbage and returns the bytes that are left.
func liveHeap(ctx context.Context, admin string) (n float64, err error) {
	for range 2 { // the second run frees pools and what finalizers held
		err = get(ctx, admin+"/debug/pprof/heap?gc=1&debug=1", func(body io.Reader) error {
			lines := bufio.NewScanner(body)
			lines.Buffer(nil, 1<<20)
			for lines.Scan() {
				if text, ok := strings.CutPrefix(lines.Text(), "# HeapAlloc = "); ok {
					_, err := fmt.Sscan(text, &n)
					return err
				}
			}
			return fmt.Errorf("the profile has no HeapAlloc: %w", lines.Err())
		})
		if err != nil {
			return 0, err
		}
	}
	return n, nil
}

func saveProfile(ctx context.Context, admin, file string) error {
	return get(ctx, admin+"/debug/pprof/heap?gc=1", func(body io.Reader) error {
		b, err := io.ReadAll(body)
		if err != nil {
			return err
		}
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return err
		}
		return os.WriteFile(file, b, 0o644)
	})
}

// profileOf returns where a node's profile is kept.
func profileOf(node, when string) string {
	root, err := harness.Root()
	if err != nil {
		root = "."
	}
	return filepath.Join(root, "test", "artifacts", "soak", node+"-"+when+".pprof")
}

func get(ctx context.Context, url string, read func(io.Reader) error) error {
	ctx, cancel := context.WithTimeout(ctx, collectBound)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("status %d", resp.StatusCode)
	}
	return read(resp.Body)
}

// checkHeaps fails if a node's live heap grows although sessions end as fast as they begin.
func (s *soak) checkHeaps(t *testing.T, heaps map[string][]heap) {
	t.Logf("%-10s %12s %12s %12s %12s", "node", "live MiB", "growth KiB", "joins", "allowed KiB")
	for _, name := range slices.Sorted(maps.Keys(s.demo.Admin)) {
		all := heaps[name]
		if len(all) < minHeaps {
			t.Errorf("%s: only %d measurements of the heap, want %d: run the test for longer", name, len(all), minHeaps)
			continue
		}
		g := growth(all)
		t.Logf("%-10s %12.1f %+12.0f %12d %12.0f", name, all[len(all)-1].bytes/(1<<20), g.bytes/(1<<10), g.joins, g.allowed()/(1<<10))
		if g.bytes > g.allowed() {
			t.Errorf("%s: %.0f KiB more memory is in use after %d sessions have begun and as many have ended. What it is:\n\tgo tool pprof -top -sample_index=inuse_space -diff_base %s %s",
				name, g.bytes/(1<<10), g.joins, profileOf(name, "first"), profileOf(name, "last"))
		}
	}
}

// growth compares the medians of the first and the last third, so single outliers do not count: a database
// that writes its memory to disk, or a burst of requests.
func growth(all []heap) heap {
	third := len(all) / 3
	from, to := median(all[:third]), median(all[len(all)-third:])
	return heap{to.bytes - from.bytes, to.joins - from.joins}
}

// allowed returns the growth that is no leak.
func (g heap) allowed() float64 { return float64(maxLeak*g.joins + spareHeap) }

// median returns the medians of both fields.
func median(of []heap) heap {
	bytes, joins := make([]float64, len(of)), make([]int64, len(of))
	for i, h := range of {
		bytes[i], joins[i] = h.bytes, h.joins
	}
	slices.Sort(bytes)
	slices.Sort(joins)
	return heap{bytes[len(of)/2], joins[len(of)/2]}
}

func TestGrowthOfTheHeapIsToldFromNoise(t *testing.T) {
	for name, c := range map[string]struct {
		leak  float64 // bytes a session
		noise float64 // of single measurements
		grows bool
	}{
		"flat":                  {0, 300 << 10, false},
		"a flush in between":    {0, 20 << 20, false},
		"13 KB a session":       {13_000, 300 << 10, true},
		"2 KB a session":        {2_000, 300 << 10, true},
		"2 KB and flushes":      {2_000, 20 << 20, true},
		"a buffer now and then": {50, 300 << 10, false},
	} {
		var all []heap
		for i := range int64(30) { // five minutes with 11 sessions a second
			h := heap{40<<20 + c.leak*float64(i*110), i * 110}
			if i%5 == 2 {
				h.bytes += c.noise
			}
			all = append(all, h)
		}
		if g := growth(all); (g.bytes > g.allowed()) != c.grows {
			t.Errorf("%s: %.0f KiB after %d sessions, %.0f KiB allowed", name, g.bytes/(1<<10), g.joins, g.allowed()/(1<<10))
		}
	}
}
