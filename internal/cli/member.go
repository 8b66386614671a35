package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

// person is a member or an invitation in answers of the API.
type person struct {
	ID        string    `json:"id"`
	Name      string    `json:"name"`
	Wallet    string    `json:"wallet,omitempty"`
	Role      string    `json:"role"`
	URL       string    `json:"url,omitempty"`
	CreatedAt time.Time `json:"created_at"`
	CreatedBy string    `json:"created_by"`
	ExpiresAt time.Time `json:"expires_at,omitzero"`
}

// roleFlag adds --role.
func roleFlag(cmd *cobra.Command, role *string, usual string) {
	cmd.Flags().StringVar(role, "role", usual, "`ROLE`: owner (everything), editor (videos), analyst (reads videos and statistics) or operator (nodes)")
}

func memberCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "member", Short: "Invite people to the studio, and list, change and remove them",
		Example: "  streamgate member invite Ada --role editor\n  streamgate member list\n  streamgate member remove c2vk5n7qtu"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(memberInviteCmd(d, api), memberSetCmd(d, api), memberRecoverCmd(d, api),
		kit.ListCmd(api, &cobra.Command{Use: "list", Short: "List the members", Args: cobra.NoArgs, Example: "  streamgate member list"},
			"/v1/members", "members", "id", "name", "role", "wallet", "last_seen_at", "passkeys", "sso", "sso_account"),
		kit.ListCmd(api, &cobra.Command{Use: "invitations", Short: "List the invitations that nobody has used yet", Args: cobra.NoArgs, Example: "  streamgate member invitations"},
			"/v1/invitations", "invitations", "id", "name", "role", "expires_at", "created_by"),
		removeMakerCmd(d, api, &cobra.Command{Use: "remove MEMBER", Short: "Remove a member, who is signed out everywhere",
			Long: `Remove a member. Their invitations, upload links, node codes, previews and sessions end. Their keys,
webhooks and addresses for alerts are listed first, and are suspended until an owner adopts them.
Sales and customers' claim links keep working. After a theft, pass --cascade, which revokes all.`,
			Example: "  streamgate member remove c2vk5n7qtu   # an id that 'streamgate member list' shows\n  streamgate member remove c2vk5n7qtu --cascade"}, "member"),
		kit.RemoveCmd(api, "uninvite INVITATION", "Revoke an invitation", "  streamgate member uninvite c2vk5n7qtu", "/v1/invitations/%s"))
	return parent
}

func memberInviteCmd(d Deps, api *kit.API) *cobra.Command {
	var role string
	var ttl time.Duration
	cmd := &cobra.Command{Use: "invite NAME", Short: "Invite somebody: print a link to send to them", Args: cobra.ExactArgs(1),
		Long: `Print a link with which one person joins. They open it and create a passkey, choose a wallet or use
single sign-on, which is how they sign in from then on. The link works once, so send it to nobody else.`,
		Example: "  streamgate member invite Ada --role editor\n  streamgate member invite 'Grace Hopper' --role owner --ttl 24h",
		RunE: func(cmd *cobra.Command, args []string) error {
			var out person
			err := api.Call(cmd.Context(), "POST", "/v1/invitations", map[string]any{"name": args[0], "role": role, "expires_in": ttl.String()}, &out)
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			fmt.Fprintf(d.Err, "Send this link to %s. It makes them an %s, and works until %s:\n", kit.Printable(out.Name), out.Role, out.ExpiresAt.Local().Format("15:04 on January 2"))
			_, err = fmt.Fprintln(d.Out, out.URL)
			return err
		}}
	roleFlag(cmd, &role, "editor")
	cmd.Flags().DurationVar(&ttl, "ttl", 7*24*time.Hour, "how long the link is valid")
	return cmd
}

func memberRecoverCmd(d Deps, api *kit.API) *cobra.Command {
	var keep bool
	cmd := &cobra.Command{Use: "recover MEMBER", Short: "Print a link with which a member replaces a lost passkey or account", Args: cobra.ExactArgs(1),
		Long: `Remove a member's passkeys and their account for single sign-on, sign them out, and print a link
with which they create a new passkey or link an account. Their role, wallet, keys and links stay.
Whoever opens the link becomes that member, so make sure who is asking.`,
		Example: "  streamgate member recover c2vk5n7qtu\n  streamgate member recover c2vk5n7qtu --keep-passkeys",
		RunE: func(cmd *cobra.Command, args []string) error {
			var out struct {
				ID        string    `json:"id"`
				Name      string    `json:"name"`
				URL       string    `json:"url"`
				ExpiresAt time.Time `json:"expires_at"`
			}
			err := api.Call(cmd.Context(), "POST", client.Path("/v1/members/%s:recover", args[0]), map[string]any{"keep_passkeys": keep}, &out)
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			fmt.Fprintf(d.Err, "Send this link to %s. It works once, until %s:\n", kit.Printable(out.Name), out.ExpiresAt.Local().Format("15:04 on January 2"))
			_, err = fmt.Fprintln(d.Out, out.URL)
			return err
		}}
	cmd.Flags().BoolVar(&keep, "keep-passkeys", false, "remove nothing: the link adds a passkey, such as one for this origin")
	return cmd
}

func memberSetCmd(d Deps, api *kit.API) *cobra.Command {
	var role, name string
	cmd := &cobra.Command{Use: "set MEMBER", Short: "Change a member's role or name", Args: cobra.ExactArgs(1),
		Example: "  streamgate member set c2vk5n7qtu --role owner\n  streamgate member set c2vk5n7qtu --name 'Ada Lovelace'",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{}
			if cmd.Flags().Changed("role") {
				in["role"] = role
			}
			if cmd.Flags().Changed("name") {
				in["name"] = name
			}
			if len(in) == 0 {
				return kit.Usagef("nothing to change: set --role or --name")
			}
			var out struct {
				person
				Remaining []map[string]any `json:"remaining,omitempty"`
			}
			err := api.With(func(c *client.Client) error {
				err := c.Call(cmd.Context(), "PATCH", client.Path("/v1/members/%s", args[0]), in, &out)
				if err == nil && role != "" && role != "owner" {
					out.Remaining, err = remainingGrants(cmd.Context(), c, "member:"+out.ID)
				}
				return err
			})
			if err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			if _, err := fmt.Fprintf(d.Out, "%s is now an %s\n", kit.Printable(out.Name), out.Role); err != nil {
				return err
			}
			return printRemaining(d, "member:"+out.ID, out.Remaining)
		}}
	roleFlag(cmd, &role, "")
	cmd.Flags().StringVar(&name, "name", "", "new `NAME`")
	return cmd
}
