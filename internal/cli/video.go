package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/earlier"
	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/cli/trash"
	"github.com/streamgate/streamgate/internal/client"
)

func videoCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "video", Short: "Upload, publish and manage videos",
		Example: "  streamgate video upload film.mp4 --gate gate.json --wait\n  streamgate video publish hd2k4..."}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(
		videoListCmd(d, api),
		videoSummaryCmd(d, api, "show", "Show a video's state and details", "GET", "/v1/videos/%s"),
		videoSummaryCmd(d, api, "publish", "Make a video available to viewers who pass its gate", "POST", "/v1/videos/%s:publish"),
		confirmingLoss(api, videoSummaryCmd(d, api, "unpublish", "Take a video offline and end its sessions", "POST", "/v1/videos/%s:unpublish")),
		videoDropPreviousCmd(d, api), earlier.UndoCmd(api), earlier.KeepCmd(api),
		trash.DeleteCmd(api), trash.ListCmd(api), trash.EmptyCmd(api),
		videoSummaryCmd(d, api, "restore", "Bring a deleted video back from the trash, as a draft", "POST", "/v1/videos/%s:restore"),
		videoSetCmd(d, api), videoChaptersCmd(d, api), videoPosterCmd(d, api), shop.VideoOfferCmd(api),
		videoPreviewCmd(api), videoSitesCmd(d, api), videoUploadCmd(d, api), videoUploadLinkCmd(d, api),
		videoCancelUploadCmd(d, api), videoReplaceCmd(d, api), videoProgressCmd(d, api),
		videoTrimCmd(d, api), videoClipCmd(d, api), videoTrailerCmd(d, api), videoDownloadCmd(d, api), videoTraceCmd(d, api),
		videoExportCmd(d, api), videoImportCmd(d, api), videoRecipientCmd(api))
	return parent
}

// confirmingLoss makes a command say first who loses its VIDEO. The command's name is the action of a shop.Change.
func confirmingLoss(api *kit.API, cmd *cobra.Command) *cobra.Command {
	confirm := shop.ConfirmingLoss(api, cmd)
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return confirm.Run(cmd.Context(), shop.Change{Action: cmd.Name(), Videos: args}, "", func() error { return run(cmd, args) })
	}
	return cmd
}

func videoRecipientCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "recipient", Short: "Print this origin's recipient, for 'video export --to' on other origins", Args: cobra.NoArgs,
		Example: "  streamgate video recipient",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return api.With(func(c *client.Client) error {
				var answer map[string]string
				if err := c.Call(cmd.Context(), "GET", "/v1/recipient", nil, &answer); err != nil {
					return err
				}
				return api.Print(answer, answer["recipient"])
			})
		}}
}
