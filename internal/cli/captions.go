package cli

import (
	"io"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/transcribe"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

func captionsCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "captions", Short: "Add, generate and change the captions of videos",
		Example: "  streamgate captions add hd2k4... german.srt --language de\n  streamgate captions list hd2k4..."}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(
		kit.ListCmd(api, &cobra.Command{Use: "list VIDEO", Short: "List the captions of a video", Args: cobra.ExactArgs(1), Example: "  streamgate captions list hd2k4..."},
			"/v1/videos/%s/captions", "captions", "id", "language", "label", "source", "needs_review", "automatic"),
		captionsChangeCmd(d, api, &cobra.Command{Use: "add VIDEO FILE", Short: "Add captions to a video", Args: cobra.ExactArgs(2),
			Long: `Add captions from a file (- for standard input): WebVTT, SubRip (.srt), SubStation Alpha
(.ass, .ssa), SBV, TTML (.ttml, .dfxp, .itt), MicroDVD or SubViewer (.sub), in any usual encoding.
The video may be published already, or not ready yet.

The command prints the id of the new track. On standard error, it says what it read, and what
it left out or changed. 'streamgate captions check' says the same without saving anything.`,
			Example: "  streamgate captions add hd2k4... german.srt --language de\n  streamgate captions add hd2k4... signs.vtt --language en --label 'English, signs only'"}, "POST", "/v1/videos/%s/captions"),
		captionsCheckCmd(d, api),
		captionsChangeCmd(d, api, &cobra.Command{Use: "set VIDEO CAPTIONS [FILE]", Short: "Replace captions, or change their language or label", Args: cobra.RangeArgs(2, 3),
			Example: "  streamgate captions set hd2k4... 4f7q2mzt corrected.vtt\n  streamgate captions set hd2k4... 4f7q2mzt --label English\n  streamgate captions set hd2k4... 4f7q2mzt --reviewed"}, "PUT", "/v1/videos/%s/captions/%s"),
		&cobra.Command{Use: "save VIDEO CAPTIONS", Short: "Print captions as WebVTT", Args: cobra.ExactArgs(2), Example: "  streamgate captions save hd2k4... 4f7q2mzt > english.vtt",
			RunE: func(cmd *cobra.Command, args []string) error {
				return api.With(func(c *client.Client) error {
					text, err := c.Stream(cmd.Context(), client.Path("/v1/videos/%s/captions/%s", args...))
					if err != nil {
						return err
					}
					defer text.Close()
					_, err = io.Copy(d.Out, text)
					return err
				})
			}},
		kit.RemoveCmd(api, "delete VIDEO CAPTIONS", "Remove captions from a video", "  streamgate captions delete hd2k4... 4f7q2mzt", "/v1/videos/%s/captions/%s"))
	parent.AddCommand(transcribe.Commands(d.Out, d.Err, api)...)
	return parent
}

func captionsCheckCmd(d Deps, api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "check VIDEO FILE", Short: "Show how a file of captions would be read, without saving it", Args: cobra.ExactArgs(2),
		Example: "  streamgate captions check hd2k4... greek.srt --language el"}
	params := captionsFileFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		text, err := kit.ReadInput(args[1])
		if err != nil {
			return err
		}
		return api.With(func(c *client.Client) error {
			var got captionsReport
			if err := c.Send(cmd.Context(), "POST", client.Path("/v1/videos/%s/captions:read", args[0])+"?"+params.Encode(), "application/octet-stream", text, &got); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, got)
			}
			got.print(d.Out, true)
			return nil
		})
	}
	return cmd
}

// captionsFileFlags adds the flags that say how a file is read, and returns the parameters that they set.
func captionsFileFlags(cmd *cobra.Command) url.Values {
	params := url.Values{}
	cmd.Flags().Var(kit.Param(params, "language"), "language", "`LANGUAGE`, such as en or pt-BR")
	cmd.Flags().Var(kit.Param(params, "encoding"), "encoding", "`ENCODING` of a file that is not Unicode, such as windows-1250 (default: by the language)")
	cmd.Flags().Var(kit.Param(params, "frame_rate"), "frame-rate", "frame `RATE` for times in frames (default: the file's, or else the video's)")
	cmd.Flags().Var(kit.Param(params, "shift"), "shift", "`DURATION` to add to all times, such as -1h or 2.5s")
	return params
}

// captionsChangeCmd makes cmd send a file of captions. The arguments before it replace each %s of path.
func captionsChangeCmd(d Deps, api *kit.API, cmd *cobra.Command, method, path string) *cobra.Command {
	params := captionsFileFlags(cmd)
	cmd.Flags().Var(kit.Param(params, "label"), "label", "`NAME` that viewers see (default: that of the language)")
	var reviewed bool
	if method == "PUT" {
		cmd.Flags().BoolVar(&reviewed, "reviewed", false, "confirm that the captions fit the video's new file")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if reviewed {
			params.Set("reviewed", "true")
		}
		var text []byte
		if names := len(args) - 1; method == "POST" || names == 2 {
			var err error
			if text, err = kit.ReadInput(args[names]); err != nil {
				return err
			}
			args = args[:names]
		} else if len(params) == 0 {
			return kit.Usagef("nothing to change: want a FILE, --language, --label or --reviewed")
		}
		return api.With(func(c *client.Client) error {
			var got struct {
				model.Caption
				Read *captionsReport `json:"read,omitempty"`
			}
			if err := c.Send(cmd.Context(), method, client.Path(path, args...)+"?"+params.Encode(), "application/octet-stream", text, &got); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, got)
			}
			if got.Read != nil {
				got.Read.print(d.Err, false)
			}
			_, err := io.WriteString(d.Out, got.ID+"\n")
			return err
		})
	}
	return cmd
}
