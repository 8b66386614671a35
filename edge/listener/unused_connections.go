package listener

import (
	"context"
	"net"
	"net/http"
	"sync"
	"time"
)

// firstRequestTime is how long a stopping listener waits for an accepted connection to finish its first request.
const firstRequestTime = time.Second

// unusedConnections has the TCP connections that have had no response yet. http.Server.Shutdown would close them without
// an answer, and ffmpeg, which opens a connection for each segment, would skip one. Safe for concurrent use.
type unusedConnections struct {
	conns sync.Map
	count *Requests
}

// note is for http.Server.ConnState.
func (u *unusedConnections) note(c net.Conn, state http.ConnState) {
	switch state {
	case http.StateNew:
		u.count.Enter()
		u.conns.Store(c, nil)
	case http.StateActive: // the server checks for a shutdown once more before it calls the handler
	default:
		if _, unused := u.conns.LoadAndDelete(c); unused {
			u.count.Leave()
		}
	}
}

// wait waits until each is idle or closed, but no longer than limit.
func (u *unusedConnections) wait(limit time.Duration) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	u.count.wait(ctx)
}
