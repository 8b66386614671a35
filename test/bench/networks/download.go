package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

const segmentTime = 2 * time.Second

// habit is a way of downloading until ctx ends. It returns Mbit/s.
type habit func(ctx context.Context, c *client) (float64, error)

// backToBack requests each segment when the one before it has arrived.
func backToBack(ctx context.Context, c *client) (float64, error) {
	start := time.Now()
	bytes, err := download(ctx, c.Client, c.session, c.segments)
	return mbits(bytes, time.Since(start)), err
}

// likeAPlayer pauses after each segment until the next is due. As for a player, the pauses do not count.
func likeAPlayer(ctx context.Context, c *client) (float64, error) {
	var bytes int64
	var busy time.Duration
	for i := 0; ctx.Err() == nil; i++ {
		start := time.Now()
		n, err := discard(ctx, c.Client, c.session.URL(c.segments[i%len(c.segments)].Path))
		if err != nil && ctx.Err() == nil {
			return 0, err
		}
		bytes, busy = bytes+n, busy+time.Since(start)
		time.Sleep(time.Until(start.Add(segmentTime)))
	}
	return mbits(bytes, busy), nil
}

// withoutPause keeps three requests under way, which begin apart so that they do not end together.
func withoutPause(ctx context.Context, c *client) (float64, error) {
	var bytes [3]int64
	var group errgroup.Group
	start := time.Now()
	for i := range bytes {
		group.Go(func() (err error) {
			time.Sleep(time.Duration(i) * 400 * time.Millisecond)
			bytes[i], err = download(ctx, c.Client, c.session, c.segments)
			return err
		})
	}

	err := group.Wait()
	return mbits(bytes[0]+bytes[1]+bytes[2], time.Since(start)), err
}

// open opens a session, and reads the playlist of the best rendition.
func (b *bench) open(ctx context.Context, v viewer.Client) (viewer.Session, viewer.Playlist, error) {
	s, err := v.Watch(ctx, b.Edge.Base, b.Holders[0], string(b.film))
	if err != nil {
		return s, viewer.Playlist{}, err
	}
	list, err := v.Playlist(ctx, s)
	return s, list, err
}

// download requests the segments in a circle until ctx ends.
func download(ctx context.Context, v viewer.Client, s viewer.Session, segments []viewer.Segment) (bytes int64, err error) {
	for i := 0; err == nil; i++ {
		var n int64
		n, err = discard(ctx, v, s.URL(segments[i%len(segments)].Path))
		bytes += n
	}

	if ctx.Err() != nil {
		return bytes, nil
	}
	return bytes, err
}

func discard(ctx context.Context, v viewer.Client, url string) (int64, error) {
	resp, err := v.Do(ctx, http.MethodGet, url, "", nil)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()

	if resp.StatusCode != http.StatusOK {
		return 0, fmt.Errorf("a segment has the status %d", resp.StatusCode)
	}
	return io.Copy(io.Discard, resp.Body)
}
