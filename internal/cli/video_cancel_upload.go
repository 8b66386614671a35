package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func videoCancelUploadCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "cancel-upload VIDEO", Short: "Cancel a video's unfinished upload", Args: cobra.ExactArgs(1),
		Long: `Cancel the unfinished upload of a video or of its replacement file, whoever is sending it. This frees its
slot and its disk space. The video stays: give it a file with 'streamgate video replace'.`,
		Example: "  streamgate video cancel-upload hd2k4...",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				var v struct {
					State       model.VideoState `json:"state"`
					Upload      string           `json:"upload"`
					Replacement string           `json:"replacement"`
				}
				err := c.Call(cmd.Context(), "GET", client.Path("/v1/videos/%s", args[0]), nil, &v)
				if err == nil && v.Replacement != "" {
					err = c.Call(cmd.Context(), "GET", client.Path("/v1/videos/%s", v.Replacement), nil, &v)
				}
				if err != nil {
					return err
				}
				if v.State != model.Uploading {
					return fault.New("internal/cli.cancelUpload", fault.Conflict, "video %s has no unfinished upload", args[0])
				}
				if err := c.CancelUpload(cmd.Context(), v.Upload); err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, map[string]string{"video": args[0], "upload": v.Upload})
				}
				_, err = fmt.Fprintf(d.Out, "Cancelled the upload of video %s.\n", args[0])
				return err
			})
		}}
}
