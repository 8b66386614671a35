package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
)

// aim is the p95 of the time until all calls of a page are answered.
const aim = 100 * time.Millisecond

// page is a page of the studio and the calls that Chromium made for it. The calls of a step are sent together, because
// none of them needs the answer of another; those of the next step do.
type page struct {
	Name  string   `json:"name"`
	Video string   `json:"video"` // the one that was opened
	Steps [][]call `json:"steps"`
}

type call struct {
	Method string `json:"method"`
	Path   string `json:"path"`
	Body   string `json:"body"`
	Cookie string `json:"cookie"` // empty: the call is made with the admin token
	Status int    `json:"status"` // of the answer that Chromium got
}

// pages measures all pages of the studio.
func pages(ctx context.Context, o options) (err error) {
	dir := o.data
	if dir == "" {
		if dir, err = os.MkdirTemp("", "streamgate-bench-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	}
	stored := filepath.Join(dir, "origin-1")
	if _, err := os.Stat(stored); err != nil {
		say("storing %d videos and %d events", o.videos, o.events)
		begun := time.Now()
		if err := seed(ctx, stored, o); err != nil {
			return errors.Join(err, os.RemoveAll(stored))
		}
		say("stored after %v", time.Since(begun).Round(time.Second))
	}
	demo, err := startDemo(filepath.Join(dir, "demo"), stored)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, demo.Stop()) }()
	if err := makeCollections(ctx, demo); err != nil {
		return err
	}
	all, err := look(ctx, demo, o, "pages")
	if err != nil {
		return err
	}
	fmt.Printf("%-34s %5s %9s %8s %8s\n", "page", "calls", "KB", "p50", "p95")
	for _, p := range all {
		if e := measure(ctx, demo, p, o, aim); e != nil {
			err = errors.Join(err, e)
		}
	}
	return errors.Join(err, analytics(ctx, demo, o))
}

// startDemo starts a new demo in dir, whose origin has the data in stored. A demo only takes over data when it
// continues, so it is started twice.
func startDemo(dir, stored string) (*harness.Cluster, error) {
	stored, err := filepath.Abs(stored)
	if err = errors.Join(err, os.RemoveAll(dir)); err != nil {
		return nil, err
	}
	first, err := harness.Start("--data", dir)
	if err != nil {
		return nil, err
	}
	err = first.Stop()
	for _, node := range []string{"origin-1", "edge-1", "edge-2"} {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, node)))
	}
	if err = errors.Join(err, os.Symlink(stored, filepath.Join(dir, "origin-1"))); err != nil {
		return nil, err
	}
	return harness.Start("--data", dir)
}

// look opens each page of a part of the benchmark in Chromium, and returns what it asks for.
func look(ctx context.Context, demo *harness.Cluster, o options, part string) (all []page, err error) {
	facts, err := json.Marshal(map[string]any{"demo": demo, "part": part, "video": videoID(o.videos - 1 - o.videos%100)})
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, "node", "test/bench/studio/pages.mjs", string(facts))
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("pages.mjs: %w", err)
	}
	return all, json.Unmarshal(out, &all)
}

// measure repeats the calls of a page for other videos, and prints how long they took.
func measure(ctx context.Context, demo *harness.Cluster, p page, o options, aim time.Duration) error {
	random := rand.New(rand.NewPCG(3, 4))
	var took []time.Duration
	slowest, number := map[string]time.Duration{}, map[string]int{}
	calls, size := 0, int64(0)
	for _, s := range p.Steps {
		calls += len(s)
		for _, c := range s {
			number[c.route()]++
		}
	}
	for range o.visits {
		other := string(videoID(random.IntN(o.videos)))
		begun := time.Now()
		size = 0
		for _, step := range p.Steps {
			sizes, times := make([]int64, len(step)), make([]time.Duration, len(step))
			g, gctx := errgroup.WithContext(ctx)
			for i, c := range step {
				g.Go(func() (err error) {
					began := time.Now()
					c.Path, c.Body = strings.ReplaceAll(c.Path, p.Video, other), strings.ReplaceAll(c.Body, p.Video, other)
					sizes[i], err = ask(gctx, demo, c)
					times[i] = time.Since(began)
					return err
				})
			}
			if err := g.Wait(); err != nil {
				return fmt.Errorf("page %q: %w", p.Name, err)
			}
			for i, c := range step {
				size += sizes[i]
				slowest[c.route()] = max(slowest[c.route()], times[i])
			}
		}
		took = append(took, time.Since(begun))
	}
	slices.Sort(took)
	p95 := took[len(took)*95/100]
	fmt.Printf("%-34s %5d %9d %8.1f %8.1f\n", p.Name, calls, size/1000, stats.Millis(took[len(took)/2]), stats.Millis(p95))
	for _, r := range slices.Sorted(maps.Keys(slowest)) {
		fmt.Printf("  %3d %-60s at most %.0f ms\n", number[r], r, stats.Millis(slowest[r]))
	}
	if p95 > aim {
		return fmt.Errorf("page %q: its calls take %v (p95), more than %v", p.Name, p95.Round(time.Millisecond), aim)
	}
	return nil
}

var ids = regexp.MustCompile(`/(videos|series|webhooks)/[^/?:]+`)

// route returns the call without its ids and its query.
func (c call) route() string {
	path, _, _ := strings.Cut(c.Path, "?")
	return c.Method + " " + ids.ReplaceAllString(path, "/$1/…")
}

func ask(ctx context.Context, demo *harness.Cluster, c call) (int64, error) {
	req, err := http.NewRequestWithContext(ctx, c.Method, demo.Origin+c.Path, strings.NewReader(c.Body))
	if err != nil {
		return 0, err
	}
	if c.Cookie == "" {
		req.Header.Set("Authorization", "Bearer "+demo.AdminToken)
	} else {
		req.Header.Set("Cookie", c.Cookie)
		req.Header.Set("Sec-Fetch-Site", "same-origin")
	}
	if c.Body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := demo.HTTP().Do(req)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	n, err := io.Copy(io.Discard, resp.Body)
	if err == nil && resp.StatusCode != c.Status {
		err = fmt.Errorf("%s %s: %s, want %d", c.Method, c.Path, resp.Status, c.Status)
	}
	return n, err
}
