package cli

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

// maxEraseCalls limits how often an unfinished erasure is continued. Each call works for 20 s.
const maxEraseCalls = 1000

func eventEraseCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "erase WALLET", Short: "Erase a wallet from this origin's events, audit log and links", Args: cobra.ExactArgs(1),
		Long: `Delete a wallet's events, remove it from the audit log, and end its links to accounts at sites.
This cannot be undone. It needs the scope people:write. If the cluster has
independent origins, run it against each of them.`,
		Example: "  streamgate event erase 0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) (err error) {
				var done struct {
					Events      int `json:"deleted"`
					AuditLines  int `json:"audit_lines"`
					ViewerLinks int `json:"viewer_links"`
				}
				for range maxEraseCalls {
					err = c.Call(cmd.Context(), "DELETE", "/v1/events?"+url.Values{"wallet": {args[0]}}.Encode(), nil, &done)
					if err == nil || fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), "the erasure is not finished") {
						break
					}
					fmt.Fprintln(d.Err, "still erasing…")
				}
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, done)
				}
				fmt.Fprintln(d.Err, "Allow lists keep the wallet until you edit their gates, and running sessions until they end.")
				fmt.Fprintln(d.Err, "A member who pays by card is still charged, gets no reminders, and cannot use the form to cancel. "+
					"Run 'streamgate cards stop-renewing'.")
				_, err = fmt.Fprintf(d.Out, "events deleted: %d, audit lines changed: %d, links ended: %d\n", done.Events, done.AuditLines, done.ViewerLinks)
				return err
			})
		}}
}
