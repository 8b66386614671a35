package cli

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func grantColumns() []string {
	return []string{"kind", "id", "name", "video", "created_by", "expires_at", "suspended", "paused", "payee"}
}

func grantCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "grant", Short: "List and revoke everything that gives access or directs money: links, sessions, keys, sales and more",
		Example: "  streamgate grant list --created-by member:c2vk5n7qtu\n  streamgate grant end upload_link x7q2m4kd5a\n  streamgate grant revoke member:c2vk5n7qtu"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(grantListCmd(d, api), grantRevokeCmd(d, api), grantConfirmCmd(api), grantAdoptCmd(d, api), grantReissueCmd(d, api),
		kit.RemoveCmd(api, "end KIND ID", "Revoke one grant", "  streamgate grant end upload_link x7q2m4kd5a   # as 'streamgate grant list' shows it", "/v1/grants/%s/%s"))
	return parent
}

func grantListCmd(d Deps, api *kit.API) *cobra.Command {
	params := url.Values{}
	cmd := &cobra.Command{Use: "list", Short: "List what gives access or directs money, and who created it", Args: cobra.NoArgs,
		Long: `List what gives access, as far as your scopes allow. The kinds are member, invitation, key,
login_link, recovery_link, recovered_passkey, studio_session, upload_link, stream_key, claim_link,
preview, webhook, alert_address, node, node_invitation, viewer_link and viewer_session. Those that
direct money are sale, royalty, offer_link and stripe_account.`,
		Example: "  streamgate grant list --created-by member:c2vk5n7qtu\n  streamgate grant list --kind upload_link,preview"}
	set := func(name string) func(string) error {
		return func(value string) error { params.Set(name, value); return nil }
	}
	cmd.Flags().Func("created-by", "only what this `ACTOR` created, itself or through its keys: member:ID, key:ID or admin", set("created_by"))
	cmd.Flags().Func("kind", "only these `KINDS`, separated by commas", set("kind"))
	return kit.ListCmdWith(api, cmd, client.Query{Path: "/v1/grants", Name: "grants", Params: params}, grantColumns()...)
}

func grantConfirmCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "confirm KIND ID", Short: "Keep a sale, royalty, link or Stripe account as your own", Args: cobra.ExactArgs(2),
		Long: `Become the creator of a grant that directs money, so that revoking its earlier creator spares it.
For a Stripe account that was revoked, this resumes checkouts. Check the payee first.`,
		Example: "  streamgate grant list --kind stripe_account\n  streamgate grant confirm stripe_account 5d41402abc4b2a76",
		RunE: func(cmd *cobra.Command, args []string) error {
			return api.Call(cmd.Context(), "POST", client.Path("/v1/grants/%s/%s:confirm", args...), nil, nil)
		}}
}

func grantAdoptCmd(d Deps, api *kit.API) *cobra.Command {
	type adoption struct {
		ID     string `json:"id"`
		Secret string `json:"secret,omitempty"`
	}
	return &cobra.Command{Use: "adopt KIND ID", Short: "Take over a key, webhook or address for alerts, and print its new secret",
		Args: cobra.ExactArgs(2),
		Long: `Become the creator of a key, webhook or alert_address, before or after its creator leaves. The old
secret stops working at once. Check where a webhook leads first: it gets the events that it missed.`,
		Example: "  streamgate grant adopt key x7q2m4kd5a\n  streamgate grant adopt alert_address ops@example.org",
		RunE: func(cmd *cobra.Command, args []string) error {
			return kit.Show(cmd.Context(), api, "POST", client.Path("/v1/grants/%s/%s:adopt", args...), nil, func(a adoption) error {
				if a.Secret == "" {
					return nil
				}
				fmt.Fprintf(d.Err, "Adopted as %s. Store its new secret now, it is not shown again:\n", kit.Printable(a.ID))
				_, err := fmt.Fprintln(d.Out, a.Secret)
				return err
			})
		}}
}

