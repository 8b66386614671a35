package cli

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func clusterRolloutCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "rollout", Short: "Upgrade the nodes to a staged release, with automatic rollback",
		Long: `Upgrade nodes that have node.staged_upgrades. Install the new release on every node, start
the rollout, and commit it when you are satisfied. Until then, a bad release undoes itself.`,
		Example: "  streamgate cluster rollout start\n  streamgate cluster rollout status\n  streamgate cluster rollout commit"}
	parent.AddCommand(rolloutStartCmd(d, api), rolloutStatusCmd(d, api), rolloutUndoCmd(d, api), rolloutCommitCmd(d, api))
	return parent
}

func rolloutStartCmd(d Deps, api *kit.API) *cobra.Command {
	var order struct {
		Strategy string `json:"strategy"`
		Version  string `json:"version,omitempty"`
		Soak     string `json:"soak"`
		Force    bool   `json:"force,omitempty"`
	}
	var soak time.Duration
	cmd := &cobra.Command{Use: "start", Short: "Roll a staged release out to all nodes", Args: cobra.NoArgs,
		Long: `Roll a staged release out to the edges, then to watchers and DNS servers, then to origins.
A canary rollout upgrades one edge first and the others in three steps. A blue-green rollout
upgrades spare edges, which have weight 0, and moves all viewers to them at once.

The origin runs the rollout, so Ctrl-C only stops watching. The exit code is 1 if the release
is bad and the rollout is undone.`,
		Example: "  streamgate cluster rollout start\n  streamgate cluster rollout start --strategy blue-green --version 0.5.0\n" +
			"  streamgate cluster rollout start --soak 10m --no-wait",
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			switch order.Soak = soak.String(); {
			case order.Strategy != "canary" && order.Strategy != "blue-green":
				return kit.Usagef("--strategy %s: want canary or blue-green", order.Strategy)
			case cmd.Flags().Changed("version") && order.Version == "":
				return kit.Usagef("--version is empty (an unset variable?)")
			case soak < 0 || soak > 24*time.Hour:
				return kit.Usagef("--soak %v: want 0s to 24h", soak)
			}
			return nil
		}}
	cmd.Flags().StringVar(&order.Strategy, "strategy", "canary", "canary or blue-green")
	cmd.Flags().StringVar(&order.Version, "version", "", "the release; by default the most recently staged one that all nodes have")
	cmd.Flags().BoolVar(&order.Force, "force", false, "interrupt live shows instead of waiting for their end")
	cmd.Flags().DurationVar(&soak, "soak", 30*time.Second, "how long each step of edges is watched; the canary is watched twice as long")
	return ordersRollout(d, api, cmd, "/v1/rollouts", &order, rolloutDone)
}

func rolloutCommitCmd(d Deps, api *kit.API) *cobra.Command {
	return ordersRollout(d, api, &cobra.Command{Use: "commit", Short: "Keep the new release and switch on its new formats; this cannot be undone", Args: cobra.NoArgs,
		Long: `Commit a rollout that is done. This switches on the release's new stored formats and gate
rules, and cannot be undone. After a blue-green rollout, the old edges are upgraded first and
stay as the next spares.`,
		Example: "  streamgate cluster rollout commit"}, "/v1/rollouts/latest:commit", nil, rolloutCommitted)
}

// ordersRollout makes cmd post an order, and follow the rollout until it is in the state goal.
func ordersRollout(d Deps, api *kit.API, cmd *cobra.Command, path string, order any, goal string) *cobra.Command {
	noWait := cmd.Flags().Bool("no-wait", false, "return at once; the origin continues")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return api.With(func(c *client.Client) error {
			var r rollout
			if err := c.Call(cmd.Context(), "POST", path, order, &r); err != nil {
				return err
			}
			if *noWait {
				return printRollout(d, api, r)
			}
			return awaitRollout(cmd.Context(), d, api, c, r, goal)
		})
	}
	return cmd
}

func rolloutStatusCmd(d Deps, api *kit.API) *cobra.Command {
	var wait bool
	cmd := &cobra.Command{Use: "status", Short: "Show the latest rollout, and what each node runs and has staged", Args: cobra.NoArgs,
		Example: "  streamgate cluster rollout status\n  streamgate cluster rollout status --wait   # exit code 1 if it is undone\n  streamgate cluster rollout status --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return api.With(func(c *client.Client) error { return rolloutStatus(cmd.Context(), d, api, c, wait) })
		}}
	cmd.Flags().BoolVar(&wait, "wait", false, "follow the rollout until it is done, undone or committed")
	return cmd
}

func rolloutStatus(ctx context.Context, d Deps, api *kit.API, c *client.Client, wait bool) error {
	var status struct {
		*rollout
		Releases []nodeReleases `json:"releases"`
	}
	var latest rollout
	switch err := c.Call(ctx, "GET", "/v1/rollouts/latest", nil, &latest); {
	case err == nil && wait:
		return awaitRollout(ctx, d, api, c, latest, rolloutDone)
	case err == nil:
		status.rollout = &latest
	case wait || fault.KindOf(err) != fault.NotFound:
		return err
	}
	open := status.rollout != nil && !latest.over()
	if open && !api.JSON {
		return printRollout(d, api, latest)
	}
	all, err := client.All[nodeReleases](ctx, c, client.Query{Path: "/v1/releases", Name: "releases"})
	if err != nil {
		return err
	}

	status.Releases = all.Entries
	if api.JSON {
		return kit.PrintJSON(d.Out, status)
	}
	return printReleases(d.Out, status.rollout, all.Entries)
}
