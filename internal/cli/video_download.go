package cli

import (
	"cmp"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
)

func videoDownloadCmd(d Deps, api *kit.API) *cobra.Command {
	var out string
	var retry time.Duration
	cmd := &cobra.Command{
		Use: "download VIDEO", Short: "Save a video as an MP4 file", Args: cobra.ExactArgs(1),
		Long: `Save a video as an unencrypted MP4 file, with its best H.264 rendition and all its sound
tracks. It is not the file that was uploaded, which the origin does not keep. This needs
the admin token: API keys cannot download.

If the download is interrupted, run the same command again to continue.`,
		Example: "  streamgate video download hd2k4... -o film.mp4",
		RunE: func(cmd *cobra.Command, args []string) error {
			file := cmp.Or(out, title.FileName(args[0])+".mp4")
			return api.With(func(c *client.Client) error {
				m := newMeter(d.Err)
				err := c.Download(cmd.Context(), client.Path("/v1/videos/%s/file", args[0]), file, m.watch("downloaded", retry))
				m.end()
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, map[string]string{"file": file})
				}
				fmt.Fprintln(d.Out, file)
				return nil
			})
		}}
	cmd.Flags().StringVarP(&out, "out", "o", "", "`FILE` to write (default: VIDEO.mp4)")
	retryFlag(cmd, &retry)
	return cmd
}
