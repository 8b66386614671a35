package rest

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	"github.com/streamgate/streamgate/internal/net/graceful"
	"github.com/streamgate/streamgate/internal/net/tcptune"
)

// Limits of a listener. It has no general write timeout: streams and uploads set their own deadlines, all
// other routes have RequestTime.
const (
	headerTime  = 10 * time.Second
	idleTime    = 2 * time.Minute
	headerBytes = 32 << 10
	// graceTime is how long requests may take to finish at shutdown; the whole process has 5 s.
	graceTime = 3 * time.Second
)

// Behind is a listener whose clients may be these proxies.
type Behind struct {
	net.Listener
	Proxies forwarded.Proxies
}

// Serve answers requests on l until ctx ends, then closes l and gives open requests graceTime to finish.
// It calls stopping before it waits, so that the caller can end its streams.
func Serve(ctx context.Context, l net.Listener, conf *tls.Config, h http.Handler, stopping func(), log *zap.Logger) error {
	return ServeWithGrace(ctx, l, conf, h, func() time.Duration {
		stopping()
		return graceTime
	}, log)
}

// ServeWithGrace is Serve for a caller whose stopping says how long open requests may take.
func ServeWithGrace(ctx context.Context, l net.Listener, conf *tls.Config, h http.Handler, stopping func() time.Duration, log *zap.Logger) error {
	const op = "origin/rest.Serve"
	base, cut := context.WithCancel(context.WithoutCancel(ctx))
	defer cut()
	errorLog, err := zap.NewStdLogAt(log, zap.DebugLevel) // mostly failed TLS handshakes
	if err != nil {
		return fault.Wrap(op, err)
	}
	behind, _ := l.(Behind)
	srv := &http.Server{
		Handler: h, TLSConfig: conf.Clone(),
		ReadHeaderTimeout: headerTime, IdleTimeout: behind.Proxies.IdleTimeout(idleTime), MaxHeaderBytes: headerBytes,
		BaseContext: func(net.Listener) context.Context { return base },
		ConnContext: withConn,
		ErrorLog:    errorLog,
		HTTP2: &http.HTTP2Config{
			MaxConcurrentStreams: 250, MaxReceiveBufferPerStream: 1 << 20,
			MaxReadFrameSize: 16 << 10, // the minimum: net/http allocates a whole frame as soon as it has read the frame's length
			// Pings free the streams of clients that vanished.
			SendPingTimeout: 15 * time.Second, PingTimeout: 10 * time.Second, WriteByteTimeout: RequestTime,
		},
	}
	shutDown := graceful.Counting(srv)
	failed := make(chan error, 1)
	go func() { failed <- srv.ServeTLS(l, "", "") }()
	select {
	case err := <-failed:
		stopping()
		return fault.As(op, fault.Unavailable, err)
	case <-ctx.Done():
	}
	if n := shutDown(stopping()); n > 0 {
		log.Warn("requests aborted at shutdown", zap.Int64("requests", n))
	}
	cut()
	_ = srv.Close() // an error of a connection that ends anyway
	if err := <-failed; !errors.Is(err, http.ErrServerClosed) {
		return fault.As(op, fault.Unavailable, err)
	}
	return nil
}

type connKey struct{}

func withConn(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, c)
}

// AdviseOnSpreading tells the client whether to spread its requests over more connections.
func AdviseOnSpreading(w http.ResponseWriter, r *http.Request) {
	c, _ := r.Context().Value(connKey{}).(net.Conn)
	w.Header().Set(tcptune.SpreadHeader, strconv.FormatBool(tcptune.ShouldSpread(c)))
}
