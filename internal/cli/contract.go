package cli

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func contractCmd(d Deps, api *kit.API) *cobra.Command {
	f := &txFlags{}
	parent := &cobra.Command{Use: "contract", Short: "Deploy and verify contracts, mint, sell and transfer passes, grant roles, list holders",
		Long: `Deploy contracts and manage passes on a chain. The operator's key signs: a key file, a
keystore, or a signing service. --max-fee and --max-tip cap the fees; a transaction that
stays pending is sent again with higher fees, up to the caps. --dry-run prints what a
command would do and cost. Progress goes to stderr.

The commands list, holders, history and transfers read an origin's index instead; they
need --server and an API token.`,
		Example: `  streamgate contract deploy access-pass --name 'My pass' --key-file key.hex --dry-run
  streamgate contract mint 0x5FbD… 0xf39F… 1 --keystore UTC--… --password-file pw --max-fee 2 --wait finalized
  streamgate contract grant-role 0x5FbD… minter 0x7099… --signer http://127.0.0.1:8550 --account 0xf39F…`}
	f.register(parent)
	f.desk.Tell = func(text string) { fmt.Fprintln(d.Err, text) }
	for _, c := range []*cobra.Command{contractDeployCmd(d, f), contractVerifyCmd(d, f), contractMintCmd(d, f), contractTransferCmd(d, f),
		contractRoleCmd(d, f, true), contractRoleCmd(d, f, false), contractKeyCmd(d, f, api, true), contractKeyCmd(d, f, api, false),
		contractOwnerCmd(d, f), contractProfileCmd(d, f),
		contractSellCmd(d, f), contractSaleCmd(d, f), contractEndSaleCmd(d, f), contractCollectCmd(d, f)} {
		parent.AddCommand(ifBuilt(d.Contracts != nil, c))
	}
	for _, c := range contractIndexCmds(d, api, &f.json) {
		ignoreFlags(c, append(signingFlags, "rpc")...)
		parent.AddCommand(c)
	}
	return parent
}

func contractVerifyCmd(d Deps, f *txFlags) *cobra.Command {
	cmd := &cobra.Command{Use: "verify CONTRACT [ACCOUNT]", Short: "Check that a contract is one of this release, and list an account's roles", Args: cobra.RangeArgs(1, 2),
		Example: "  streamgate contract verify 0x5FbD… 0xf39F… --rpc https://base.example --rpc https://op.example",
		RunE: func(cmd *cobra.Command, args []string) error {
			var contract, account model.Address
			if err := kit.ParseAddress("CONTRACT", args[0], &contract); err != nil {
				return err
			}
			if len(args) > 1 {
				if err := kit.ParseAddress("ACCOUNT", args[1], &account); err != nil {
					return err
				}
			}
			for _, rpc := range f.rpcs {
				v, err := d.Contracts.Verify(cmd.Context(), f.on(rpc), contract, account)
				if err != nil {
					return chainError(err)
				}
				text := fmt.Sprintf("chain %d: %s is an %s of this release", v.Chain, v.Contract, v.Kind)
				if len(args) > 1 {
					text += fmt.Sprintf("; roles of %s: %s", evm.Checksum(account), cmp.Or(strings.Join(v.Roles, ", "), "none"))
				}
				if err := f.print(d, v, text); err != nil {
					return err
				}
			}
			return nil
		}}
	ignoreFlags(cmd, signingFlags...)
	return cmd
}

func contractRoleCmd(d Deps, f *txFlags, grant bool) *cobra.Command {
	verb, short, result := "grant-role", "Grant an account a role on a contract", "has"
	if !grant {
		verb, short, result = "revoke-role", "Revoke an account's role on a contract", "no longer has"
	}
	return &cobra.Command{Use: verb + " CONTRACT admin|minter|renewer|revoker ACCOUNT", Short: short, Args: cobra.ExactArgs(3),
		Example: "  streamgate contract " + verb + " 0x5FbD… minter 0x7099… --key-file key.hex",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, account, err := f.parseTarget(args[0], args[2])
			if err != nil {
				return err
			}
			sent, err := d.Contracts.SetRole(cmd.Context(), f.onlyChain(), contract, args[1], account, grant)
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, fmt.Sprintf("%s %s the role %s of %s", evm.Checksum(account), result, args[1], evm.Checksum(contract)))
		}}
}
