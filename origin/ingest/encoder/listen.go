package encoder

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"sync"
	"time"
)

const (
	maxConnections = 512
	maxPerAddress  = 32
)

// Serve calls handle for each connection, and closes it afterwards. When ctx ends, it closes them all and waits.
func Serve(ctx context.Context, ln net.Listener, handle func(context.Context, net.Conn)) error {
	var handlers sync.WaitGroup
	defer handlers.Wait()
	defer context.AfterFunc(ctx, func() { _ = ln.Close() })()
	open := connections{of: map[netip.Prefix]int{}}
	for {
		c, err := ln.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		} else if err != nil { // such as too many open files
			<-time.After(100 * time.Millisecond)
			continue
		}
		from := networkOf(c.RemoteAddr())
		if !open.add(from, 1) {
			_ = c.Close()
			continue
		}
		handlers.Go(func() {
			defer open.add(from, -1)
			defer c.Close()
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			handle(ctx, c)
		})
	}
}

// connections counts the open connections.
type connections struct {
	mu  sync.Mutex
	all int
	of  map[netip.Prefix]int
}

// add changes the count, unless that would exceed a limit.
func (c *connections) add(from netip.Prefix, n int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all+n > maxConnections || c.of[from]+n > maxPerAddress {
		return false
	}
	c.all += n
	if c.of[from] += n; c.of[from] == 0 {
		delete(c.of, from)
	}
	return true
}

// networkOf returns an IPv4 address, or the /64 of an IPv6 address.
func networkOf(a net.Addr) netip.Prefix {
	at, _ := netip.ParseAddrPort(a.String()) // others share the zero value
	ip := at.Addr().Unmap()
	network, _ := ip.Prefix(min(64, ip.BitLen()))
	return network
}
