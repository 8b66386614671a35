// Package trash has the commands that delete videos, and those for the trash.
package trash

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/client"
)

// DeleteCmd returns "video delete".
func DeleteCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "delete VIDEO", Short: "Move a video to the trash", Args: cobra.ExactArgs(1),
		Long: `Move a video to the trash. Playback stops at once. 'streamgate video restore' brings it back for
30 days, and it takes up its space until then.`,
		Example: "  streamgate video delete hd2k4...\n  streamgate video delete hd2k4... --permanently"}
	permanently := cmd.Flags().Bool("permanently", false, "delete the video and all its files now, also from the trash")
	confirm := shop.ConfirmingLoss(api, cmd)

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		path := client.Path("/v1/videos/%s", args[0])
		note := ""
		if *permanently {
			path += "?permanently=true"
			note = "This cannot be undone."
		}

		return confirm.Run(cmd.Context(), shop.Change{Action: "delete", Videos: args}, note, func() error {
			err := api.CallAndPrint(cmd.Context(), "DELETE", path)
			if err == nil && !*permanently && confirm.IsWanted() {
				fmt.Fprintln(confirm.Err(), "Moved to the trash. For 30 days, this brings it back: streamgate video restore", kit.Printable(args[0]))
			}
			return err
		})
	}
	return cmd
}

// ListCmd returns "video trash".
func ListCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "trash", Short: "List the deleted videos that can be restored", Args: cobra.NoArgs,
		Example: "  streamgate video trash"}
	return kit.ListCmd(api, cmd, "/v1/trash", "videos", "id", "deleted_at", "expires_at", "title")
}

// EmptyCmd returns "video empty-trash".
func EmptyCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "empty-trash", Short: "Delete all videos in the trash permanently", Args: cobra.NoArgs,
		Example: "  streamgate video empty-trash"}
	confirm := api.Confirming(cmd)

	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := confirm.Ask(cmd.Context(), "All videos in the trash will be deleted. This cannot be undone."); err != nil {
			return err
		}
		return api.CallAndPrint(cmd.Context(), "DELETE", "/v1/trash")
	}
	return cmd
}
