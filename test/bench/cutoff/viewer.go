package main

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// watch signs in and opens a session as soon as the edge grants one.
func watch(ctx context.Context, c *harness.Cluster, edge string, w viewer.Wallet) (s viewer.Session, err error) {
	v := c.NewViewer()
	defer v.HTTP.CloseIdleConnections()
	token, err := v.Login(ctx, edge, w)
	if err != nil {
		return s, fmt.Errorf("login of %s at %s: %w", w.Name, edge, err)
	}
	err = wait.For(ctx, "session of "+w.Name+" at "+edge, func(ctx context.Context) (err error) {
		s, err = v.Open(ctx, edge, token, c.Video)
		return err
	})
	return s, err
}

// setGate replaces the gate of the demo's video.
func setGate(ctx context.Context, c *harness.Cluster, gate any) error {
	text, err := json.Marshal(gate)
	if err != nil {
		return err
	}
	return c.SetGate(ctx, model.VideoID(c.Video), text)
}

// The measured protocols.
const (
	h2 = "h2"
	h3 = "h3"
)

// headersWithin limits the wait for a response over HTTP/2.
const headersWithin = 30 * time.Second

func protocols() []string { return []string{h2, h3} }

// connection returns a client with its own connections. window limits how far an HTTP/3 response
// may run ahead of its reader; 0 is the default.
func connection(proto string, trust *tls.Config, window uint64) http.RoundTripper {
	if proto == h3 {
		q := &quic.Config{InitialStreamReceiveWindow: window, MaxStreamReceiveWindow: window, KeepAlivePeriod: 10 * time.Second}
		return &http3.Transport{TLSClientConfig: trust, QUICConfig: q}
	}
	transport := harness.BrowserTransport(trust)
	transport.ResponseHeaderTimeout = headersWithin
	return transport
}
