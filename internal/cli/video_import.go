package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func videoImportCmd(d Deps, api *kit.API) *cobra.Command {
	var newID bool
	var retry time.Duration
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Import a video from a CAR file; continues after an interruption", Args: cobra.ExactArgs(1),
		Long: `Import a video from a CAR file that 'streamgate video export' wrote. The origin checks
the whole file first; a damaged one changes nothing. The video keeps its id and is not
published.

If the connection is lost, the command keeps trying until it has made no progress for
--retry-for. After that, or if the origin was restarted, run the same command again to
continue. The origin keeps what has arrived for origin.upload_ttl (a day). Once the whole
file has arrived, the origin finishes the import on its own; the same command then shows
the result.`,
		Example: `  streamgate video import film.car
  streamgate video import film.car                   # interrupted? the same command continues
  streamgate video import film.car --new-id          # if a video with this id exists already
  streamgate video import film.car --retry-for 12h   # for a connection that is down at night`,
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				m := newMeter(d.Err)
				got, err := c.Import(cmd.Context(), args[0], newID, m.watch("sent", retry))
				m.end()
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, got)
				}
				if got.Known > 0 {
					fmt.Fprintf(d.Err, "the origin already had %d of %d blocks\n", got.Known, got.Blocks)
				}
				for _, n := range got.Notes {
					fmt.Fprintln(d.Err, n)
				}
				fmt.Fprintln(d.Out, got.Video["id"])
				return nil
			})
		}}
	cmd.Flags().BoolVar(&newID, "new-id", false, "give the video a new id")
	retryFlag(cmd, &retry)
	return cmd
}
