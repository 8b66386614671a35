package doctor

import (
	"net"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/test/harness/ports"
)

// A running node uses its ports itself, so they are no fault.
func TestPortsOfTheRunningNodeAreNoFault(t *testing.T) {
	free, err := net.Listen("tcp", ports.Addr(t))
	if err != nil {
		t.Fatal(err)
	}
	c := conf.Default()
	c.Admin.Addr = free.Addr().String()
	if isRunning(t.Context(), c) {
		t.Error("a port that answers nothing counts as a node")
	}
	free.Close()
	if isRunning(t.Context(), c) {
		t.Error("a free port counts as a node")
	}
	admin, err := obs.NewAdmin(c.Admin.Addr, prometheus.NewRegistry(), func() (bool, string) { return false, "starting" })
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = admin.Run(t.Context()) }()
	if !isRunning(t.Context(), c) {
		t.Error("a node that is not ready yet does not count")
	}
	got := []cli.Finding{checkPort("admin port", c.Admin.Addr, false), bad("ffmpeg", "install it", "not found")}
	if got[0].OK {
		t.Fatal("the port is in use")
	}
	if ownPorts(got); !got[0].OK || got[1].OK {
		t.Errorf("got %+v", got)
	}
}
