package cli

import (
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func videoPreviewCmd(api *kit.API) *cobra.Command {
	as := "holder"
	cmd := &cobra.Command{
		Use: "preview VIDEO", Short: "Print a link that shows the video as viewers will see it", Args: cobra.ExactArgs(1),
		Long: `Print a link that shows the video as viewers will see it, without a pass and before it is
published. The link opens once, in one browser. The preview lasts ten minutes and counts as
no viewer.

--as says whom to imitate: a holder whom the gate lets in, a stranger whom it refuses, or
somebody who sells the pass (sold): the picture stops after ten seconds.`,
		Example: "  streamgate video preview hd2k4...\n  streamgate video preview hd2k4... --as sold",
		RunE: func(cmd *cobra.Command, args []string) error {
			if !slices.Contains([]string{"holder", "stranger", "sold"}, as) {
				return kit.Usagef("--as %q: want holder, stranger or sold", as)
			}
			return api.With(func(c *client.Client) error {
				var p struct {
					URL       string    `json:"url"`
					ExpiresAt time.Time `json:"expires_at"`
				}
				if err := c.Call(cmd.Context(), "POST", client.Path("/v1/videos/%s/previews", args[0]), map[string]string{"as": as}, &p); err != nil {
					return err
				}
				return api.Print(p, p.URL)
			})
		}}
	cmd.Flags().StringVar(&as, "as", as, "`WHOM` to imitate: holder, stranger or sold")
	return cmd
}
