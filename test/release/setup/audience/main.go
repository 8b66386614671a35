// Command audience watches a public video in 1080p until SIGTERM, and then prints what it has played as JSON. Each
// viewer has its own HTTP/3 connection and session, and their positions are spread evenly. Any failed request ends it.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	rendition = "1080p/index.m3u8"
	buffer    = 10 * time.Second
)

type audience struct {
	site, video string
	size        int

	bytes, played atomic.Int64 // played is a time.Duration
}

func main() {
	var a audience
	flag.StringVar(&a.site, "site", "", "URL of the site")
	flag.StringVar(&a.video, "video", "", "ID of the video")
	flag.IntVar(&a.size, "n", 50, "number of viewers")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	var viewers sync.WaitGroup
	for i := range a.size {
		viewers.Go(func() {
			if err := a.watch(ctx, i); ctx.Err() == nil {
				log.Fatalf("viewer %d: %v", i, err)
			}
		})
	}
	viewers.Wait()

	fmt.Printf(`{"bytes": %d, "seconds": %.0f}`+"\n", a.bytes.Load(), time.Duration(a.played.Load()).Seconds())
}

// watch plays the video in a loop, and fetches a segment whenever the buffer has room.
func (a *audience) watch(ctx context.Context, number int) error {
	client := viewer.Client{HTTP: &http.Client{Transport: &http3.Transport{}}}
	session, err := client.Open(ctx, a.site, "", a.video)
	if err != nil {
		return err
	}

	text, err := client.Fetch(ctx, session.URL(rendition))
	if err != nil {
		return err
	}
	playlist, err := viewer.ParsePlaylist(rendition, text)
	if err != nil {
		return err
	}

	due := time.Now().Add(-buffer)
	for i := number * len(playlist.Segments) / a.size; ; i++ {
		segment := playlist.Segments[i%len(playlist.Segments)]
		media, err := client.Play(ctx, session, segment)
		if err != nil {
			return err
		}
		a.bytes.Add(int64(len(media)))
		a.played.Add(int64(segment.Duration))

		due = due.Add(segment.Duration)
		select {
		case <-time.After(time.Until(due)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
