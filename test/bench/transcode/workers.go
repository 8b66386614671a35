package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	// workersPart is the name of this part for the flag -only.
	workersPart = "workers"
	// maxWorkers is the largest number of workers.
	maxWorkers = 4
	// forWorkers is the part of the machine's processors that all workers together may use. The rest is for the origin.
	forWorkers = 0.7
	// joinWithin limits the start of the workers.
	joinWithin = time.Minute
)

// clip is short, so that workers finish at about the same time. It still has two chunks, which two workers can share.
var clip = source{name: "clip", length: 16 * time.Second, block: 16 * time.Second, sound: speech,
	picture: "testsrc2=size=640x360:rate=20:duration=%[1]d,noise=alls=6:allf=t,gblur=sigma=1"}

// speedup transcodes the same videos with one, two and four workers. Each worker has the same share of a processor, as if it was a
// machine of its own.
func speedup(ctx context.Context, o options) error {
	file, err := clip.make(ctx, o.dir)
	if err != nil {
		return err
	}
	share := forWorkers * float64(runtime.NumCPU()) / maxWorkers
	fmt.Printf("\n%d clips of %v, workers with %.2f processors each\n%-8s %8s %8s %10s %12s\n", o.clips, clip.length, share, "workers", "wall, s", "speed", "of linear", "playable, s")
	var one time.Duration
	for n := 1; n <= maxWorkers; n *= 2 {
		took, beginning, err := withWorkers(ctx, o, file, n, share)
		if err != nil {
			return fmt.Errorf("%d: %w", n, err)
		}
		if n == 1 {
			one = took
		}
		speed := one.Seconds() / took.Seconds()
		fmt.Printf("%-8d %8.1f %8.2f %10.2f %12.1f\n", n, took.Seconds(), speed, speed/float64(n), beginning.Seconds())
	}
	return nil
}

// withWorkers lets workers join an origin that has a queue of clips and does not transcode itself. Took is the time from the contact with
// the first worker until all clips are packaged. Beginning is how soon after its upload one more clip can be watched.
func withWorkers(ctx context.Context, o options, file string, n int, share float64) (took, beginning time.Duration, err error) {
	work, err := os.MkdirTemp("", "streamgate-workers-")
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	c, err := startOrigin(ctx, o, work, "STREAMGATE_ORIGIN_WORKERS=0")
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, c.end()) }()
	ids, err := queue(ctx, c.Client, file, o.clips)
	if err != nil {
		return 0, 0, err
	}
	var invitation struct{ Code string }
	if err := c.Call(ctx, http.MethodPost, "/v1/node_invitations", map[string]any{"roles": []model.Role{model.WorkerRole}, "reusable": true}, &invitation); err != nil {
		return 0, 0, err
	}
	for i := range n {
		end, err := startWorker(o, work, i+1, invitation.Code, share)
		if err != nil {
			return 0, 0, err
		}
		defer end()
	}
	if err := await(ctx, joinWithin, func(ctx context.Context) error { return connected(ctx, c.Client, 1) }); err != nil {
		return 0, 0, fmt.Errorf("start of the workers: %w; see their logs in %s", err, o.dir)
	}
	start := time.Now()
	for _, id := range ids {
		if err := reaches(ctx, c.Client, id, model.Published); err != nil {
			return 0, 0, err
		}
	}
	took = time.Since(start)
	if err := connected(ctx, c.Client, n); err != nil {
		return 0, 0, fmt.Errorf("%w; see their logs in %s", err, o.dir)
	}
	beginning, err = soon(ctx, c.Client, file)
	return took, beginning, err
}

// queue uploads clips and waits until only workers are missing.
func queue(ctx context.Context, c *client.Client, file string, clips int) (ids []model.VideoID, err error) {
	for i := range clips {
		id, err := c.Upload(ctx, file, map[string]string{"filename": fmt.Sprintf("clip-%d.mp4", i+1)}, nil)
		if err != nil {
			return nil, fmt.Errorf("upload: %w", err)
		}
		if err := publish(ctx, c, id); err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	for _, id := range ids {
		if err := reaches(ctx, c, id, model.Transcoding); err != nil {
			return nil, err
		}
	}
	return ids, nil
}

// soon uploads a clip while the workers are idle, and returns the time from its last byte until viewers can watch the beginning.
func soon(ctx context.Context, c *client.Client, file string) (time.Duration, error) {
	id, err := c.Upload(ctx, file, map[string]string{"filename": "next.mp4"}, nil)
	if err != nil {
		return 0, fmt.Errorf("upload: %w", err)
	}
	uploaded := time.Now()
	if err := publish(ctx, c, id); err != nil {
		return 0, err
	}
	err = playable(ctx, c, id)
	return time.Since(uploaded), err
}

// connected returns an error unless so many workers have asked for chunks.
func connected(ctx context.Context, c *client.Client, want int) error {
	var all struct {
		Nodes []struct{ Roles []model.Role }
	}
	if err := c.Call(ctx, http.MethodGet, "/v1/nodes", nil, &all); err != nil {
		return err
	}
	have := 0
	for _, n := range all.Nodes {
		if slices.Contains(n.Roles, model.WorkerRole) {
			have++
		}
	}
	if have < want {
		return fmt.Errorf("%d of %d workers are connected", have, want)
	}
	return nil
}

// startWorker starts a worker with a share of a processor. End stops it.
func startWorker(o options, work string, number int, code string, share float64) (end func(), err error) {
	name := "worker-" + strconv.Itoa(number)
	cgroup, err := limitCPU(share)
	if err != nil {
		return nil, err
	}
	// The shell enters the group before it becomes the worker, so that all of the worker's processes are in it.
	node, err := harness.Program{Path: "sh"}.With("STREAMGATE_WORKER_SLOTS=1").Start(newLog(o, name),
		"-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, string(cgroup), filepath.Join(o.bin, "streamgate"), "join", code,
		"--name", name, "--data", filepath.Join(work, name), "--ports", strconv.Itoa(port+100*number), "--serve")
	if err != nil {
		return nil, errors.Join(err, cgroup.remove())
	}
	return func() {
		if err := errors.Join(node.Stop(), cgroup.remove()); err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", name, err)
		}
	}, nil
}
