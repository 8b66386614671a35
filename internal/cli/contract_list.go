package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// contractRow is an entry of GET /v1/contracts.
type contractRow struct {
	Chain    model.ChainID     `json:"chain"`
	Contract model.Address     `json:"contract"`
	Videos   []model.VideoID   `json:"videos"`
	Index    *model.IndexState `json:"index"`
}

func contractListCmd(d Deps, api *kit.API, asJSON *bool) *cobra.Command {
	var limit int
	cmd := &cobra.Command{Use: "list", Short: "List the contracts that gates use, and how far each is indexed", Args: cobra.NoArgs,
		Example: "  streamgate contract list --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := kit.CheckLimit(cmd, limit); err != nil {
				return err
			}
			return api.With(func(c *client.Client) error {
				all, err := client.All[contractRow](cmd.Context(), c, client.Query{Path: "/v1/contracts", Name: "contracts", Limit: limit})
				if err != nil {
					return err
				}
				if *asJSON {
					if err := kit.PrintJSON(d.Out, kit.AsPage("contracts", all)); err != nil {
						return err
					}
					return kit.CheckComplete(d.Err, all)
				}
				for _, row := range all.Entries {
					if _, err := fmt.Fprintf(d.Out, "%d  %s  %s  %s\n", row.Chain, evm.Checksum(row.Contract), kit.Counted(len(row.Videos), "video"), indexProgress(row.Index)); err != nil {
						return err
					}
				}
				return kit.CheckComplete(d.Err, all)
			})
		}}
	kit.LimitFlag(cmd, &limit)
	return cmd
}

func indexProgress(i *model.IndexState) string {
	if i == nil {
		return "not indexed"
	}
	s := fmt.Sprintf("%s %s through block %d of %d, %s", i.Kind, i.State, i.Through, i.Head, kit.Counted(int(i.Moved), "transfer"))
	if i.State == model.IndexBackfilling {
		s += fmt.Sprintf(", %.1f %%, about %d s left", i.Percent, i.ETASeconds)
	}
	if i.Reason != "" {
		s += ": " + i.Reason
	}
	return s
}
