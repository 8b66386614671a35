package cli

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func videoPosterCmd(d Deps, api *kit.API) *cobra.Command {
	var at time.Duration
	var reset bool
	cmd := &cobra.Command{
		Use: "poster VIDEO [PICTURE]", Short: "Choose a video's poster", Args: cobra.RangeArgs(1, 2),
		Long: `Choose the poster that everybody sees, even without a pass: a JPEG, PNG, WebP or GIF
file (- for standard input), or with --at a frame of the video, once it is packaged.
Transparent parts get a plain background. Of an animation, the first frame is used.

By default a public video shows one of its frames, and a gated video only the colours of
that frame. --reset goes back to the default.`,
		Example: "  streamgate video poster hd2k4... poster.png\n  streamgate video poster hd2k4... --at 1m30s\n  streamgate video poster hd2k4... --reset",
		RunE: func(cmd *cobra.Command, args []string) error {
			choices := 0
			for _, chosen := range []bool{len(args) == 2, cmd.Flags().Changed("at"), reset} {
				if chosen {
					choices++
				}
			}
			if choices != 1 {
				return kit.Usagef("want exactly one of PICTURE, --at and --reset")
			}
			if at < 0 {
				return kit.Usagef("--at %v: want a time from the start of the video", at)
			}
			var picture []byte
			if len(args) == 2 {
				var err error
				if picture, err = kit.ReadInput(args[1]); err != nil {
					return err
				}
			}
			return api.With(func(c *client.Client) error {
				path := client.Path("/v1/videos/%s/poster", args[0])
				switch {
				case reset:
					return c.Call(cmd.Context(), "DELETE", path, nil, nil)
				case picture != nil:
					return c.Send(cmd.Context(), "PUT", path, "application/octet-stream", picture, nil)
				}
				err := c.Call(cmd.Context(), "PUT", path, map[string]float64{"at_seconds": at.Seconds()}, nil)
				if fault.FieldOf(err) == "/at_seconds" {
					return fault.At("internal/cli.videoPoster", fault.KindOf(err), "--at", "%s", fault.Detail(err))
				}
				return err
			})
		}}
	cmd.Flags().DurationVar(&at, "at", 0, "time of the frame, such as 1m30s")
	cmd.Flags().BoolVar(&reset, "reset", false, "go back to the default poster")
	return cmd
}
