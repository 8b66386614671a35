package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime/pprof"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// profileFor is the duration of CPU profiles.
const profileFor = 15 * time.Second

// profile saves profiles of edge, origin and this program if requested. File names begin with
// when.
func (a *audience) profile(ctx context.Context, when string) error {
	dir := a.o.profile
	if dir == "" {
		return nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	mine, err := os.Create(filepath.Join(dir, when+"-viewers.pprof"))
	if err != nil {
		return err
	}
	defer mine.Close()
	if err := pprof.StartCPUProfile(mine); err != nil {
		return err
	}
	origin, edge := a.fleet.Nodes[0], a.fleet.Edges()[0]
	ended := make(chan error, 3)
	go func() { // what was allocated meanwhile
		ended <- edge.Profile(ctx, "allocs?seconds="+seconds(profileFor), filepath.Join(dir, when+"-"+edge.Name+"-allocs.pprof"), 2*profileFor)
	}()
	for _, n := range []*harness.Node{origin, edge} {
		go func() {
			ended <- n.Profile(ctx, "profile?seconds="+seconds(profileFor), filepath.Join(dir, when+"-"+n.Name+".pprof"), 2*profileFor)
		}()
	}
	err = errors.Join(<-ended, <-ended, <-ended)
	pprof.StopCPUProfile()
	return err
}

// heap saves the edge's heap and goroutine profiles if requested.
func (a *audience) heap(ctx context.Context) error {
	dir, edge := a.o.profile, a.fleet.Edges()[0]
	if dir == "" {
		return nil
	}
	return errors.Join(edge.Profile(ctx, "heap?gc=1", filepath.Join(dir, "edge-heap.pprof"), time.Minute),
		edge.Profile(ctx, "goroutine", filepath.Join(dir, "edge-goroutines.pprof"), time.Minute))
}

func seconds(d time.Duration) string { return strconv.Itoa(int(d.Seconds())) }
