package tlsutil_test

import (
	"crypto/tls"
	"net"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestNodesThatOnlyTranscodeAreNoMembers(t *testing.T) {
	a := authority(t)
	origin := node(t, a, "origin-1", model.OriginRole)
	worker, both := node(t, a, "worker-1", model.WorkerRole), node(t, a, "edge-1", model.EdgeRole, model.WorkerRole)
	if _, err := handshake(t, origin.Server(), worker.Client()); err != nil {
		t.Errorf("an origin refuses a worker: %v", err)
	}
	if _, err := handshake(t, origin.MemberServer(), worker.Client()); err == nil {
		t.Error("a worker reaches a port for members")
	}
	if _, err := handshake(t, origin.MemberServer(), both.Client()); err != nil {
		t.Errorf("an edge that also transcodes is refused: %v", err)
	}

	// A stolen worker must not pretend to be the server of another node.
	c, s := net.Pipe()
	defer c.Close()
	defer s.Close()
	go func() {
		srv := tls.Server(s, worker.Server())
		_ = srv.Handshake()
		_, _ = srv.Read(make([]byte, 1))
	}()
	if err := tls.Client(c, origin.Client()).Handshake(); err == nil {
		t.Error("a worker's certificate is accepted from a server")
	}
}
