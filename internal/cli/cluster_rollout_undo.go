package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
)

// LocalUndo is the result of `cluster rollout undo --local`.
type LocalUndo struct {
	Undone    string `json:"undone,omitempty"`
	Committed string `json:"committed"`
	Stopped   bool   `json:"stopped,omitempty"`
}

func rolloutUndoCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "undo", Short: "Return all nodes to their previous release", Args: cobra.NoArgs,
		Long: `Return all nodes to their previous release, in reverse order. This works during a rollout and
after it, until it is committed. After that, go back with 'start --version OLD'.

If the new release has broken the API, run 'undo --local' on the origin's machine. That node
goes back at once, and then undoes the rollout on the others.`,
		Example: "  streamgate cluster rollout undo\n  sudo streamgate cluster rollout undo --local"}
	local := cmd.Flags().Bool("local", false, "return the node on this machine to its committed release, without the API")
	file := cmd.Flags().String("config", "", "with --local: the node's configuration `FILE` (default: "+conf.SystemFile+")")
	throughAPI := ordersRollout(d, api, cmd, "/v1/rollouts/latest:undo", nil, rolloutUndone).RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *local:
			return undoLocally(cmd.Context(), d, kit.ConfigFile(*file, conf.SystemFile), api.JSON)
		case *file != "":
			return kit.Usagef("--config goes with --local")
		}
		return throughAPI(cmd, args)
	}
	return cmd
}

func undoLocally(ctx context.Context, d Deps, file string, asJSON bool) error {
	c, err := kit.NodeConfig(ctx, file, d.Environ)
	if err != nil && file == "" {
		return kit.Usagef("pass the node's configuration with --config: %s does not exist", conf.SystemFile)
	} else if err != nil {
		return err
	}
	u, err := d.UndoLocally(ctx, c.Node.DataDir)
	switch {
	case err != nil:
	case asJSON:
		err = kit.PrintJSON(d.Out, u)
	case u.Undone == "":
		_, err = fmt.Fprintf(d.Out, "%s is on its committed release, %s. Nothing was changed.\n"+
			"After a commit, go back with 'streamgate cluster rollout start --version OLD'.\n", c.Node.Name, u.Committed)
	case u.Stopped:
		_, err = fmt.Fprintf(d.Out, "%s is not running. It goes back from %s to %s at its next start.\n",
			c.Node.Name, u.Undone, u.Committed)
	default:
		_, err = fmt.Fprintf(d.Out, "%s is going back from %s to %s.\n"+
			"The other nodes follow: see 'streamgate cluster rollout status'.\n", c.Node.Name, u.Undone, u.Committed)
	}
	return err
}
