package rpc

import (
	"context"
	"net/http"
	"strings"
	"time"

	gethrpc "github.com/ethereum/go-ethereum/rpc"
	"github.com/gorilla/websocket"
)

// newHTTPClient returns the client for the provider's HTTP address, with its transport.
func (c *Client) newHTTPClient() (*http.Transport, *http.Client) {
	transport := &http.Transport{MaxIdleConnsPerHost: 16, IdleConnTimeout: 90 * time.Second, Proxy: http.ProxyFromEnvironment,
		ForceAttemptHTTP2: true, DisableCompression: isLocal(c.provider.HTTP),
		HTTP2: &http.HTTP2Config{MaxReadFrameSize: 16 << 10}} // the minimum, so that a long answer does not hold up the head
	client := &http.Client{Transport: limitedTransport{transport}}

	if guard := c.chain.Guard; guard != nil {
		// A proxy would hide the address from the guard, and a redirect could take the key to another host, or off TLS.
		transport.Proxy = nil
		transport.DialContext = guard.Dialer(c.timeout, strings.HasPrefix(c.provider.HTTP, "https:")).DialContext
		client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	return transport, client
}

// dialSocket connects to the provider's WebSocket.
func (c *Client) dialSocket(ctx context.Context, maxMessageBytes int64) (*gethrpc.Client, error) {
	options := []gethrpc.ClientOption{gethrpc.WithWebsocketMessageSizeLimit(maxMessageBytes)}
	if guard := c.chain.Guard; guard != nil {
		dialer := guard.Dialer(c.timeout, strings.HasPrefix(c.provider.WS, "wss:"))
		options = append(options, gethrpc.WithWebsocketDialer(websocket.Dialer{NetDialContext: dialer.DialContext}))
	}
	return gethrpc.DialOptions(ctx, c.provider.WS, options...)
}
