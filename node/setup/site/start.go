package site

import (
	"context"
	"errors"
	"fmt"
	"os/exec"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/node/setup"
)

// start runs the node in the way that this machine allows, and finishes the site.
func (a *attempt) start(ctx context.Context) error {
	if a.wasRunning && a.Serve {
		return errors.New("the site is already running: stop it first, or leave out --serve")
	}
	if a.wasRunning {
		return a.finishAndReport(ctx, cli.SiteRunning)
	}

	hasService, err := a.files.PrepareService(a.conf)
	if err != nil {
		return err
	}

	fmt.Fprintln(a.Progress, "Starting the site…")
	switch {
	case hasService && !a.Serve:
		if err := setup.StartService(); err != nil {
			return err
		}
		return beside(ctx, watchService, func(ctx context.Context) error { return a.finishAndReport(ctx, cli.SiteRunning) })
	case a.conf.Node.StagedUpgrades:
		return a.startStaged(ctx)
	case a.Serve:
		return beside(ctx, func(ctx context.Context) error { return a.Run(ctx, a.conf) }, a.finishAndStay)
	}
	return a.runBriefly(ctx)
}

// startStaged is for node.staged_upgrades, with which running the node replaces this process by the committed release.
func (a *attempt) startStaged(ctx context.Context) error {
	if !a.isNew && !a.Serve {
		return fmt.Errorf("the site has staged upgrades: run 'streamgate serve --config %s', then this command again", a.files.Config)
	}

	if a.isNew { // it has no other release yet
		err := a.runBriefly(ctx)
		if err != nil || !a.Serve {
			return err
		}
	}
	return a.Run(ctx, a.conf)
}

func (a *attempt) finishAndReport(ctx context.Context, state cli.SiteState) error {
	site, err := a.finish(ctx, state)
	if err != nil {
		return err
	}
	return a.Done(site)
}

// finishAndStay is for --serve, which a container runs at each start. A site that existed keeps running despite a problem.
func (a *attempt) finishAndStay(ctx context.Context) error {
	err := a.finishAndReport(ctx, cli.SiteServing)
	if err != nil && ctx.Err() == nil {
		if a.isNew {
			return err
		}
		fmt.Fprintln(a.Progress, "Warning:", err)
	}

	<-ctx.Done()
	return nil
}

// runBriefly is for a machine without the service: only a running node can get the certificate and invite the owner.
func (a *attempt) runBriefly(ctx context.Context) error {
	quiet := a.conf
	quiet.Log.Level, quiet.Log.Format = "error", "console"
	quiet.Node.StagedUpgrades = false

	afterwards := cli.SiteStopped
	if a.Serve {
		afterwards = cli.SiteServing
	}

	var site cli.Site
	err := beside(ctx, func(ctx context.Context) error { return a.Run(ctx, quiet) }, func(ctx context.Context) (err error) {
		site, err = a.finish(ctx, afterwards)
		return err
	})
	if err != nil {
		return err
	}
	return a.Done(site)
}

// beside runs both functions until either returns. An error of node comes first, because it explains one of work.
func beside(ctx context.Context, node, work func(context.Context) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	ended := make(chan error, 1)
	go func() {
		ended <- node(ctx)
		stop()
	}()

	workErr := work(ctx)
	stop()
	if err := <-ended; err != nil {
		return err
	}
	return workErr
}

// watchService fails if the service exits before ctx ends. systemd would restart it silently, again and again.
func watchService(ctx context.Context) error {
	for pause(ctx) {
		err := exec.CommandContext(ctx, "systemctl", "is-active", "--quiet", "streamgate").Run()
		if err == nil || ctx.Err() != nil {
			continue
		}

		log, _ := exec.CommandContext(ctx, "journalctl", "--unit=streamgate", "--lines=5", "--output=cat").Output() // only a hint
		return fmt.Errorf("the service has stopped:\n%sRun 'streamgate doctor' for the remedy, then this command again", log)
	}
	return nil
}
