package main

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"testing"

	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// farAway returns the URL of a database behind a proxy that adds databaseRoundTrip. The proxy is a process of its own.
// In this one, each query would also wait behind the goroutines of all edges.
func (c *cluster) farAway(database string) string {
	proxy := exec.Command("/proc/self/exe", "-proxy", database)
	in, err1 := proxy.StdinPipe()
	out, err2 := proxy.StdoutPipe()
	c.check(errors.Join(err1, err2, proxy.Start()))
	c.t.Cleanup(func() { _, _ = in.Close(), proxy.Wait() })
	_, err := fmt.Fscanln(out, &database)
	c.check(err)
	return database
}

// runProxy is that process. It prints its URL, and ends with its input.
func runProxy(t *testing.T, database string) {
	u, err := url.Parse(database)
	if err != nil {
		t.Fatal(err)
	}
	fmt.Println(pgtest.NewMeter(t, u.Host, databaseRoundTrip).Through(database))
	_, _ = io.Copy(io.Discard, os.Stdin)
}
