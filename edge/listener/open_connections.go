package listener

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"sync"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

// OpenConnections has the connections of a Listener, so that they can be closed while it goes on accepting others. The
// zero value is ready to use, and nil keeps none. Safe for concurrent use.
type OpenConnections struct {
	all sync.Map // keys are *tls.Conn and *quic.Conn
}

// CloseAll closes the connections at once. Responses under way are cut.
func (o *OpenConnections) CloseAll() {
	for c := range o.all.Range {
		switch c := c.(type) {
		case *tls.Conn:
			_ = c.NetConn().Close() // closing TLS would wait for a viewer who does not read
		case *quic.Conn:
			_ = c.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "")
		}
	}
}

// noteTCP is for http.Server.ConnState.
func (o *OpenConnections) noteTCP(c net.Conn, state http.ConnState) {
	switch {
	case o == nil:
	case state == http.StateNew:
		o.all.Store(c, nil)
	case state == http.StateClosed || state == http.StateHijacked:
		o.all.Delete(c)
	}
}

type connContext = func(context.Context, *quic.Conn) context.Context

// notingQUIC wraps an http3.Server.ConnContext.
func (o *OpenConnections) notingQUIC(next connContext) connContext {
	if o == nil {
		return next
	}
	return func(ctx context.Context, c *quic.Conn) context.Context {
		o.all.Store(c, nil)
		context.AfterFunc(c.Context(), func() { o.all.Delete(c) })
		return next(ctx, c)
	}
}
