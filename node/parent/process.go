// Package parent implements node.staged_upgrades: a small process that runs the node as its child.
//
// It copies each program that is installed into <data_dir>/releases, switches between those copies when a
// rollout asks, and holds the public sockets meanwhile. If a release that is not committed exits, hangs or
// fails its trial, the parent goes back to the committed one, without the help of any other node.
//
// The parent is the program that was committed when it started.
//
// # What the parent does
//
// When a program is installed, the parent copies it, and has it check the configuration. That check is repeated at the
// next "rollout status" or "start" after the configuration changes. When the running or committed release is installed
// again, it unstages the other programs: it deletes damaged ones, and marks the rest "(previous)", which only "start
// --version" runs.
//
// When a rollout switches the node, the parent checks the configuration with both releases, and restarts the node
// without node.drain_on_stop. An edge then redirects or holds players for up to 3 s, until it knows the head of each
// chain.
//
// It reverts to the committed release if the new one exits, fails its trial, sends no heartbeat for 5 s, or has no
// verdict after 9 s. The last timeout is suspended during an outage elsewhere, the wait for a distant observer, the
// check of real videos (up to a minute), and while the node waits for a CPU at least half of the time. A node that
// starts slowly gets three times as long as its last start took. It also reverts when the file releases/undo appears,
// which it deletes.
//
// It restarts the committed release if that exits, or sends no heartbeat for 15 s. After a restart of the machine it
// runs the same release, with the same fallback.
package parent

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/process/handover"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/node"
)

// variable tells a process what it was started as. Its values are shared by all releases and streamgate.service.
const (
	variable = "STREAMGATE_PARENT"

	asChild = "child" // run the node; descriptor 3 is the connection to the parent
	asCheck = "check" // check the configuration, then exit
	// asCommitted is followed by the path of the installed program, in whose place this one was started.
	asCommitted = "installed:"
	// asInstalled keeps the installed program from handing back to the committed one, which has handed over to it.
	asInstalled = "fallback"
)

// self is this program, even if its file has been replaced.
const self = "/proc/self/exe"

// Process describes this process.
type Process struct {
	Args    []string // with the program's name
	Environ []string
	Version string
	Formats model.Formats
	Roles   []model.Role // that the program has
}

// Serve runs a node until ctx ends: by calling run, or with node.staged_upgrades as a child process with the
// command line args. It may replace this process by another program.
func (p Process) Serve(ctx context.Context, c conf.Config, args []string, run func(context.Context) error) error {
	switch p.startedAs() {
	case asChild:
		return serveAsChild(ctx, run)
	case asCheck:
		for _, role := range c.Roles {
			if !slices.Contains(p.Roles, role) {
				return fmt.Errorf("this build of streamgate has no role %q", role)
			}
		}
		return nil
	}
	log, err := obs.NewLogger(c.Log.Format, c.Log.Level)
	if err != nil {
		return err
	}
	log = log.Named("parent").With(zap.String("node", string(c.Node.Name)))
	dir, err := filepath.Abs(filepath.Join(c.Node.DataDir, releasesFolder))
	if err != nil {
		return err
	}
	if c.Node.StagedUpgrades && !model.OnlyTranscodes(c.Roles) {
		return p.serveAsParent(ctx, c, dir, args, log)
	}
	if c.Node.StagedUpgrades {
		log.Info("node.staged_upgrades has no effect on a worker, which runs the installed program")
	}
	if removed, err := removeStore(dir); err != nil {
		log.Warn("staged releases could not be deleted", zap.String("folder", dir), zap.Error(err))
	} else if removed {
		log.Info("staged releases deleted, because node.staged_upgrades is off")
	}
	if installed, ok := strings.CutPrefix(p.startedAs(), asCommitted); ok {
		return p.become(installed, args, asInstalled)
	}
	return run(ctx)
}

// TryInstalled is for a process that has rejected its configuration. If it was started in place of the installed
// program, which may know newer settings, it becomes that program. Otherwise it returns.
func (p Process) TryInstalled() {
	if installed, ok := strings.CutPrefix(p.startedAs(), asCommitted); ok {
		_ = p.become(installed, p.Args[1:], asInstalled) // the caller has reported the first error
	}
}

func serveAsChild(ctx context.Context, run func(context.Context) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	link, err := handover.Attach(os.NewFile(3, "parent"), func() { stop(fmt.Errorf("switch of releases: %w", node.ErrChanged)) })
	if err != nil {
		return fmt.Errorf("unset %s: %w", variable, err)
	}
	defer link.Close()
	a, err := link.Ask(context.WithoutCancel(ctx), handover.Message{Kind: handover.Hello})
	if err != nil {
		return err
	}
	compat.Hold(a.Hold)
	return run(ctx)
}

func (p Process) serveAsParent(ctx context.Context, c conf.Config, dir string, args []string, log *zap.Logger) error {
	const op = "node/parent.Serve"
	installed, isCommitted := strings.CutPrefix(p.startedAs(), asCommitted)
	if !isCommitted {
		installed = p.startedFrom()
	}
	s, err := openStore(dir, c.Node.Name, c.Node.MinFreeBytes, log)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer s.close()
	if err := s.adopt(self, handover.Release{Version: p.Version, Formats: handover.Formats(p.Formats)}); err != nil {
		return fault.Wrap(op, err)
	}
	if !isCommitted && p.startedAs() != asInstalled && ctx.Err() == nil {
		return p.become(s.path(s.get().Committed), args, asCommitted+installed)
	}
	signals := make(chan os.Signal, 4)
	signal.Notify(signals, syscall.SIGHUP, syscall.SIGINT, syscall.SIGTERM)
	defer signal.Stop(signals)
	if ctx.Err() != nil { // a signal came before that
		return nil
	}
	command := command{args: args, environ: p.Environ, read: conf.SourceOf(ctx).Read}
	return fault.Wrap(op, newSupervisor(s, command, installed, log).run(signals))
}

func (p Process) startedAs() (value string) {
	for _, v := range p.Environ {
		if rest, ok := strings.CutPrefix(v, variable+"="); ok {
			value = rest
		}
	}
	return value
}

// startedFrom returns the path of this program. It keeps symbolic links, because changing one installs a release.
func (p Process) startedFrom() string {
	resolved, _ := os.Executable() // /proc is mounted, or adopt fails
	path, _ := exec.LookPath(p.Args[0])
	named, err := os.Stat(path)
	if running, _ := os.Stat(self); err != nil || !os.SameFile(named, running) {
		return resolved
	}
	path, _ = filepath.Abs(path)
	return cmp.Or(path, resolved)
}

// become replaces this process by a program. It returns only if that fails.
func (p Process) become(program string, args []string, as string) error {
	signal.Ignore(syscall.SIGHUP) // lasts until the program installs its handler
	err := syscall.Exec(program, append([]string{program}, args...), startAs(p.Environ, as))
	return fmt.Errorf("running %s: %w", program, explainExec(err))
}

// startAs returns the environment for another process.
func startAs(environ []string, as string) []string {
	others := slices.DeleteFunc(slices.Clone(environ), func(v string) bool { return strings.HasPrefix(v, variable+"=") })
	return append(others, variable+"="+as)
}
