package cli

import (
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
)

func passesLinkCmd(d Deps, api *apiFlags) *cobra.Command {
	var name, email string
	var again bool
	var lasts time.Duration
	cmd := &cobra.Command{Use: "link CONTRACT ORDER_ID", Short: "Print the claim link of an order or a person",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes link 0xe7f1… ada@yard.example --name Ada",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := withLasts(map[string]any{"order_id": args[1], "name": name}, lasts)
			// Older origins reject these members.
			if email != "" {
				in["email"] = email
			}
			if again {
				in["again"] = true
			}
			return passCall(cmd.Context(), d, api, args[0], "/claim_links", in, func(out map[string]any) any {
				if out["state"] != "open" {
					fmt.Fprintln(d.Err, printable(fmt.Sprint("the order is not open: ", out["state"])))
				}
				switch out["state"] {
				case "cancelling", "cancelled", "kept":
					fmt.Fprintln(d.Err, "if it has been paid again, --again gives it a new pass")
				case "claimed":
					fmt.Fprintln(d.Err, "if its pass expires, 'streamgate passes renew --order' extends it")
				}
				return out["url"]
			})
		}}
	cmd.Flags().StringVar(&name, "name", "", "what the team calls the person")
	cmd.Flags().StringVar(&email, "email", "", "the buyer's `ADDRESS`, to keep with the order; nothing is sent")
	cmd.Flags().BoolVar(&again, "again", false, "give a cancelled order a new pass and a new link")
	lastsFlag(cmd, &lasts)
	return cmd
}

func passesReplaceCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "replace CONTRACT ORDER_ID", Short: "Print a new link for somebody who lost their passkey",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes replace 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1]}
			return passCall(cmd.Context(), d, api, args[0], "/claim_links:replace", in, func(out map[string]any) any {
				return out["url"]
			})
		}}
}

func passesCancelCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "cancel CONTRACT ORDER_ID", Short: "End an order's link, and take its pass back",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes cancel 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1]}
			return passCall(cmd.Context(), d, api, args[0], "/claim_links:cancel", in, func(out map[string]any) any {
				switch {
				case out["detail"] != nil:
					return fmt.Sprintf("%s: %s", out["state"], out["detail"])
				case out["wallet"] == nil:
					return "cancelled; nobody had claimed a pass for this order"
				}
				return out["state"]
			})
		}}
}

func passesOrdersCmd(d Deps, api *apiFlags) *cobra.Command {
	q := client.Query{Path: "/v1/passes/%s/claim_links", Name: "claim_links", Params: url.Values{}}
	cmd := &cobra.Command{Use: "orders CONTRACT", Short: "List what became of each claim link", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes orders 0xe7f1… --state kept"}
	cmd.Flags().Var(paramFlag{q.Params, "state"}, "state", "only orders in this `STATE`")
	return listCmdWith(d, api, cmd, q, "order_id", "name", "state", "token_id", "wallet", "detail", "email")
}
