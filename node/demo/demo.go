// Package demo runs a whole cluster on this machine: a dev chain, an origin that is also the watcher,
// and two edges, each as a process of its own on loopback. It deploys the contracts, mints a pass,
// publishes a gated video through the public API, and prints where to watch. When it ends, its processes
// end with it.
package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
)

// readyWithin bounds how long the demo waits for its own parts.
const readyWithin = 5 * time.Minute

// Config configures a demo.
type Config struct {
	cli.DemoOptions
	Environ []string
	Out     io.Writer // where to watch, for people or as JSON
	Err     io.Writer // progress
	Log     *zap.Logger
}

// demo is a running demo: its processes and what it has made so far.
type demo struct {
	Config
	dir     string
	program string // this program, which runs every process of the demo
	layout  layout
	secrets secrets
	begun   time.Time
	// run lasts as long as the demo, longer than setUp; stop ends it with a cause.
	run   context.Context
	stop  context.CancelCauseFunc
	procs sync.WaitGroup

	wallets  []wallet
	operator *operator.Operator
	contract model.Address
	registry model.Address
	payer    operator.Key // pays for viewers without coins
}

// Run starts the cluster, publishes the videos, reports where they are, and waits for
// ctx to end. No process outlives it.
func Run(ctx context.Context, c Config) (err error) {
	d := &demo{Config: c, begun: time.Now(), layout: newLayout(c.Ports)}
	if err := checkTools(); err != nil {
		return err
	}
	if err := checkFiles(c.Files); err != nil {
		return err
	}
	if _, err := obs.NewLogger("json", c.LogLevel); err != nil {
		return err
	}
	if err := d.layout.checkFree(); err != nil {
		return err
	}
	if d.program, err = os.Executable(); err != nil {
		return err
	}
	if d.dir, err = makeFolder(c.DataDir); err != nil {
		return err
	}
	d.run, d.stop = context.WithCancelCause(ctx)
	defer func() {
		d.stop(nil)
		d.procs.Wait()
		if c.DataDir == "" {
			err = errors.Join(err, os.RemoveAll(d.dir))
		}
	}()
	if err := d.setUp(); err != nil && d.run.Err() == nil {
		return err
	}
	<-d.run.Done() // done already if setUp was interrupted or a process failed
	d.say("stopping")
	if cause := context.Cause(d.run); !errors.Is(cause, context.Canceled) {
		return cause
	}
	return nil
}

// makeFolder makes the demo's data folder: a temporary one if dir is empty.
func makeFolder(dir string) (string, error) {
	var err error
	if dir == "" {
		dir, err = os.MkdirTemp("", "streamgate-demo-")
	} else if dir, err = filepath.Abs(dir); err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err != nil {
		return "", err
	}
	// Each demo has a new chain, so the nodes cannot use data about an old one.
	if _, err := os.Stat(filepath.Join(dir, "secrets")); err == nil {
		return "", fmt.Errorf("%s holds the data of another demo: delete that folder, or choose a new one with --data", dir)
	}
	return dir, os.MkdirAll(filepath.Join(dir, "logs"), 0o700)
}

// setUp starts everything and publishes. The sample is encoded meanwhile.
func (d *demo) setUp() error {
	ctx, cancel := context.WithTimeout(d.run, readyWithin)
	defer cancel()
	sample := make(chan error, 1)
	d.procs.Go(func() { sample <- d.makeSample(ctx) })
	var err error
	if d.secrets, err = newSecrets(filepath.Join(d.dir, "secrets")); err != nil {
		return err
	}
	if err := d.startChain(ctx); err != nil {
		return fmt.Errorf("dev chain: %w", err)
	}
	d.say("deploying the contracts and minting pass 1 to alice")
	if err := d.deploy(ctx); err != nil {
		return fmt.Errorf("contracts: %w", err)
	}
	if err := d.startNodes(ctx); err != nil {
		return err
	}
	if err := <-sample; err != nil {
		return fmt.Errorf("sample video: %w", err)
	}
	videos, err := d.publishAll(ctx)
	if err != nil {
		return err
	}
	return d.report(videos)
}

// say prints a line of progress to stderr.
func (d *demo) say(what string) {
	fmt.Fprintf(d.Err, "%6.1f s  %s\n", time.Since(d.begun).Seconds(), what)
}
