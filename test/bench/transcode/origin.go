package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	// port is free, because the network namespace belongs to this program alone.
	port = 17000
	// askEvery is how often the progress is read. Faster polling would add to the origin's CPU time.
	askEvery = 250 * time.Millisecond
)

// origin is a new origin that runs in a process of its own.
type origin struct {
	*client.Client
	data string
	node *harness.Process
}

// startOrigin starts an origin and waits until it is ready. Its data is in a folder of work. Env overrides the default
// settings.
func startOrigin(ctx context.Context, o options, work string, env ...string) (*origin, error) {
	r, streamgate := &origin{data: filepath.Join(work, "origin")}, harness.Program{Path: filepath.Join(o.bin, "streamgate")}
	url := "https://localhost:" + strconv.Itoa(port)
	if _, _, err := streamgate.Run(ctx, "cluster", "init", "--data", r.data, "--ports", strconv.Itoa(port), "--advertise", "127.0.0.1", "--public-url", url); err != nil {
		return nil, err
	}
	token, err := os.ReadFile(filepath.Join(r.data, "secrets", "admin.token"))
	if err != nil {
		return nil, err
	}
	if r.Client, err = client.New(client.Config{Base: url, Token: strings.TrimSpace(string(token)), CAFile: filepath.Join(r.data, "secrets", "ca.pem")}); err != nil {
		return nil, err
	}
	if r.node, err = streamgate.With(env...).Start(newLog(o, "origin"), "serve", "--config", filepath.Join(r.data, "streamgate.yaml")); err != nil {
		return nil, err
	}
	if err := r.node.Await(ctx, func(ctx context.Context) error { return r.Call(ctx, http.MethodGet, "/readyz", nil, nil) }); err != nil {
		return nil, errors.Join(err, r.end())
	}
	return r, nil
}

// newLog returns the path of a process's log, and deletes the log of its last run.
func newLog(o options, name string) string {
	log := filepath.Join(o.dir, name+".log")
	_ = os.Remove(log) // there may be none
	return log
}

// end stops the origin and deletes its data.
func (r *origin) end() error {
	r.CloseIdle()
	return errors.Join(r.node.Stop(), os.RemoveAll(r.data))
}

// throughOrigin uploads a file to a new origin with default settings and waits until it is packaged. Segments returns those of a
// rendition.
func throughOrigin(ctx context.Context, o options, work, file string) (u usage, plan model.Plan, segments func(name string) ([]string, error), err error) {
	c, err := startOrigin(ctx, o, work)
	if err != nil {
		return u, plan, nil, err
	}
	defer func() { err = errors.Join(err, c.end()) }()
	id, err := c.Upload(ctx, file, map[string]string{"filename": filepath.Base(file)}, nil)
	if err != nil {
		return u, plan, nil, fmt.Errorf("upload: %w", err)
	}
	m, k := startMeter(c.node.PID()), keepChunks(filepath.Join(c.data, "data", "work", string(id)), filepath.Join(work, "chunks"))
	err = publish(ctx, c.Client, id)
	if err == nil {
		err = playable(ctx, c.Client, id)
	}
	beginning := time.Since(m.start)
	if err == nil {
		err = reaches(ctx, c.Client, id, model.Published)
	}
	u = m.end()
	u.playable = beginning
	var v struct{ Plan model.Plan }
	if err == nil {
		err = c.Call(ctx, http.MethodGet, "/v1/videos/"+string(id), nil, &v)
	}
	segments, kerr := k.end(v.Plan)
	return u, v.Plan, segments, errors.Join(err, kerr)
}

// publish makes a video public as soon as it is playable.
func publish(ctx context.Context, c *client.Client, id model.VideoID) error {
	if err := c.Call(ctx, http.MethodPut, "/v1/videos/"+string(id)+"/gate", map[string]any{"public": true}, nil); err != nil {
		return err
	}
	return c.Call(ctx, http.MethodPost, "/v1/videos/"+string(id)+":publish", nil, nil)
}

// playable waits until viewers can watch the beginning of a video.
func playable(ctx context.Context, c *client.Client, id model.VideoID) error {
	return await(ctx, time.Hour, func(ctx context.Context) error {
		var v model.Video
		switch err := c.Call(ctx, http.MethodGet, "/v1/videos/"+string(id), nil, &v); {
		case err != nil:
			return err
		case v.State == model.Failed:
			return final{fmt.Errorf("the video failed: %s", v.Reason)}
		case !v.Playable:
			return fmt.Errorf("the video is %s and cannot be played", v.State)
		}
		return nil
	})
}

// reaches waits until a video is in a state. Published means here that the whole video is packaged.
func reaches(ctx context.Context, c *client.Client, id model.VideoID, state model.VideoState) error {
	return await(ctx, time.Hour, func(ctx context.Context) error {
		var p struct {
			State   model.VideoState
			Reason  string
			Percent float64
		}
		switch err := c.Call(ctx, http.MethodGet, "/v1/videos/"+string(id)+"/progress", nil, &p); {
		case err != nil:
			return err
		case p.State == model.Failed:
			return final{fmt.Errorf("the video failed: %s", p.Reason)}
		case p.State != state:
			return fmt.Errorf("the video is %s, %.1f %%", p.State, p.Percent)
		}
		return nil
	})
}

// final is an error after which await gives up.
type final struct{ error }

// await calls ask until it returns nil.
func await(ctx context.Context, within time.Duration, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	for {
		err := ask(ctx)
		if err == nil || errors.As(err, new(final)) {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("timed out: %w", err)
		case <-time.After(askEvery):
		}
	}
}
