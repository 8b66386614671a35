package cli

import (
	"context"
	"fmt"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func grantColumns() []string {
	return []string{"kind", "id", "name", "video", "created_by", "expires_at"}
}

func grantCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "grant", Short: "List and revoke everything that gives access: links, sessions, keys, webhooks and more",
		Example: "  streamgate grant list --created-by member:c2vk5n7qtu\n  streamgate grant end upload_link x7q2m4kd5a\n  streamgate grant revoke member:c2vk5n7qtu"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(grantListCmd(d, api), grantRevokeCmd(d, api),
		kit.RemoveCmd(api, "end KIND ID", "Revoke one grant", "  streamgate grant end upload_link x7q2m4kd5a   # as 'streamgate grant list' shows it", "/v1/grants/%s/%s"))
	return parent
}

func grantListCmd(d Deps, api *kit.API) *cobra.Command {
	params := url.Values{}
	cmd := &cobra.Command{Use: "list", Short: "List what gives access, and who created it", Args: cobra.NoArgs,
		Long: `List what gives access, as far as your scopes allow. The kinds are member, invitation, key,
login_link, recovery_link, recovered_passkey, studio_session, upload_link, stream_key, claim_link,
preview, webhook, node, node_invitation, viewer_link and viewer_session.`,
		Example: "  streamgate grant list --created-by member:c2vk5n7qtu\n  streamgate grant list --kind upload_link,preview"}
	set := func(name string) func(string) error {
		return func(value string) error { params.Set(name, value); return nil }
	}
	cmd.Flags().Func("created-by", "only what this `ACTOR` created, itself or through its keys: member:ID, key:ID or admin", set("created_by"))
	cmd.Flags().Func("kind", "only these `KINDS`, separated by commas", set("kind"))
	return kit.ListCmdWith(api, cmd, client.Query{Path: "/v1/grants", Name: "grants", Params: params}, grantColumns()...)
}

// revoked is the answer of POST /v1/grants:revoke.
type revoked struct {
	Ended []map[string]any `json:"ended,omitzero"`
	Count *int             `json:"ended_count,omitempty"`
}

func revokeGrants(ctx context.Context, c *client.Client, actor string) (out revoked, err error) {
	err = c.Call(ctx, "POST", "/v1/grants:revoke", map[string]string{"created_by": actor}, &out)
	return out, err
}

func (r revoked) print(d Deps) error {
	if r.Count == nil {
		return nil
	}
	fmt.Fprintf(d.Err, "Grants revoked: %d\n", *r.Count)
	if len(r.Ended) == 0 {
		return nil
	}
	return kit.PrintTable(d.Out, r.Ended, grantColumns())
}

func grantRevokeCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "revoke ACTOR", Short: "Revoke everything that a member or key created, including keys and webhooks", Args: cobra.ExactArgs(1),
		Long: `Revoke everything that a member or key created, itself or through its keys. This also works after
its removal. Members and nodes that it invited stay, as do wallets that viewers linked. The key
that runs this command stays too, with what it created. After replacing the admin token, use "admin".`,
		Example: "  streamgate grant revoke member:c2vk5n7qtu\n  streamgate grant revoke key:x7q2m4kd5a",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.With(func(c *client.Client) error {
				out, err := revokeGrants(cmd.Context(), c, args[0])
				switch {
				case err != nil:
					return err
				case api.JSON:
					return kit.PrintJSON(d.Out, out)
				}
				return out.print(d)
			})
		}}
}

// remainingGrants returns what an actor made that still works, without viewers' links, which can be many. It
// returns nil if the origin cannot tell because it is of an older release, or if the caller has just lost access.
func remainingGrants(ctx context.Context, c *client.Client, actor string) ([]map[string]any, error) {
	all, err := client.All[map[string]any](ctx, c, client.Query{Path: "/v1/grants", Name: "grants", Params: url.Values{"created_by": {actor}}})
	if err != nil {
		if k := fault.KindOf(err); k == fault.NotFound || k == fault.Unauthorized {
			return nil, nil
		}
		return nil, fmt.Errorf("the change was made, but listing what %s created failed: %w", actor, err)
	}
	out := []map[string]any{}
	for _, g := range all.Entries {
		if g["kind"] != "viewer_link" {
			out = append(out, g)
		}
	}
	return out, nil
}

func printRemaining(d Deps, actor string, remaining []map[string]any) error {
	if len(remaining) == 0 {
		return nil
	}
	fmt.Fprintf(d.Err, "These were created by %s and still work. 'streamgate grant revoke %[1]s' revokes all but members and nodes:\n", kit.Printable(actor))
	return kit.PrintTable(d.Out, remaining, grantColumns())
}

// removeMakerCmd makes cmd remove a member or a key, and print what remains of its grants.
func removeMakerCmd(d Deps, api *kit.API, cmd *cobra.Command, kind string) *cobra.Command {
	var cascade bool
	cmd.Args = cobra.ExactArgs(1)
	cmd.Flags().BoolVar(&cascade, "cascade", false, "also revoke the keys and webhooks that the "+kind+" created")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return api.With(func(c *client.Client) (err error) {
			ctx, actor := cmd.Context(), kind+":"+args[0]
			var out struct {
				revoked
				Remaining []map[string]any `json:"remaining"`
			}
			if err := c.Call(ctx, "DELETE", client.Path("/v1/"+kind+"s/%s", args[0]), nil, nil); err != nil {
				return err
			}
			if cascade {
				if out.revoked, err = revokeGrants(ctx, c, actor); err != nil {
					return fmt.Errorf("the %s was removed, but its keys and webhooks were not (run 'streamgate grant revoke %s'): %w", kind, actor, err)
				}
			}
			if out.Remaining, err = remainingGrants(ctx, c, actor); err != nil {
				return err
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}
			fmt.Fprintf(d.Err, "Removed %s.\n", kit.Printable(actor))
			if err := out.print(d); err != nil {
				return err
			}
			return printRemaining(d, actor, out.Remaining)
		})
	}
	return cmd
}
