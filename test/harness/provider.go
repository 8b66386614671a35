package harness

import (
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/rpc"
)

// ProviderDelay is the round trip from nodes to their provider in the suites that buy, claim or sign in.
const ProviderDelay = 150 * time.Millisecond

// SetProviderDelay changes that round trip in a demo that Demo or StartDistant has started.
func (c *Cluster) SetProviderDelay(t testing.TB, roundTrip time.Duration) {
	t.Helper()
	client, err := rpc.DialContext(t.Context(), c.RPC)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	if err := client.CallContext(t.Context(), nil, "dev_setProviderDelay", roundTrip.Milliseconds()); err != nil {
		t.Fatal(err)
	}
}
