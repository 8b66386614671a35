package harness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// adminTimeout limits a request to a node's admin port, including a garbage collection on a busy node.
const adminTimeout = time.Minute

// Node is a process of a cluster. For a node that a [Program] started, set Name, Process and AdminURL.
type Node struct {
	*Process
	Name     string
	Base     string // https://host:port of its public listener
	AdminURL string // http://host:port, as seen from the node's host
	// Config is what [Deployment.Launch] writes to the node's configuration file.
	Config conf.Config
}

// Is reports whether the node has a role.
func (n *Node) Is(role model.Role) bool { return slices.Contains(n.Config.Roles, role) }

// Admin requests a path from the node's admin port. A status other than 200 is an error, and the body is returned too.
func (n *Node) Admin(ctx context.Context, path string) ([]byte, error) {
	return n.admin(ctx, path, adminTimeout)
}

func (n *Node) admin(ctx context.Context, path string, timeout time.Duration) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, n.AdminURL+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := n.Program.Host.HTTP().Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s of %s: status %d: %s", path, n.Name, resp.StatusCode, bytes.TrimSpace(b))
	}
	return b, err
}

// Ready returns nil if the node is ready, and otherwise an error with its reasons.
func (n *Node) Ready(ctx context.Context) error {
	_, err := n.Admin(ctx, "/readyz")
	return err
}

// AwaitReady waits until the node is ready.
func (n *Node) AwaitReady(ctx context.Context) error { return n.Await(ctx, n.Ready) }

// Metrics are the metrics of a node, by name with labels.
type Metrics map[string]float64

// ParseMetrics reads the answer of /metrics.
func ParseMetrics(text []byte) Metrics {
	m := Metrics{}
	for line := range strings.Lines(string(text)) {
		if i := strings.LastIndexByte(line, ' '); i > 0 && line[0] != '#' {
			if v, err := strconv.ParseFloat(strings.TrimSpace(line[i:]), 64); err == nil {
				m[line[:i]] = v
			}
		}
	}
	return m
}

// Sum adds up the metrics whose name starts with prefix.
func (m Metrics) Sum(prefix string) (total float64) {
	for name, v := range m {
		if strings.HasPrefix(name, prefix) {
			total += v
		}
	}
	return total
}

// Metrics reads the node's metrics.
func (n *Node) Metrics(ctx context.Context) (Metrics, error) {
	b, err := n.Admin(ctx, "/metrics")
	if err != nil {
		return nil, err
	}
	return ParseMetrics(b), nil
}

// Sum adds up the metrics whose name starts with prefix, over all nodes.
func Sum(ctx context.Context, nodes []*Node, prefix string) (total float64, err error) {
	each, errs := make([]Metrics, len(nodes)), make([]error, len(nodes))
	var asked sync.WaitGroup
	for i, n := range nodes {
		asked.Go(func() { each[i], errs[i] = n.Metrics(ctx) })
	}
	asked.Wait()
	for _, m := range each {
		total += m.Sum(prefix)
	}
	return total, errors.Join(errs...)
}

// Memory is the memory of a process in bytes. Live and Stack are measured after a garbage collection.
type Memory struct{ RSS, Live, Stack float64 }

// Memory collects garbage and measures the node's memory.
func (n *Node) Memory(ctx context.Context) (Memory, error) {
	for range 2 { // the second run frees finalizers and pools
		if _, err := n.Admin(ctx, "/debug/pprof/heap?gc=1"); err != nil {
			return Memory{}, err
		}
	}
	m, err := n.Metrics(ctx)
	if err != nil {
		return Memory{}, err
	}
	rss, err := n.RSS()
	return Memory{RSS: rss, Live: m["go_memstats_heap_alloc_bytes"], Stack: m["go_memstats_stack_inuse_bytes"]}, err
}

// Profile saves a profile of the node, such as "heap?gc=1" or "profile?seconds=10", to a file.
func (n *Node) Profile(ctx context.Context, what, file string, timeout time.Duration) error {
	b, err := n.admin(ctx, "/debug/pprof/"+what, timeout)
	if err != nil {
		return err
	}
	return os.WriteFile(file, b, 0o644)
}
