package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func contractProfileCmd(d Deps, f *txFlags) *cobra.Command {
	cmd := &cobra.Command{Use: "set-profile CONTRACT", Short: "Change what wallets and marketplaces read about a collection",
		Args: cobra.ExactArgs(1), Example: "  streamgate contract set-profile 0x5FbD… --image https://yard.example/pass.png --key-file key.hex"}
	flags := shop.NewProfileFlags(cmd, true)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		contract, _, err := f.parseTarget(args[0], "")
		if err != nil {
			return err
		}
		was, err := d.Contracts.Profile(cmd.Context(), f.onlyChain().RPC, contract)
		if err != nil {
			return chainError(err)
		}
		next, err := flags.ApplyTo(was)
		if err != nil {
			return err
		}
		sent, err := d.Contracts.SetProfile(cmd.Context(), f.onlyChain(), contract, next)
		if err != nil {
			return txError(err)
		}
		return f.printSent(d, sent, fmt.Sprint("changed the profile of ", evm.Checksum(contract)))
	}
	return cmd
}
