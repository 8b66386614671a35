package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
)

// passesCmd has the verbs for passes that the operator pays for. Those of `contract` need a key.
func passesCmd(d Deps, api *apiFlags) *cobra.Command {
	parent := &cobra.Command{Use: "passes", Short: "Create passes that the operator pays for, and give them to people",
		Long: `Create a collection of passes and give them to people. You need neither a wallet nor coins:
the operator's key signs and pays, within its daily limit.`,
		Example: "  streamgate passes create 'Yard Crew 2026' --supply 200\n  streamgate passes give 0xe7f1… crew.txt"}
	parent.PersistentFlags().BoolVar(&api.json, "json", false, "print JSON")
	var symbol string
	var supply, chain uint64
	create := &cobra.Command{Use: "create NAME", Short: "Create a collection, and print its address", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes create 'Yard Crew 2026' --supply 200 --chain 8453",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withAPI(api, func(c *client.Client) error {
				var made map[string]any
				if err := c.Call(cmd.Context(), "POST", "/v1/passes", map[string]any{"name": args[0], "symbol": symbol, "supply": supply, "chain": chain}, &made); err != nil {
					return err
				}
				if api.json {
					return printJSON(d.Out, made)
				}
				_, err := fmt.Fprintln(d.Out, made["contract"])
				return err
			})
		}}
	create.Flags().StringVar(&symbol, "symbol", "", "short name (default: the first letters of NAME)")
	create.Flags().Uint64Var(&supply, "supply", 0, "maximum number of passes; 0 for no limit")
	create.Flags().Uint64Var(&chain, "chain", 0, "`ID` of the chain (default: the first on which the operator pays)")
	var column string
	give := &cobra.Command{Use: "give CONTRACT WALLETS", Short: "Give a pass to each wallet of a list", Args: cobra.ExactArgs(2),
		Long: `Give a pass to each wallet of a list. WALLETS is a text file with one address a line, or a CSV
table with one address in each row (- for standard input). Wallets that were given one already
are left out. "passes wallets" shows the progress.`,
		Example: "  streamgate passes give 0xe7f1… crew.txt\n  streamgate passes give 0xe7f1… members.csv --column Wallet",
		RunE: func(cmd *cobra.Command, args []string) error {
			wallets, err := readWallets(args[1], column)
			if err != nil {
				return err
			}
			return withAPI(api, func(c *client.Client) error {
				all := struct {
					Giving int `json:"giving"`
					HadOne int `json:"had_one"`
				}{}
				for len(wallets) > 0 {
					n, page := min(maxWalletsPerCall, len(wallets)), all
					if err := c.Call(cmd.Context(), "POST", client.Path("/v1/passes/%s", args[0])+":give", map[string]any{"wallets": wallets[:n]}, &page); err != nil {
						return err
					}
					all.Giving, all.HadOne, wallets = all.Giving+page.Giving, all.HadOne+page.HadOne, wallets[n:]
				}
				if api.json {
					return printJSON(d.Out, all)
				}
				_, err := fmt.Fprintf(d.Out, "%d passes are on their way; %d wallets had one\n", all.Giving, all.HadOne)
				return err
			})
		}}
	give.Flags().StringVar(&column, "column", "", "`NAME` of the table's column with the wallets")
	list := listCmd(d, api, &cobra.Command{Use: "list", Short: "List the collections that were made here, newest first", Args: cobra.NoArgs, Example: "  streamgate passes list"},
		"/v1/passes", "passes", "contract", "name", "state", "detail")
	wallets := listCmd(d, api, &cobra.Command{Use: "wallets CONTRACT", Short: "List the status of each pass", Args: cobra.ExactArgs(1), Example: "  streamgate passes wallets 0xe7f1…"},
		"/v1/passes/%s/wallets", "wallets", "token_id", "wallet", "state", "detail")
	parent.AddCommand(create, give, list, wallets)
	return parent
}
