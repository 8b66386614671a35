package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// stopWithin limits how long the browsers take to end.
const stopWithin = 30 * time.Second

// browser controls Chromium, one instance per protocol, with lines of JSON (first_frame.mjs).
type browser struct {
	cmd *exec.Cmd
	in  io.WriteCloser
	out *bufio.Reader
}

// load is a page load, in ms after the navigation started.
type load struct {
	Frame    float64   `json:"frame_ms"` // first frame on screen
	Height   int       `json:"height"`   // height of that frame
	Load     float64   `json:"load_ms"`  // end of the load event
	Protocol string    `json:"protocol"` // protocol of the page
	Requests []request `json:"requests"`
	Again    *load     `json:"again,omitempty"` // second load with the browser's caches
	// The cache counters of the edge during the load.
	Hits   float64 `json:"hits"`
	Misses float64 `json:"misses"`
}

// request is a request of the page.
type request struct {
	Path     string   `json:"path"`
	Protocol string   `json:"protocol"`
	Begun    float64  `json:"begun_ms"`
	Sent     float64  `json:"sent_ms"`
	Answered float64  `json:"answered_ms"`
	Done     float64  `json:"done_ms"`
	Bytes    int      `json:"bytes"`
	Server   []timing `json:"server"`
}

// timing is an entry of the Server-Timing header.
type timing struct {
	Name string  `json:"name"`
	Desc string  `json:"desc"`
	MS   float64 `json:"ms"`
}

func startBrowser(ctx context.Context, demo *harness.Cluster) (*browser, error) {
	root, err := harness.Root()
	if err != nil {
		return nil, err
	}
	arg, err := json.Marshal(map[string]any{"ca": demo.CA, "edges": demo.Edges, "video": demo.Video, "chain_id": demo.ChainID, "wallet": demo.Wallets[0]})
	if err != nil {
		return nil, err
	}
	b := &browser{cmd: exec.CommandContext(ctx, "node", filepath.Join(root, "test/bench/startup/first_frame.mjs"), string(arg))}
	b.cmd.Stderr = os.Stderr
	b.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	out, err := b.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	b.out = bufio.NewReader(out)
	if b.in, err = b.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	return b, b.cmd.Start()
}

// login signs alice in and returns her token.
func (b *browser) login(play string) (string, error) {
	var answer struct {
		Token string `json:"token"`
	}
	err := b.do(map[string]any{"do": "login", "url": play, "wallet": "alice"}, &answer)
	return answer.Token, err
}

// site returns the origin of the customer's site.
func (b *browser) site() (string, error) {
	var answer struct {
		URL string `json:"url"`
	}
	err := b.do(map[string]any{"do": "site"}, &answer)
	return answer.URL, err
}

// embed signs alice in on the pages of the customer's site.
func (b *browser) embed() error {
	return b.do(map[string]any{"do": "embed"}, &struct{}{})
}

// page is what the browser loads: a URL, or a page of the customer's site that embeds the video of
// an edge.
type page struct {
	url            string
	embedded, edge string
}

// load loads a page. The browser limits the time.
func (b *browser) load(p page, protocol string, again, tab bool) (l load, err error) {
	order := map[string]any{"do": "load", "protocol": protocol, "again": again, "tab": tab}
	if p.embedded != "" {
		order["embedded"], order["edge"] = p.embedded, p.edge
	} else {
		order["url"] = p.url
	}
	err = b.do(order, &l)
	if err == nil && l.Protocol != protocol {
		err = fmt.Errorf("%+v was loaded over %s, want %s", p, l.Protocol, protocol)
	}
	return l, err
}

// do sends a command and waits for the answer.
func (b *browser) do(order map[string]any, answer any) error {
	if err := json.NewEncoder(b.in).Encode(order); err != nil {
		return fmt.Errorf("browser: %w", err)
	}
	line, err := b.out.ReadBytes('\n')
	var failed struct {
		Error string `json:"error"`
	}
	if err == nil {
		err = json.Unmarshal(line, &failed)
	}
	if err == nil && failed.Error != "" {
		err = errors.New(failed.Error)
	}
	if err == nil {
		err = json.Unmarshal(line, answer)
	}
	if err != nil {
		return fmt.Errorf("browser, %s: %w", order["do"], err)
	}
	return nil
}

// close ends the browsers normally.
func (b *browser) close() {
	_ = b.in.Close()
	t := time.AfterFunc(stopWithin, func() { _ = b.cmd.Process.Kill() })
	defer t.Stop()
	_ = b.cmd.Wait() // the exit status does not matter
}
