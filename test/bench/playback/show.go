package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// settling is left out after the first picture of a show.
const settling = 5 * time.Second

var far = netlab.Profile{Name: "20 Mbit/s, 300 ms", Mbits: 20, RoundTrip: 300 * time.Millisecond, Queue: 200 * time.Millisecond}

// show measures the stalls of a show of 3 Mbit/s, and its delay. That counts from the start of the encoder's process.
func (b *bench) show(ctx context.Context) error {
	show, err := b.NewShow(ctx, b.Gate())
	if err != nil {
		return err
	}
	// Encoding it on the way would take the processor from the browser.
	file, err := b.NoisyFilm(ctx, "1280x720", 24)
	if err != nil {
		return err
	}

	begun := time.Now()
	encoder, err := harness.StartEncoder(filepath.Join(b.Logs, "encoder.log"), show.RTMP, "-stream_loop", "-1", "-i", file, "-c", "copy")
	if err != nil {
		return err
	}
	defer encoder.Kill()
	if _, err := b.AwaitShow(ctx, show.ID, model.ShowLive, 6); err != nil {
		return err
	}

	if err := b.watchShow(ctx, show.ID, begun); err != nil {
		return err
	}

	// Otherwise the origin would transcode the recording during the next part.
	api, err := b.AdminClient()
	if err != nil {
		return err
	}
	return api.Call(ctx, "DELETE", "/v1/videos/"+string(show.ID), nil, nil)
}

func (b *bench) watchShow(ctx context.Context, id model.VideoID, begun time.Time) error {
	d, err := b.startDevice(ctx, b.Homes[0], b.Edge.Base+"/watch/"+string(id))
	if err != nil {
		return err
	}
	defer d.Close()

	w := table("a show", "stalls", "behind, median, ms", "at most", "seconds by height")
	defer w.Flush()
	for _, line := range b.chosen(far, netlab.Mobile, slow) {
		d.LastMile(line)
		if _, err := d.openAndWatch(settling); err != nil {
			return err
		}
		seen, err := d.watch(b.length / 2)
		if err != nil {
			return err
		}
		if err := d.leave(); err != nil {
			return err
		}

		behind := func(q float64) float64 { return stats.Quantile(seen.Beginnings, q) - float64(begun.UnixMilli()) }
		most := behind(1)
		fmt.Fprintf(w, "%s\t%d\t%.0f\t%.0f\t%.3v\n", line.Name, seen.Stalls, behind(0.5), most, seen.Seconds)
		if line != slow { // too narrow for the source; it has no target
			b.aim(seen.Stalls == 0 && most > 0 && most <= 3000, "%s: a show stalls %d times, and is up to %.0f ms behind", line.Name, seen.Stalls, most)
		}
	}
	return nil
}
