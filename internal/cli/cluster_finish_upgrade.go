package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func clusterFinishUpgradeCmd(d Deps, api *kit.API) *cobra.Command {
	var order struct {
		Force bool `json:"force"`
	}
	cmd := &cobra.Command{Use: "finish-upgrade", Short: "Finish an upgrade from release 0.1; this cannot be undone", Args: cobra.NoArgs,
		Long: `Finish an upgrade once all nodes run the new release. This cannot be undone: nodes of
release 0.1 get no more content keys, and viewers who signed in through them have to
sign in again. If there are still such nodes, or nodes that do not answer, the command
names them and changes nothing.`,
		Example: "  streamgate cluster finish-upgrade\n  streamgate cluster finish-upgrade --force   # if the nodes that it named will not come back",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return api.With(func(c *client.Client) error {
				var out confirmation
				if err := c.Call(cmd.Context(), "POST", "/v1/cluster:finishUpgrade", order, &out); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, out)
				}
				fmt.Fprintln(d.Out, "the upgrade is finished: nodes of release 0.1 get no content keys, and logins through them are rejected")
				out.print(d.Out)
				return nil
			})
		}}
	cmd.Flags().BoolVar(&order.Force, "force", false, "finish even if some nodes run release 0.1 or do not answer")
	return cmd
}
