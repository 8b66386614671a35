package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func contractMintCmd(d Deps, f *txFlags) *cobra.Command {
	var until string
	cmd := &cobra.Command{Use: "mint CONTRACT TO TOKEN_ID", Short: "Mint a pass for a wallet", Args: cobra.ExactArgs(3),
		Example: "  streamgate contract mint 0x5FbD… 0xf39F… 1 --key-file key.hex\n  streamgate contract mint 0x5FbD… 0xf39F… 2 --until 2027-01-01T00:00:00Z --key-file key.hex",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, to, err := f.parseTarget(args[0], args[1])
			if err != nil {
				return err
			}
			var end time.Time
			if until != "" {
				if end, err = time.Parse(time.RFC3339, until); err != nil {
					return kit.Usagef("--until %q: want a time such as 2027-01-01T00:00:00Z", until)
				}
				if !end.After(time.Now()) {
					return kit.Usagef("--until %s is in the past: nobody could watch with that pass", until)
				}
			}
			sent, err := d.Contracts.Mint(cmd.Context(), f.onlyChain(), contract, to, args[2], end)
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, fmt.Sprintf("minted %s for %s", args[2], evm.Checksum(to)))
		}}
	cmd.Flags().StringVar(&until, "until", "", "`TIME` at which the pass expires, by the chain's clock (default: never)")
	return cmd
}

func contractTransferCmd(d Deps, f *txFlags) *cobra.Command {
	return &cobra.Command{Use: "transfer CONTRACT TO TOKEN_ID", Short: "Transfer a pass from the signer's wallet to another", Args: cobra.ExactArgs(3),
		Example: "  streamgate contract transfer 0x5FbD… 0x7099… 1 --key-file alice.hex",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, to, err := f.parseTarget(args[0], args[1])
			if err != nil {
				return err
			}
			sent, err := d.Contracts.Transfer(cmd.Context(), f.onlyChain(), contract, to, args[2])
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, fmt.Sprintf("transferred %s to %s", args[2], evm.Checksum(to)))
		}}
}

func contractOwnerCmd(d Deps, f *txFlags) *cobra.Command {
	cmd := &cobra.Command{Use: "owner CONTRACT TOKEN_ID", Short: "Print the wallet that holds a pass", Args: cobra.ExactArgs(2),
		Example: "  streamgate contract owner 0x5FbD… 1",
		RunE: func(cmd *cobra.Command, args []string) error {
			var contract model.Address
			if err := kit.ParseAddress("CONTRACT", args[0], &contract); err != nil {
				return err
			}
			owner, err := d.Contracts.OwnerOf(cmd.Context(), f.onlyChain().RPC, contract, args[1])
			if err != nil {
				return chainError(err)
			}
			return f.print(d, map[string]string{"owner": evm.Checksum(owner)}, evm.Checksum(owner))
		}}
	ignoreFlags(cmd, signingFlags...)
	return cmd
}
