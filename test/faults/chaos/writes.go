package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

// titles renames the video during faults and then checks that every acknowledged title was kept
// and that the epoch never decreased.
type titles struct {
	nodes *nodes

	mu    sync.Mutex // guards the fields below
	n     int
	acked int // number of the last acknowledged title
	epoch uint64
	done  int
}

// rename tries once. An unreachable origin is not an error.
func (t *titles) rename(ctx context.Context) {
	t.mu.Lock()
	t.n++
	n := t.n
	t.mu.Unlock()
	c, err := t.nodes.AdminClient()
	if err != nil {
		return
	}
	defer c.CloseIdle()
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	if c.Call(ctx, "PATCH", "/v1/videos/"+string(t.nodes.video), map[string]string{"title": fmt.Sprint("chaos ", n)}, nil) != nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.acked, t.done = max(t.acked, n), t.done+1
}

// check reads the video's state from the origin after the faults.
func (t *titles) check(ctx context.Context, healed time.Time) ([]violation, time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	var out []violation
	bad := func(format string, args ...any) {
		out = append(out, violation{time.Now(), fmt.Sprintf(format, args...)})
	}
	c, err := t.nodes.AdminClient()
	if err != nil {
		bad("origin: %v", err)
		return out, time.Since(healed)
	}
	defer c.CloseIdle()
	var v struct {
		Title string `json:"title"`
		Epoch uint64 `json:"epoch"`
	}
	if err := c.Call(ctx, "GET", "/v1/videos/"+string(t.nodes.video), nil, &v); err != nil {
		bad("the origin does not return the video: %v", err)
		return out, time.Since(healed)
	}
	var n int
	if _, err := fmt.Sscanf(v.Title, "chaos %d", &n); err != nil {
		n = 0
	}
	if n < t.acked {
		bad("title is %q, but number %d was acknowledged", v.Title, t.acked)
	}
	if v.Epoch < t.epoch {
		bad("the video's epoch decreased from %d to %d", t.epoch, v.Epoch)
	}
	t.epoch = v.Epoch
	var jobs struct {
		Jobs []struct{ Video model.VideoID } `json:"jobs"`
	}
	if err := c.Call(ctx, "GET", "/v1/jobs", nil, &jobs); err != nil || len(jobs.Jobs) > 0 {
		bad("unexpected jobs of a finished video: %v %v", jobs.Jobs, err)
	}
	if err := viewIsWhole(ctx, c, healed); err != nil {
		bad("%v", err)
	}
	return out, time.Since(healed)
}

// viewIsWhole waits until the origin sees every node exactly once, with itself as the only origin.
func viewIsWhole(ctx context.Context, c *client.Client, healed time.Time) error {
	for {
		var seen struct {
			Nodes []struct {
				model.Node
				AwaySince *time.Time `json:"away_since"`
			}
		}
		err := c.Call(ctx, "GET", "/v1/nodes", nil, &seen)
		owners, here, names := 0, 0, map[model.NodeName]int{}
		for _, m := range seen.Nodes {
			if m.AwaySince != nil {
				continue
			}
			here++
			names[m.Name]++
			if m.Has(model.OriginRole) {
				owners++
			}
		}
		if err == nil && owners == 1 && len(names) == here && len(names) == len(nodeNames()) {
			return nil
		}
		if time.Since(healed) > healBound() {
			return fmt.Errorf("%v after the faults the view has %d origins and these nodes: %v (%v)", healBound(), owners, names, err)
		}
		if err := sleep(ctx, 50*time.Millisecond); err != nil {
			return err
		}
	}
}
