package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func tokenCmd(d Deps, api *kit.API) *cobra.Command {
	parent := &cobra.Command{Use: "token", Short: "List a contract's tokens, their holders and their history",
		Example: "  streamgate token list --contract 0x5FbD… --chain 31337"}
	parent.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")
	parent.AddCommand(tokenHistoryCmd(d, api), tokenListCmd(d, api))
	return parent
}

func tokenHistoryCmd(d Deps, api *kit.API) *cobra.Command {
	var q indexQuery
	var collection string
	cmd := &cobra.Command{Use: "history TOKEN_ID", Short: "List a token's transfers, newest first", Args: cobra.ExactArgs(1),
		Example: "  streamgate token history 7 --contract 0x5FbD… --chain 31337",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, err := addressArg("--contract", collection)
			if err != nil {
				return err
			}
			return q.run(cmd, d, api, api.JSON, client.Path("/v1/tokens/%s/history", args[0]), "history", q.params("contract", contract), transferColumns())
		}}
	contractFlag(cmd, &collection)
	q.register(cmd)
	return cmd
}

func tokenListCmd(d Deps, api *kit.API) *cobra.Command {
	var q indexQuery
	var collection, owner string
	cmd := &cobra.Command{Use: "list", Short: "List a contract's tokens and who holds them", Args: cobra.NoArgs,
		Example: "  streamgate token list --contract 0x5FbD… --chain 31337 --owner 0xf39F…",
		RunE: func(cmd *cobra.Command, _ []string) error {
			contract, err := addressArg("--contract", collection)
			if err != nil {
				return err
			}
			return q.run(cmd, d, api, api.JSON, "/v1/tokens", "tokens", q.params("contract", contract, "owner", owner), []string{"token_id", "owner"})
		}}
	contractFlag(cmd, &collection)
	q.register(cmd)
	cmd.Flags().StringVar(&owner, "owner", "", "only tokens of this `WALLET`")
	return cmd
}

func contractFlag(cmd *cobra.Command, into *string) {
	cmd.Flags().StringVar(into, "contract", "", "`ADDRESS` of the contract")
	_ = cmd.MarkFlagRequired("contract") // fails only if there is no such flag
}