func grantReissueCmd(d Deps, api *kit.API) *cobra.Command {
	type reissued struct {
		Links  int `json:"links"`
		Emails int `json:"emails"`
	}
	return &cobra.Command{Use: "reissue ACTOR", Short: "Email new claim links for those that were revoked after a theft", Args: cobra.ExactArgs(1),
		Long: `Give new links to the orders whose links a member or key made and 'grant revoke' ended, and email them
to the buyers. First cancel the orders that the thief made. For an order without an address, 'streamgate
passes link' prints the new link.`,
		Example: "  streamgate passes orders 0xe7f1…\n  streamgate grant reissue key:x7q2m4kd5a",
		RunE: func(cmd *cobra.Command, args []string) error {
			return kit.Show(cmd.Context(), api, "POST", "/v1/claim_links:reissue", map[string]string{"created_by": args[0]}, func(r reissued) error {
				if r.Links > r.Emails {
					fmt.Fprintln(d.Err, "the others lack an address, or need it checked: see 'streamgate passes orders PASS --state open'")
				}
				_, err := fmt.Fprintf(d.Out, "New links: %d. Sent by email: %d.\n", r.Links, r.Emails)
				return err
			})
		}}
}

// adoptableKinds are the kinds of grants that are suspended when their creator leaves.
const adoptableKinds = "key,webhook,alert_address"

// moneyKinds are the kinds of grants that direct money.
const moneyKinds = "sale,royalty,offer_link,stripe_account"

func directsMoney(g map[string]any) bool {
	return slices.Contains(strings.Split(moneyKinds, ","), fmt.Sprint(g["kind"]))
}

// revoked is the answer of POST /v1/grants:revoke.
type revoked struct {
	Ended []map[string]any `json:"ended,omitzero"`
	Count *int             `json:"ended_count,omitempty"`
	Links int              `json:"ended_claim_links,omitempty"`
}

func revokeGrants(ctx context.Context, c *client.Client, actor string) (out revoked, err error) {
	err = c.Call(ctx, "POST", "/v1/grants:revoke", map[string]string{"created_by": actor}, &out)
	return out, err
}

func (r revoked) print(d Deps, actor string) error {
	if r.Count == nil {
		return nil
	}
	fmt.Fprintf(d.Err, "Grants revoked: %d\n", *r.Count)
	if r.Links > 0 {
		fmt.Fprintf(d.Err, "Unused claim links among them: %d. Cancel the orders that a thief made ('streamgate passes orders PASS' "+
			"lists all), and then email new links to the other buyers: streamgate grant reissue %s\n", r.Links, kit.Printable(actor))
	}
	if len(r.Ended) == 0 {
		return nil
	}

	for _, g := range r.Ended {
		if g["kind"] == "stripe_account" {
			fmt.Fprintf(d.Err, "Nobody can buy by card until an owner connects a key, or runs: streamgate grant confirm stripe_account %s\n", kit.Cell(g["id"]))
		}
	}
	return kit.PrintTable(d.Out, r.Ended, grantColumns())
}

func grantRevokeCmd(d Deps, api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "revoke ACTOR", Short: "Revoke everything that a member or key created, including keys, webhooks and sales",
		Args: cobra.ExactArgs(1),
		Long: `Revoke everything that a member or key created, itself or through its keys. This also works after
its removal. Members and nodes that it invited stay, as do wallets that viewers linked. The key
that runs this command stays too, with what it created. After replacing the admin token, use "admin".

Its sales, royalties and links to other shops end for good, and its Stripe account takes no new
checkouts. To keep one of these, run 'streamgate grant confirm' first. Its unused claim links end
too: 'streamgate grant reissue' sends new ones.

The member or key itself keeps working until 'streamgate member remove' or 'streamgate key end'.`,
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
				defer warnOfUnknownMakers(cmd.Context(), d, c)
				return out.print(d, args[0])
			})
		}}
}

// remainingGrants returns what an actor made that works or is suspended, without the links of viewers and customers,
// which can be many. It returns nil if the caller has just lost access.
func remainingGrants(ctx context.Context, c *client.Client, actor string) ([]map[string]any, error) {
	all, err := client.All[map[string]any](ctx, c, client.Query{Path: "/v1/grants", Name: "grants", Params: url.Values{"created_by": {actor}}})
	if err != nil {
		if fault.KindOf(err) == fault.Unauthorized {
			return nil, nil
		}
		return nil, fmt.Errorf("listing what %s created: %w", actor, err)
	}
	out := []map[string]any{}
	for _, g := range all.Entries {
		if g["kind"] != "viewer_link" && g["kind"] != "claim_link" {
			out = append(out, g)
		}
	}
	return out, nil
}

