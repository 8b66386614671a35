package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

// apiKey is a key in answers of the API.
type apiKey struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	Secret     string     `json:"secret,omitempty"`
	Scopes     []string   `json:"scopes"`
	Test       bool       `json:"test"`
	Site       string     `json:"site,omitempty"`
	CreatedAt  time.Time  `json:"created_at"`
	CreatedBy  string     `json:"created_by"`
	ExpiresAt  *time.Time `json:"expires_at"`
	LastUsedAt *time.Time `json:"last_used_at"`
}

func keyCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "key", Short: "Create, list and revoke API keys",
		Example: "  streamgate key create website --scopes videos:read\n  streamgate key list\n  streamgate key end c2vk5n7qtu"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(keyCreateCmd(d, api),
		kit.ListCmd(api, &cobra.Command{Use: "list", Short: "List the keys, with their last use", Args: cobra.NoArgs, Example: "  streamgate key list"},
			"/v1/keys", "keys", "id", "name", "scopes", "test", "expires_at", "last_used_at", "created_by", "suspended"),
		removeMakerCmd(d, api, &cobra.Command{Use: "end KEY", Short: "Revoke a key: it stops working immediately",
			Long: `Revoke a key. Its upload links, invitations, node codes, previews and viewer sessions end, and the
keys that it created are suspended. Its claim links and webhooks keep working. For a stolen key,
pass --cascade, which revokes them too.`,
			Example: "  streamgate key end c2vk5n7qtu   # an id that 'streamgate key list' shows\n  streamgate key end c2vk5n7qtu --cascade"}, "key"))
	return parent
}

func keyCreateCmd(d Deps, api *kit.API) *cobra.Command {
	var scopes []string
	var ttl time.Duration
	var test bool
	var site string
	cmd := &cobra.Command{Use: "create NAME", Short: "Create an API key and print its secret", Args: cobra.ExactArgs(1),
		Long: `Create an API key and print its secret, which is shown only now. Programs send it as
'Authorization: Bearer SECRET'; this program reads it from STREAMGATE_TOKEN.

Scopes: videos:read, videos:write, orders:write, sessions:read, people:read, people:write,
nodes:read, nodes:write, audit:read, viewers:read, viewers:write. A scope that ends in :write
includes the one that ends in :read. A shop needs only orders:write, which videos:write includes.

A key with viewers:write lets the backend of one site, which --site names, link the wallets of its
users and open sessions for them.

A test key only sees videos that were made with test keys, and its gates can only name test
networks.`,
		Example: "  streamgate key create website --scopes videos:read\n  streamgate key create cms --scopes videos:write,sessions:read --ttl 8760h\n" +
			"  streamgate key create shop --scopes orders:write\n  streamgate key create ci --scopes videos:write --test\n" +
			"  streamgate key create club --scopes viewers:write --site https://club.example",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"name": args[0], "scopes": scopes, "test": test}
			if ttl != 0 {
				in["expires_in"] = ttl.String()
			}
			if site != "" {
				in["site"] = site
			}
			var out apiKey
			err := api.With(func(c *client.Client) error { return c.Call(cmd.Context(), "POST", "/v1/keys", in, &out) })
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			if out.ExpiresAt != nil {
				fmt.Fprintf(d.Err, "It expires at %s.\n", out.ExpiresAt.Local().Format("15:04 on January 2, 2006"))
			}
			fmt.Fprintf(d.Err, "Key %s. Store its secret now, it is not shown again:\n", out.ID)
			_, err = fmt.Fprintln(d.Out, out.Secret)
			return err
		}}
	f := cmd.Flags()
	f.StringSliceVar(&scopes, "scopes", []string{"videos:read"}, "what the key may do, separated by commas")
	f.DurationVar(&ttl, "ttl", 0, "how long the key is valid (default: until it is revoked)")
	f.BoolVar(&test, "test", false, "create a test key")
	f.StringVar(&site, "site", "", "the site whose viewers the key acts for, such as https://club.example (for viewers:read and viewers:write)")
	return cmd
}
