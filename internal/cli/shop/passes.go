// Package shop has the commands for selling: passes, cards, customer, and the offers of videos and series. They call
// the routes of origin/api/shop. Their tests run whole command lines, and so are in internal/cli.
package shop

import (
	"encoding/json"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
)

// PassesCmd has the verbs for passes that the operator pays for. Those of `contract` need a key.
func PassesCmd(api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "passes", Short: "Create passes that the operator pays for, and give or sell them",
		Long: `Create a collection of passes, and give or sell them. You need neither a wallet nor coins:
the operator's key signs and pays, within its daily limit.`,
		Example: "  streamgate passes create 'Yard Crew 2026' --supply 200\n  streamgate passes give 0xe7f1… crew.txt"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")

	var symbol, recovery, emailLogin string
	var lasts time.Duration
	var supply, chain uint64
	var profile *ProfileFlags
	create := &cobra.Command{Use: "create NAME", Short: "Create a collection, and print its address", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes create 'Yard Crew 2026' --supply 200 --chain 8453",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"name": args[0], "symbol": symbol, "supply": supply, "chain": chain}
			if recovery != "" {
				in["recovery"] = recovery
			}
			if emailLogin != "" {
				in["email_login"] = emailLogin
			}
			if profile.AnyGiven() {
				if err := profile.addTo(in, model.PassProfile{}); err != nil {
					return err
				}
			}

			var made map[string]any
			if err := api.Call(cmd.Context(), "POST", "/v1/passes", withLasts(in, lasts), &made); err != nil {
				return err
			}
			return api.Print(made, made["contract"])
		}}
	create.Flags().StringVar(&symbol, "symbol", "", "short name (default: the first letters of NAME)")
	create.Flags().StringVar(&recovery, "recovery", "", "`mail` lets buyers move their pass to a new passkey by email (default: off)")
	create.Flags().StringVar(&emailLogin, "email-login", "", "`on` lets buyers keep the pass in an email account (default: off)")
	create.Flags().Uint64Var(&supply, "supply", 0, "maximum number of passes; 0 for the limit of 100,000")
	create.Flags().Uint64Var(&chain, "chain", 0, "`ID` of the chain (default: the first on which the operator pays)")
	create.Flags().DurationVar(&lasts, "lasts", 0, "how long a pass is valid (default: for ever)")
	profile = NewProfileFlags(create, false)

	wallets := kit.ListCmd(api, &cobra.Command{Use: "wallets CONTRACT", Short: "List the status of each pass", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes wallets 0xe7f1…"}, "/v1/passes/%s/wallets", "wallets", "token_id", "wallet", "state", "detail")
	parent.AddCommand(create, passesRetryCmd(api), passesAdoptCmd(api), passesGiveCmd(api), passesListCmd(api), wallets,
		passesHoldersCmd(api), passesRenewCmd(api), passesTakeBackCmd(api), passesReplaceCmd(api),
		passesLinkCmd(api), passesLinksCmd(api), passesCancelCmd(api), passesOrdersCmd(api),
		passesSellCmd(api), passesSalesCmd(api), passesEndSaleCmd(api), passesOfferCmd(api),
		passesPaymentsCmd(api), passesMailCmd(api), passesRecoveryCmd(api), passesEmailLoginCmd(api),
		passesProfileCmd(api), passesStrandedCmd(api))
	return parent
}

func passesListCmd(api *kit.API) *cobra.Command {
	printWarnings := func(fields map[string]json.RawMessage, _ url.Values) error {
		var page []struct{ Name, Warning string }
		_ = json.Unmarshal(fields["passes"], &page) // the list reports a malformed page
		for _, c := range page {
			if c.Warning != "" {
				fmt.Fprintln(api.Err, "warning:", kit.Printable(c.Name+": "+c.Warning))
			}
		}
		return nil
	}

	cmd := &cobra.Command{Use: "list", Short: "List the collections that were made here, newest first", Args: cobra.NoArgs,
		Example: "  streamgate passes list"}
	return kit.ListCmdWith(api, cmd, client.Query{Path: "/v1/passes", Name: "passes", Page: printWarnings}, "contract", "name", "state", "detail")
}

func passesRetryCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "retry CONTRACT", Short: "Deploy a failed collection again", Args: cobra.ExactArgs(1),
		Long: `Deploy a failed collection again, at the same address. A collection in any other state
stays as it is. The command does not wait: streamgate passes list shows the result.`,
		Example: "  streamgate passes retry 0xe7f1…"}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		path := client.Path("/v1/passes/%s:retry", args[0])
		return kit.Show(cmd.Context(), api, "POST", path, nil, func(c struct{ State, Detail string }) error {
			switch {
			case c.State == "done":
				return api.Print(c, "the collection is already deployed")
			case c.Detail != "":
				return api.Print(c, "the deployment is delayed: "+c.Detail)
			}
			return api.Print(c, "the collection is being deployed")
		})
	}
	return cmd
}
