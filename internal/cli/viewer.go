package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

func viewerCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "viewer", Short: "List and unlink the wallets that viewers have linked on other sites",
		Example: "  streamgate viewer list\n  streamgate viewer end q4kz7m2c9a"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(
		kit.ListCmd(api, &cobra.Command{Use: "list", Short: "List the linked wallets, by site", Args: cobra.NoArgs, Example: "  streamgate viewer list"},
			"/v1/viewer_links", "links", "id", "site", "external_id", "wallet", "expires_at"),
		kit.RemoveCmd(api, "end LINK", "Unlink a wallet: its sessions through this link end on every edge", "  streamgate viewer end q4kz7m2c9a   # an id that 'streamgate viewer list' shows", "/v1/viewer_links/%s"))
	return parent
}