func printRemaining(d Deps, actor string, remaining []map[string]any) error {
	if len(remaining) == 0 {
		return nil
	}
	fmt.Fprintf(d.Err, "These were created by %s, and work unless they are suspended:\n", kit.Printable(actor))
	if err := kit.PrintTable(d.Out, remaining, grantColumns()); err != nil {
		return err
	}
	if slices.ContainsFunc(remaining, func(g map[string]any) bool { return g["suspended"] == true }) {
		fmt.Fprintln(d.Err, "To keep a suspended one, run 'streamgate grant adopt KIND ID', which gives it a new secret.")
	}
	if slices.ContainsFunc(remaining, directsMoney) {
		fmt.Fprintln(d.Err, "Buyers' money still goes to these payees. To keep one, run 'streamgate grant confirm KIND ID'.")
	}
	return nil
}

// warnOfUnknownMakers mentions the lasting grants that have no recorded creator, because they may be those of somebody
// who leaves. An origin or a caller that cannot list them gets no warning.
func warnOfUnknownMakers(ctx context.Context, d Deps, c *client.Client) {
	for _, kinds := range []string{moneyKinds, adoptableKinds} {
		all, err := client.All[map[string]any](ctx, c, client.Query{Path: "/v1/grants", Name: "grants", Params: url.Values{"kind": {kinds}}})
		if err == nil && slices.ContainsFunc(all.Entries, func(g map[string]any) bool { return g["created_by"] == nil }) {
			fmt.Fprintf(d.Err, "Some grants have no recorded creator. Check where they lead: streamgate grant list --kind %s\n", kinds)
		}
	}
}

// announceSuspensions lists what the removal of a member will suspend, and asks at a terminal.
func announceSuspensions(ctx context.Context, c *client.Client, prompt *kit.Prompt, actor string) error {
	all, err := remainingGrants(ctx, c, actor)
	if err != nil {
		return err
	}

	var lines []string
	for _, g := range all {
		if slices.Contains(strings.Split(adoptableKinds, ","), fmt.Sprint(g["kind"])) {
			name, _ := g["name"].(string)
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("This will stop working: %s %s %s", g["kind"], g["id"], name)))
		}
	}
	return prompt.Warn(ctx, lines...)
}

// removeMakerCmd makes cmd remove a member or a key, and print what remains of its grants.
func removeMakerCmd(d Deps, api *kit.API, cmd *cobra.Command, kind string) *cobra.Command {
	var cascade bool
	cmd.Args = cobra.ExactArgs(1)
	cmd.Flags().BoolVar(&cascade, "cascade", false, "also revoke what the "+kind+" created, as 'grant revoke' does")
	var prompt *kit.Prompt
	if kind == "member" {
		prompt = api.Confirming(cmd)
	}

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return api.With(func(c *client.Client) (err error) {
			ctx, actor := cmd.Context(), kind+":"+args[0]
			var out struct {
				revoked
				Remaining []map[string]any `json:"remaining"`
			}
			if prompt != nil {
				if err := announceSuspensions(ctx, c, prompt, actor); err != nil {
					return err
				}
			}
			if err := c.Call(ctx, "DELETE", client.Path("/v1/"+kind+"s/%s", args[0]), nil, nil); err != nil {
				return err
			}
			if cascade {
				if out.revoked, err = revokeGrants(ctx, c, actor); err != nil {
					return fmt.Errorf("the %s was removed, but not all that it created was revoked (run 'streamgate grant revoke %s'): %w", kind, actor, err)
				}
			}
			if out.Remaining, err = remainingGrants(ctx, c, actor); err != nil {
				return fmt.Errorf("the %s was removed, but: %w", kind, err)
			}
			if api.JSON {
				return kit.PrintJSON(d.Out, out)
			}

			defer warnOfUnknownMakers(ctx, d, c)
			fmt.Fprintf(d.Err, "Removed %s.\n", kit.Printable(actor))
			if err := out.print(d, actor); err != nil {
				return err
			}
			return printRemaining(d, actor, out.Remaining)
		})
	}
	return cmd
}
