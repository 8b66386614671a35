package listener

import (
	"testing"

	"github.com/quic-go/quic-go/http3"
)

func TestClientsReconnectWhileTheEdgeKeepsServing(t *testing.T) {
	for protocol, transport := range map[string]string{"h1": "tcp", "h2": "tcp", "h3": "quic"} {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			var reconnects Reconnects
			h := serve(t, func(c *Config) { c.Reconnects = &reconnects })
			connections := func() float64 { return h.metric(`streamgate_edge_connections{transport="` + transport + `"}`) }
			for range 2 {
				c := h.transports()[protocol]
				if protocol == "h3" {
					c = (&http3.Transport{}).NewClientConn(h.dialQUIC())
				}
				if _, err := read(c.RoundTrip(h.request("/healthz"))); err != nil || connections() != 1 {
					t.Fatalf("%v connections, %v", connections(), err)
				}
				answered := make(chan error, 1)
				slow := func() { _, err := read(c.RoundTrip(h.request("/slow"))); answered <- err }
				if protocol != "h3" { // over TCP, a response asks
					reconnects.Ask(true)
				}
				go slow()
				<-h.called
				reconnects.Ask(true)
				h.proceed <- struct{}{}
				if err := <-answered; err != nil {
					t.Fatalf("the request in progress: %v", err)
				}
				h.await(func() bool { return connections() == 0 })
				reconnects.Ask(false)
			}
		})
	}
}
