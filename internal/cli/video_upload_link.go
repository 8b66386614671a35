package cli

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
)

func videoUploadLinkCmd(d Deps, api *kit.API) *cobra.Command {
	var gateFile, site string
	var maxBytes conf.Size
	var ttl time.Duration
	cmd := &cobra.Command{Use: "upload-link TITLE", Short: "Create a link with which a browser uploads one video", Args: cobra.ExactArgs(1),
		Long: `Create a link for one upload. A web page gives it to a tus client, such as tus-js-client, as the
endpoint. Whoever has the link can send the file, and can neither read nor publish anything.`,
		Example: "  streamgate video upload-link 'From a fan' --gate gate.json\n  streamgate video upload-link 'Entry 12' --site https://contest.example --max-bytes 2GB --ttl 1h",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"title": args[0], "expires_in": ttl.String(), "origin": site}
			if maxBytes != 0 {
				in["max_bytes"] = maxBytes
			}
			if gateFile != "" {
				rule, err := readGate(gateFile)
				if err != nil {
					return err
				}
				in["gate"] = json.RawMessage(rule)
			}
			var out struct {
				ID        string    `json:"id,omitempty"`
				URL       string    `json:"url"`
				Video     string    `json:"video"`
				ExpiresAt time.Time `json:"expires_at"`
			}
			err := api.With(func(c *client.Client) error { return c.Call(cmd.Context(), "POST", "/v1/upload_links", in, &out) })
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			fmt.Fprintf(d.Err, "This link accepts the upload of video %s until %s:\n", out.Video, out.ExpiresAt.Local().Format("15:04 on January 2"))
			_, err = fmt.Fprintln(d.Out, out.URL)
			return err
		}}
	f := cmd.Flags()
	f.StringVar(&gateFile, "gate", "", "`FILE` with the gate of the video")
	f.StringVar(&site, "site", "", "the only site whose pages may use the link, such as https://example.org")
	f.Var(&maxBytes, "max-bytes", "`SIZE` of the largest file, such as 500MB or 2GiB (default: the origin's limit)")
	f.DurationVar(&ttl, "ttl", 24*time.Hour, "how long the link is valid")
	return cmd
}
