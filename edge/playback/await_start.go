package playback

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// startWait is how long a request for the master playlist waits for an announced video: less than proxies allow
// between a request and its response.
const startWait = 20 * time.Second

// awaitStart returns nil if the session's video has started. Before that, it holds a request for the master playlist,
// and refuses all others at once.
func (a *answer) awaitStart() error {
	if a.grant.Wait == nil || a.grant.Wait.Started == nil {
		return nil
	}
	started := a.grant.Wait.Started
	if a.object.kind == masterObject {
		if err := a.block(started, startWait); err != nil {
			return err
		}
	}
	select {
	case <-started:
		return nil
	default:
		return fault.New("edge/playback.awaitStart", fault.Upcoming, "the video has not started: request master.m3u8 again")
	}
}

// notePlay makes a waiting session count as a play with its first request for media. A key counts as media, because
// segments may come from a CDN.
func (a *answer) notePlay() {
	if a.grant.Wait == nil || a.r.Method != http.MethodGet {
		return
	}
	if k := a.object.kind; k == keyObject || k == segmentObject || k == partObject {
		a.grant.Wait.Play()
	}
}
