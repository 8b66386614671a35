package join

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestRemovedNameServerStopsAnswering(t *testing.T) {
	tier.Slow(t)
	origin := newMachine(t)
	origin.must(origin.here("cluster", "init", "--advertise", "127.0.0.1", "--region", "eu-west", "--domain", "video.test", "--public-address", "127.0.0.1")...)
	origin.serve()
	origin.commandsGoHere()
	origin.awaitReady()
	server := newMachine(t)
	server.start(server.here(append(origin.invite("--roles", "dns", "--region", "us-east"), "--name", "ns-2", "--public-address", "127.0.0.1", "--serve")...)...)
	server.awaitReady()
	listening := wait.Listening(server.ports.Addr(2)) // the port of the role dns
	wait.Eventually(t, "the server answers", listening)

	if out := origin.must("cluster", "remove", "ns-2"); !strings.Contains(out, "video.test. NS ns-2.video.test.\n  ns-2.video.test. A 127.0.0.1\n") {
		t.Errorf("remove:\n%s", out)
	}
	if out := origin.must("cluster", "remove", "ns-2"); !strings.Contains(out, "video.test. NS ns-2.video.test.\n") {
		t.Errorf("remove again:\n%s", out)
	}
	wait.Eventually(t, "the server has closed its port", func(ctx context.Context) error {
		if listening(ctx) == nil {
			return errors.New("it accepts connections")
		}
		return nil
	})
}
