package shop

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
)

func passesAdoptCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "adopt CONTRACT|TRANSACTION", Short: "Manage a collection again that a restore has lost", Args: cobra.ExactArgs(1),
		Long: `Manage a collection again that is newer than the restored backup, and print its address.
The origin finds most of them by itself, so look at streamgate passes list first.

Name the contract, or the transaction that created it, which a block explorer shows. The
transaction works with any provider. The paying key must have sent it, or this origin must
have prepared it. Only owners can adopt.

A collection of release 0.5 or older has no record of its duration and supply: give them once.`,
		Example: "  streamgate passes adopt 0xe7f1…\n  streamgate passes adopt 0xe7f1… --lasts 720h --supply 200"}
	var lasts time.Duration
	var supply uint64
	cmd.Flags().DurationVar(&lasts, "lasts", 0, "how long a pass is valid; 0 for ever")
	cmd.Flags().Uint64Var(&supply, "supply", 0, "maximum number of passes; 0 for the limit of 100,000")

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		in := map[string]any{"contract": args[0]}
		if new(model.Hash).UnmarshalText([]byte(args[0])) == nil {
			in = map[string]any{"transaction": args[0]}
		}
		if cmd.Flags().Changed("lasts") {
			in["lasts_seconds"] = 0
		}
		if cmd.Flags().Changed("supply") {
			in["supply"] = supply
		}

		var adopted map[string]any
		if err := api.Call(cmd.Context(), "POST", "/v1/passes:adopt", withLasts(in, lasts), &adopted); err != nil {
			return err
		}
		if warning, has := adopted["warning"].(string); has {
			fmt.Fprintln(api.Err, "warning:", kit.Printable(warning))
		}
		return api.Print(adopted, adopted["contract"])
	}
	return cmd
}
