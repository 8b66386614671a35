package main

import (
	"bytes"
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// relayBytes is the most that a relay reads at once, and more than the largest datagram.
	relayBytes = 64 << 10
	// relayQueue bounds the reads that are in transit in one direction of a connection.
	relayQueue = 1024
)

// line is a set of relays on loopback that add the same round trip. They end with the context that
// they were started with. Safe for concurrent use.
type line struct {
	roundTrip atomic.Int64 // a time.Duration
	running   sync.WaitGroup
}

// relayTCP forwards connections from addr to target, and returns the address that it listens on.
func (l *line) relayTCP(ctx context.Context, addr, target string) (string, error) {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return "", err
	}
	context.AfterFunc(ctx, func() { _ = ln.Close() })
	l.running.Go(func() {
		for {
			near, err := ln.Accept()
			if err != nil {
				return
			}
			far, err := net.Dial("tcp", target)
			if err != nil {
				_ = near.Close() // the node has not started yet, and its peer retries
				continue
			}
			context.AfterFunc(ctx, func() { _, _ = near.Close(), far.Close() })
			l.running.Go(func() { l.copy(far, near) })
			l.running.Go(func() { l.copy(near, far) })
		}
	})
	return ln.Addr().String(), nil
}

// copy delivers each read half a round trip later, without delaying the next read.
func (l *line) copy(to, from net.Conn) {
	type packet struct {
		due  time.Time
		data []byte
	}
	queue := make(chan packet, relayQueue)
	l.running.Go(func() {
		defer to.Close()
		for p := range queue {
			time.Sleep(time.Until(p.due))
			_, _ = to.Write(p.data) // the other direction notices a closed connection
		}
	})
	defer close(queue)
	for buf := make([]byte, relayBytes); ; {
		n, err := from.Read(buf)
		if err != nil {
			return
		}
		queue <- packet{time.Now().Add(time.Duration(l.roundTrip.Load() / 2)), bytes.Clone(buf[:n])}
	}
}

// relayUDP forwards datagrams from addr to target without delay: gossip is no part of a cut-off.
func (l *line) relayUDP(ctx context.Context, addr, target string) error {
	to, err := net.ResolveUDPAddr("udp", target)
	if err != nil {
		return err
	}
	conn, err := net.ListenPacket("udp", addr)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	l.running.Go(func() {
		for buf := make([]byte, relayBytes); ; {
			n, from, err := conn.ReadFrom(buf)
			if err != nil {
				return
			}
			if from.String() != target { // nodes also answer at the sender's advertised address
				_, _ = conn.WriteTo(buf[:n], to) // gossip tolerates loss
			}
		}
	})
	return nil
}
