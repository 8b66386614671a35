package e2e

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

// demo is the cluster that all tests share. Tests run one after another and leave the pass with
// alice.
var demo *harness.Cluster

func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	flag.Parse()
	if testing.Short() {
		fmt.Fprintln(os.Stderr, "e2e: skipped with -short")
		return 0
	}
	// The demo's nodes inherit this setting: content_test.go sends public requests.
	if err := os.Setenv("STREAMGATE_GATEWAY_ENABLED", "true"); err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		return 1
	}
	var err error
	if demo, err = harness.Start(); err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		return 1
	}
	code := m.Run()
	if err := demo.Stop(); err != nil {
		fmt.Fprintln(os.Stderr, "e2e: demo failed to stop:", err)
		return 1
	}
	if _, err := os.Stat(demo.Data); !os.IsNotExist(err) {
		fmt.Fprintln(os.Stderr, "e2e: demo left data behind:", demo.Data)
		return 1
	}
	return code
}
