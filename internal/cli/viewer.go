package cli

import "github.com/spf13/cobra"

func viewerCmd(d Deps, api *apiFlags) *cobra.Command {
	parent := &cobra.Command{Use: "viewer", Short: "List and unlink the wallets that viewers have linked on other sites",
		Example: "  streamgate viewer list\n  streamgate viewer end q4kz7m2c9a"}
	parent.PersistentFlags().BoolVar(&api.json, "json", false, "print JSON")
	parent.AddCommand(
		listCmd(d, api, &cobra.Command{Use: "list", Short: "List the linked wallets, by site", Args: cobra.NoArgs, Example: "  streamgate viewer list"},
			"/v1/viewer_links", "links", "id", "site", "external_id", "wallet", "expires_at"),
		removeCmd(api, "end LINK", "Unlink a wallet: its sessions through this link end on every edge", "  streamgate viewer end q4kz7m2c9a   # an id that 'streamgate viewer list' shows", "/v1/viewer_links/%s"))
	return parent
}
