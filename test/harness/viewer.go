package harness

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Types of the viewer client that the methods of Cluster take and return.
type (
	Wallet    = viewer.Wallet
	Session   = viewer.Session
	Challenge = viewer.Challenge
	Answer    = viewer.Answer
)

// BrowserTransport returns an HTTP/2 transport that takes frames of 16 KiB, as browsers do. Go's default is 1 MiB.
func BrowserTransport(trust *tls.Config) *http.Transport {
	return &http.Transport{TLSClientConfig: trust, ForceAttemptHTTP2: true, HTTP2: &http.HTTP2Config{MaxReadFrameSize: 16 << 10}}
}

// Viewer returns a viewer client that shares the demo's HTTP/2 connections.
func (c *Cluster) Viewer() viewer.Client { return viewer.Client{HTTP: c.HTTP(), ChainID: c.ChainID} }

// NewViewer returns a viewer client with its own connections, so it inherits none to an edge that
// has been killed. The caller closes its idle connections.
func (c *Cluster) NewViewer() viewer.Client {
	transport := BrowserTransport(c.TLS())
	return viewer.Client{HTTP: &http.Client{Transport: transport, Timeout: wait.HangBound}, ChainID: c.ChainID}
}

// Challenge requests a message to sign.
func (c *Cluster) Challenge(t testing.TB, edge string, w Wallet) Challenge {
	t.Helper()
	v := c.NewViewer()
	defer v.HTTP.CloseIdleConnections()
	ch, err := v.Challenge(t.Context(), edge, w.Address)
	if err != nil {
		t.Fatal(err)
	}
	return ch
}

// Sign signs text as a wallet does (EIP-191).
func Sign(t testing.TB, w Wallet, text string) string {
	t.Helper()
	signature, err := w.Sign(text)
	if err != nil {
		t.Fatal(err)
	}
	return signature
}

// Login signs in at an edge and returns the bearer token.
func (c *Cluster) Login(t testing.TB, edge string, w Wallet) string {
	t.Helper()
	v := c.NewViewer()
	defer v.HTTP.CloseIdleConnections()
	token, err := v.Login(t.Context(), edge, w)
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// Open opens a session. A refusal is returned as an error.
func (c *Cluster) Open(t testing.TB, edge, token, video string) (Session, error) {
	v := c.NewViewer()
	defer v.HTTP.CloseIdleConnections()
	return v.Open(t.Context(), edge, token, video)
}

// Watch signs in and opens a session, which must succeed.
func (c *Cluster) Watch(t testing.TB, edge string, w Wallet) Session {
	t.Helper()
	s, err := c.Open(t, edge, c.Login(t, edge, w), c.Video)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Get fetches a URL over HTTP/2.
func (c *Cluster) Get(ctx context.Context, url string) (Answer, error) {
	return c.Viewer().Get(ctx, url)
}

// ReadAnswer reads and closes a response.
func ReadAnswer(resp *http.Response) (Answer, error) { return viewer.ReadAnswer(resp) }

// Refused returns nil if url answers with this status and problem.
func (c *Cluster) Refused(ctx context.Context, url string, status int, problem string) error {
	return c.Viewer().Refused(ctx, url, status, problem)
}

// Served returns nil if url answers 200.
func (c *Cluster) Served(ctx context.Context, url string) error { return c.Viewer().Served(ctx, url) }

// Events follows a session's event stream. States go to the channel, which is closed at the end of
// the stream.
func (c *Cluster) Events(t testing.TB, s Session) <-chan model.SessionInfo {
	t.Helper()
	events, err := c.Viewer().Events(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	out := make(chan model.SessionInfo, 64)
	go func() { // ends with the test's context or with the stream
		defer close(out)
		defer events.Close()
		for info, err := events.Next(); err == nil; info, err = events.Next() {
			out <- info
		}
	}()
	return out
}

// Transfer sends the pass and waits until the transfer is in a block.
func (c *Cluster) Transfer(t testing.TB, from, to Wallet) model.BlockRef {
	t.Helper()
	block, err := c.SendPass(t.Context(), from, to)
	if err != nil {
		t.Fatal(err)
	}
	return block
}

// SendPass is Transfer for programs that are not tests.
func (c *Cluster) SendPass(ctx context.Context, from, to Wallet) (model.BlockRef, error) {
	key, keyErr := operator.KeyFromHex(from.Key)
	contract, contractErr := evm.ParseAddress(c.Contract)
	dest, destErr := evm.ParseAddress(to.Address)
	if err := errors.Join(keyErr, contractErr, destErr); err != nil {
		return model.BlockRef{}, err
	}
	op, err := operator.New(ctx, c.RPC, key)
	if err != nil {
		return model.BlockRef{}, err
	}
	defer op.Close()
	return op.Transfer(ctx, contract, dest, c.TokenID)
}
