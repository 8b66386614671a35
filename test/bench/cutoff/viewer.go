package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness"
)

// setupBound limits each step of the preparation.
const setupBound = 30 * time.Second

// outside implements testing.TB for the helpers of test/harness outside a test. They call only
// the methods defined here.
type outside struct {
	testing.TB
	ctx context.Context
}

// stopped is what Fatal panics with and attempt recovers.
type stopped struct{ err error }

func (o outside) Helper()                           {}
func (o outside) Context() context.Context          { return o.ctx }
func (o outside) Cleanup(func())                    {} // connections end with the process
func (o outside) Fatal(args ...any)                 { panic(stopped{fmt.Errorf("%s", fmt.Sprint(args...))}) }
func (o outside) Fatalf(format string, args ...any) { panic(stopped{fmt.Errorf(format, args...)}) }

// attempt runs f and returns its Fatal as an error.
func attempt(ctx context.Context, f func(testing.TB)) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case stopped:
			err = r.err
		default:
			panic(r)
		}
	}()
	f(outside{ctx: ctx})
	return nil
}

// eventually calls ask until it returns nil or setupBound is over.
func eventually(ctx context.Context, what string, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, setupBound)
	defer cancel()
	for {
		err := ask(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: timed out after %v: %w", what, setupBound, err)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// watch signs in and opens a session as soon as the edge grants one.
func watch(ctx context.Context, c *harness.Cluster, edge string, w harness.Wallet) (s harness.Session, err error) {
	token := ""
	if err := attempt(ctx, func(t testing.TB) { token = c.Login(t, edge, w) }); err != nil {
		return s, fmt.Errorf("login of %s at %s: %w", w.Name, edge, err)
	}
	err = eventually(ctx, "session of "+w.Name+" at "+edge, func(ctx context.Context) (err error) {
		ferr := attempt(ctx, func(t testing.TB) { s, err = c.Open(t, edge, token, c.Video) })
		if ferr != nil {
			return ferr
		}
		return err
	})
	return s, err
}

// stranger creates a wallet without a pass.
func stranger(name string) (harness.Wallet, error) {
	k, err := crypto.GenerateKey()
	if err != nil {
		return harness.Wallet{}, err
	}
	return harness.Wallet{Name: name, Address: crypto.PubkeyToAddress(k.PublicKey).Hex(), Key: hexutil.Encode(crypto.FromECDSA(k))}, nil
}

// sibling returns the URL of another file of a session, relative to its master playlist.
func sibling(s harness.Session, path string) string {
	return strings.TrimSuffix(s.HLS, "master.m3u8") + path
}

// The measured protocols.
const (
	h2 = "h2"
	h3 = "h3"
)

func protocols() []string { return []string{h2, h3} }

// connection returns a client with its own connections. window limits how far an HTTP/3 response
// may run ahead of its reader; 0 is the default.
func connection(proto string, trust *tls.Config, window uint64) http.RoundTripper {
	if proto == h3 {
		q := &quic.Config{InitialStreamReceiveWindow: window, MaxStreamReceiveWindow: window, KeepAlivePeriod: 10 * time.Second}
		return &http3.Transport{TLSClientConfig: trust, QUICConfig: q}
	}
	return &http.Transport{TLSClientConfig: trust, ForceAttemptHTTP2: true, ResponseHeaderTimeout: setupBound}
}
