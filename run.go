package main

import (
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/edge"
	"github.com/streamgate/streamgate/node/parent"
)

// version is set by the Makefile.
var version string

// run carries out the command line and exits. Add adds the commands that not every build
// has.
func run(add func(*cli.Deps)) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	info, _ := debug.ReadBuildInfo() // a program built from a module always has it
	d := cli.Deps{Build: cli.NewBuild(version, info), Environ: os.Environ(), Out: os.Stdout, Err: os.Stderr}
	d.Build.CongestionControl = edge.CongestionControl()
	d.Keyboard = kit.Keyboard()
	process := parent.Process{Args: os.Args, Environ: d.Environ, Version: d.Build.Version, Formats: d.Build.Formats, Roles: roleNames()}
	d.Serve = func(ctx context.Context, c conf.Config) error {
		return process.Serve(ctx, c, cli.ServeAgain(d, os.Args[1:]), func(ctx context.Context) error { return node.Run(ctx, c, d.Build.Version, roles) })
	}
	d.UndoLocally = func(ctx context.Context, dataDir string) (cli.LocalUndo, error) {
		undone, err := parent.Undo(ctx, dataDir)
		return cli.LocalUndo(undone), err
	}
	add(&d)
	if join := d.Join; join != nil {
		d.Join = func(ctx context.Context, o cli.JoinOptions) (cli.NewNode, error) {
			o.Built = roleNames()
			return join(ctx, o)
		}
	}
	code := cli.Run(ctx, d, os.Args[1:])
	if code == cli.ExitUsage {
		process.TryInstalled()
	}
	stop()
	os.Exit(code)
}

func roleNames() (names []model.Role) {
	for _, r := range roles {
		names = append(names, r.Name)
	}
	return names
}
