package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"runtime"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/bench/edge/lines"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	// addresses is the number of client addresses on loopback, because an edge limits the connections
	// per address. HTTP/3 connections of an address share a socket.
	addresses = 8
	// keepAlive keeps connections open while other contenders are measured.
	keepAlive = 10 * time.Second
	idleAfter = 5 * time.Minute
	// streamWindow and connectionWindow are Chromium's receive windows.
	streamWindow, connectionWindow = 6 << 20, 15 << 20
)

// dial creates a client per connection. Each connects at its first request. The lines are nil on
// loopback.
func dial(o order) (clients []*http.Client, way *lines.Lines, shut func(), err error) {
	pem, err := os.ReadFile(o.CA)
	if err != nil {
		return nil, nil, nil, err
	}
	trust := &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
	if !trust.RootCAs.AppendCertsFromPEM(pem) {
		return nil, nil, nil, fmt.Errorf("%s: no certificate", o.CA)
	}
	switch {
	case o.Proto == "h3" && o.Line > 0:
		return dialLines(trust, o)
	case o.Proto == "h3":
		clients, shut, err = dial3(trust, o.Conns)
		return clients, nil, shut, err
	case o.Proto == "h2":
		for i := range o.Conns {
			from := &net.Dialer{LocalAddr: &net.TCPAddr{IP: address(i)}}
			transport := harness.BrowserTransport(trust)
			transport.MaxConnsPerHost, transport.DialContext = 1, from.DialContext
			clients = append(clients, &http.Client{Transport: transport})
		}
		return clients, nil, func() {
			for _, c := range clients {
				c.CloseIdleConnections()
			}
		}, nil
	}
	return nil, nil, nil, fmt.Errorf("protocol %q: want h3 or h2", o.Proto)
}

// address returns one of the loopback addresses.
func address(i int) net.IP { return net.IPv4(127, 0, 0, byte(10+i%addresses)) }

func dial3(trust *tls.Config, conns int) (clients []*http.Client, shut func(), err error) {
	var closers []func() error
	shut = func() {
		for _, c := range closers {
			_ = c() // the result no longer matters
		}
	}
	var ways []*quic.Transport
	for i := range min(addresses, conns) {
		udp, err := net.ListenUDP("udp", &net.UDPAddr{IP: address(i)})
		if err != nil {
			shut()
			return nil, nil, err
		}
		tr := &quic.Transport{Conn: udp}
		ways = append(ways, tr)
		closers = append(closers, func() error { return errors.Join(tr.Close(), udp.Close()) })
	}
	for i := range conns {
		client, end := client3(trust, ways[i%len(ways)])
		clients = append(clients, client)
		closers = append([]func() error{end}, closers...)
	}
	return clients, shut, nil
}

// dialLines gives each client a socket, an address and an emulated internet connection.
func dialLines(trust *tls.Config, o order) (clients []*http.Client, way *lines.Lines, shut func(), err error) {
	// With one thread, packets that arrive together are read together, and the server has a core of
	// its own.
	threads := runtime.GOMAXPROCS(1)
	way, err = lines.Open(lineOf(o.Line, o.Conns))
	if err != nil {
		return nil, nil, nil, err
	}
	way.Active(true)
	var closers []func() error
	for i := range o.Conns {
		tr := &quic.Transport{Conn: way.Conn(i)}
		client, end := client3(trust, tr)
		clients = append(clients, client)
		closers = append(closers, end, tr.Close)
	}
	return clients, way, func() {
		for _, c := range closers {
			_ = c() // the result no longer matters
		}
		_ = way.Close()
		runtime.GOMAXPROCS(threads)
	}, nil
}

func client3(trust *tls.Config, tr *quic.Transport) (*http.Client, func() error) {
	rt := &http3.Transport{TLSClientConfig: trust,
		QUICConfig: &quic.Config{KeepAlivePeriod: keepAlive, MaxIdleTimeout: idleAfter, InitialStreamReceiveWindow: streamWindow, InitialConnectionReceiveWindow: connectionWindow},
		Dial: func(ctx context.Context, addr string, tc *tls.Config, qc *quic.Config) (*quic.Conn, error) {
			to, err := net.ResolveUDPAddr("udp", addr)
			if err != nil {
				return nil, err
			}
			return tr.DialEarly(ctx, to, tc, qc)
		}}
	return &http.Client{Transport: rt}, rt.Close
}
