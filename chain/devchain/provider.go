package devchain

import (
	"bytes"
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// One direction of a connection has at most 8 MB under way.
const (
	maxPacketBytes = 32 << 10
	maxPackets     = 256
)

// provider is a second port of the chain, which behaves like a hosted provider: it is far away, and it can fail.
// It relays bytes, so HTTP and WebSocket are delayed alike.
type provider struct {
	roundTrip atomic.Int64 // a time.Duration
	isDown    atomic.Bool
}

// SetProviderDelay is dev_setProviderDelay, which changes Config.ProviderDelay.
func (p *provider) SetProviderDelay(milliseconds uint16) {
	p.roundTrip.Store(int64(time.Duration(milliseconds) * time.Millisecond))
}

// SetProviderDown is dev_setProviderDown. A provider that is down closes each connection that carries data.
func (p *provider) SetProviderDown(isDown bool) { p.isDown.Store(isDown) }

// start relays the connections of a port to the chain's own, on the same host, until ctx ends.
func (p *provider) start(ctx context.Context, port int, chainAddr string) error {
	const op = "chain/devchain.provider"
	chain, err := net.ResolveTCPAddr("tcp", chainAddr)
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: chain.IP, Port: port})
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}

	context.AfterFunc(ctx, func() { _ = listener.Close() })
	go func() { // ends with the listener
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go p.relay(ctx, client, chainAddr) // ends when either side closes
		}
	}()
	return nil
}

func (p *provider) relay(ctx context.Context, client net.Conn, chainAddr string) {
	chain, err := new(net.Dialer).DialContext(ctx, "tcp", chainAddr)
	if err != nil {
		_ = client.Close()
		return
	}

	var directions sync.WaitGroup
	directions.Go(func() { p.forward(chain, client) })
	directions.Go(func() { p.forward(client, chain) })
	directions.Wait()
}

// packet is data on its way.
type packet struct {
	data    []byte
	arrives <-chan time.Time
}

// forward copies one direction, half a round trip late. Then it closes to, which ends the other direction.
func (p *provider) forward(to, from net.Conn) {
	packets := make(chan packet, maxPackets)
	go func() { // ends when from is closed
		defer close(packets)
		buffer := make([]byte, maxPacketBytes)
		for {
			n, err := from.Read(buffer)
			if err != nil || p.isDown.Load() {
				return
			}
			packets <- packet{bytes.Clone(buffer[:n]), time.After(time.Duration(p.roundTrip.Load()) / 2)}
		}
	}()

	for next := range packets {
		<-next.arrives
		_, _ = to.Write(next.data) // the other direction notices a broken connection
	}
	_ = to.Close()
}
