package cli

import (
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
)

func videoReplaceCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{
		Use: "replace VIDEO FILE", Short: "Replace a video's file; its link and gate stay the same", Args: cobra.ExactArgs(2),
		Long: `Upload a new file for a video. The old one stays until the new one is ready, and viewers
who are watching it can finish, unless you run 'streamgate video drop-previous'. Chapters and
captions stay if they fit the new file; 'streamgate video show' says which did not.`,
		Example: "  streamgate video replace hd2k4... better.mp4",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAPI(api, func(c *client.Client) error {
				var to struct {
					Video    string            `json:"video"`
					Metadata map[string]string `json:"metadata"`
				}
				if err := c.Call(cmd.Context(), http.MethodPost, client.Path("/v1/videos/%s:replace", args[0]), nil, &to); err != nil {
					return err
				}
				to.Metadata["filename"] = title.FileName(args[1])
				m := newMeter(d.Err)
				_, err := c.Upload(cmd.Context(), args[1], to.Metadata, m.watch("sent", time.Minute).Moved)
				m.end()
				if err != nil {
					return err
				}
				if api.json {
					return printJSON(d.Out, map[string]string{"video": to.Video})
				}
				fmt.Fprintf(d.Err, "The new file replaces the old one when it is ready. Follow its progress: streamgate video progress %s\n", to.Video)
				return nil
			})
		}}
}
