package transport

import (
	"context"
	"net"

	"google.golang.org/grpc/credentials"

	"github.com/streamgate/streamgate/internal/net/tcptune"
)

// tuned sets the TCP options of each connection. The library opens the listener itself, so only the handshake sees them.
type tuned struct {
	credentials.TransportCredentials
}

// ClientHandshake implements credentials.TransportCredentials.
func (t tuned) ClientHandshake(ctx context.Context, authority string, c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	tcptune.Apply(c, tcptune.UnsentBytes)
	return t.TransportCredentials.ClientHandshake(ctx, authority, c)
}

// ServerHandshake implements credentials.TransportCredentials.
func (t tuned) ServerHandshake(c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	tcptune.Apply(c, tcptune.UnsentBytes)
	return t.TransportCredentials.ServerHandshake(c)
}

// Clone implements credentials.TransportCredentials.
func (t tuned) Clone() credentials.TransportCredentials { return tuned{t.TransportCredentials.Clone()} }
