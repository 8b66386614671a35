package main

import (
	"context"
	"crypto/tls"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

// load is the load by other viewers. Each downloads segments over its own connection.
type load struct {
	wg       sync.WaitGroup
	stop     context.CancelFunc
	requests atomic.Int64
	bytes    atomic.Int64
	failed   atomic.Int64
	begun    time.Time
}

// loadFacts describes the load.
type loadFacts struct {
	RequestsPerSecond float64 `json:"requests_per_second"`
	MegabytesPerSec   float64 `json:"megabytes_per_second"`
	Failed            int64   `json:"failed"`
}

func startLoad(ctx context.Context, sessions []viewer.Session, files []string, trust *tls.Config, rate float64) *load {
	ctx, stop := context.WithCancel(ctx)
	l := &load{stop: stop, begun: time.Now()}
	for i, s := range sessions {
		rt := connection(protocols()[i/2%2], trust, 0) // sessions alternate between edges, pairs of sessions between protocols
		l.wg.Go(func() { l.view(ctx, rt, s, files, i, time.Duration(float64(time.Second)/rate)) })
	}
	return l
}

func (l *load) view(ctx context.Context, rt http.RoundTripper, s viewer.Session, files []string, offset int, every time.Duration) {
	tick := time.NewTicker(every)
	defer tick.Stop()
	for n := offset; ; n++ {
		status, bytes, _, err := get(ctx, rt, s.URL(files[n%len(files)]))
		if ctx.Err() != nil {
			return
		}
		l.requests.Add(1)
		l.bytes.Add(bytes)
		if err != nil || status != http.StatusOK {
			l.failed.Add(1)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// reset restarts the counters.
func (l *load) reset() {
	l.requests.Store(0)
	l.bytes.Store(0)
	l.failed.Store(0)
	l.begun = time.Now()
}

func (l *load) since() loadFacts {
	took := time.Since(l.begun).Seconds()
	return loadFacts{float64(l.requests.Load()) / took, float64(l.bytes.Load()) / 1e6 / took, l.failed.Load()}
}

func (l *load) close() {
	l.stop()
	l.wg.Wait()
}

// segmentsOf returns the media segments of the first rendition, relative to the master playlist,
// and the largest one.
func segmentsOf(ctx context.Context, c viewer.Client, s viewer.Session) (files []string, largest string, err error) {
	playlist, err := c.Playlist(ctx, s)
	if err != nil {
		return nil, "", err
	}
	most := 0
	for _, segment := range playlist.Segments {
		body, err := c.Fetch(ctx, s.URL(segment.Path))
		if err != nil {
			return nil, "", err
		}
		files = append(files, segment.Path)
		if len(body) > most {
			most, largest = len(body), segment.Path
		}
	}
	return files, largest, nil
}
