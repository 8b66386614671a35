package cli

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func clusterWeightCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "weight NODE PERCENT", Short: "Set the share of the nearby viewers that an edge gets", Args: cobra.ExactArgs(2),
		Long: `Set the share of the nearby viewers that an edge gets.

Edges at the same location share viewers in proportion to their weights. If these add up to less
than 100, edges elsewhere get the rest. An edge with the weight 0 admits no new viewers while
another edge can, and steers its players there. Unlike a drain, it redirects no request, so players
that cannot change edges stay.

The edge may be down. The weight lasts until you change it, or edge.weight in its configuration.`,
		Example: "  streamgate cluster weight edge-3 10   # try a new release with a few viewers\n  streamgate cluster weight edge-3 100",
		RunE: func(cmd *cobra.Command, args []string) error {
			percent, err := strconv.Atoi(strings.TrimSuffix(args[1], "%"))
			if err != nil || percent < 0 || percent > 100 {
				return kit.Usagef("%q: want a share from 0 to 100 percent", args[1])
			}
			return api.With(func(c *client.Client) error {
				var n listedNode
				if err := c.Call(cmd.Context(), "POST", client.Path("/v1/nodes/%s:setWeight", args[0]), map[string]int{"percent": percent}, &n); err != nil {
					return err
				}
				return printOrder(d, api, n, fmt.Sprintf("has the weight %d %%", percent), fmt.Sprintf("it gets the weight %d %% when it returns", percent))
			})
		}}
}
