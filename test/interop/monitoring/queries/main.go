// Command queries writes the Grafana dashboards from deploy/monitoring/panels.yaml. Its tests check
// the queries of dashboards and alerts: each one parses, and names only metrics, labels and values
// that StreamGate has.
//
// It is a module of its own, because the parser of Prometheus has many dependencies.
package main

import (
	"fmt"
	"os"
	"path/filepath"
)

const (
	root       = "../../../.."
	monitoring = root + "/deploy/monitoring"
)

func main() {
	if err := write(); err != nil {
		fmt.Fprintln(os.Stderr, "dashboards:", err)
		os.Exit(1)
	}
}

func write() error {
	boards, err := readBoards(filepath.Join(monitoring, "panels.yaml"))
	if err != nil {
		return err
	}
	for _, b := range boards {
		text, err := b.json()
		if err != nil {
			return fmt.Errorf("%s: %w", b.UID, err)
		}
		if err := os.WriteFile(b.path(), text, 0o644); err != nil {
			return err
		}
		fmt.Println(b.path())
	}
	return nil
}
