package main

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strconv"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// sampleFrames is the length of the sample: 6 s.
const sampleFrames = 180

// cut copies the first frames of a file.
func cut(ctx context.Context, from, to string, frames int) error {
	return harness.FFmpeg(ctx, "-i", from, "-c", "copy", "-frames:v", strconv.Itoa(frames), "-t", fmt.Sprintf("%.3f", float64(frames)/30), to)
}

// makeSample creates 6 s of 720p with sound: enough to measure a start, and quick to transcode
// many times.
func makeSample(ctx context.Context, dir string) (string, error) {
	file := filepath.Join(dir, "startup.mp4")
	return file, harness.FFmpeg(ctx,
		"-f", "lavfi", "-i", "testsrc2=size=1280x720:rate=30:duration=6", "-f", "lavfi", "-i", "sine=frequency=220:duration=6:sample_rate=48000",
		"-c:v", "libx264", "-preset", "ultrafast", "-crf", "26", "-pix_fmt", "yuv420p", "-g", "60", "-c:a", "aac", "-b:a", "128k", file)
}

// publish publishes a file n times with the gate of the demo's video. Each video has its own
// content keys and is some frames shorter than the one before, so that no segment or playlist is
// cached because of another video. Init segments are the same for the same encoding.
func (b *bench) publish(ctx context.Context, file string, n int) ([]model.VideoID, error) {
	c, err := b.demo.AdminClient()
	if err != nil {
		return nil, err
	}
	defer c.CloseIdle()
	var like struct {
		Gate json.RawMessage `json:"gate"`
	}
	if err := c.Call(ctx, "GET", "/v1/videos/"+b.demo.Video, nil, &like); err != nil {
		return nil, err
	}
	ids := make([]model.VideoID, n)
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(2) // the machine is busy
	for i := range ids {
		g.Go(func() (err error) {
			shorter := filepath.Join(b.dir, fmt.Sprintf("title-%d.mp4", i))
			if err := cut(ctx, file, shorter, sampleFrames-1-i); err != nil {
				return err
			}
			ids[i], err = b.demo.Publish(ctx, shorter, "startup", like.Gate)
			return err
		})
	}
	return ids, g.Wait()
}

// lookups counts an edge's cache look-ups.
type lookups struct{ hits, misses float64 }

// lookups reads the counters of an edge.
func (b *bench) lookups(ctx context.Context, edge int) (lookups, error) {
	const metric = "streamgate_cache_lookups_total{"
	text, err := b.demo.Viewer().Fetch(ctx, b.demo.Admin["edge-"+strconv.Itoa(edge+1)]+"/metrics")
	m := harness.ParseMetrics(text)
	misses := m[metric+`outcome="miss"}`]
	return lookups{hits: m.Sum(metric) - misses, misses: misses}, err
}
