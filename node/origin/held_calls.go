package origin

import (
	"context"
	"crypto/tls"
	"net"

	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/api/standby"
)

// forward makes a standby serve creators through its proxy. If the node stops in order to lead, the server outlives this
// run of the node and holds calls for answerHeldCalls. It ends with process at the latest.
func (s *shared) forward(process context.Context, parts *node.Parts, ln net.Listener, certs *tls.Config, proxy *standby.Proxy) {
	parts.AddService("forwarding to the leader", func(ctx context.Context) error {
		if held := s.listeners.held; held != nil { // this node lost the lease before it served
			s.listeners.held = nil
			_ = held.Close() // its listener is replaced
		}
		server := proxy.Serve(process, ln, certs)
		select {
		case <-ctx.Done():
		case <-server.Done():
			if process.Err() != nil { // ending before its turn would count as a failure
				<-ctx.Done()
			}
		}
		if !s.engine.Leads() || ctx.Err() == nil || process.Err() != nil {
			return server.Close()
		}
		proxy.Lead("")
		s.listeners.keepOpen()
		s.listeners.held = server
		return nil
	})
}

// answerHeldCalls passes the calls that this node held as a standby to its own port for nodes, like any forwarded call.
func (r *role) answerHeldCalls(peers net.Addr) {
	d := &r.migration.shared.listeners
	r.parts.AddService("calls held as a standby", func(ctx context.Context) error {
		if held := d.held; held != nil {
			d.held = nil
			if err := held.HandOver(ctx, peers.String()); err != nil {
				return err
			}
		}
		<-ctx.Done()
		return nil
	})
}
