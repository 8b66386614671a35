package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model"
)

// txFlags are the flags of all `contract` commands.
type txFlags struct {
	desk    TxOptions
	rpcs    []string
	account string
	json    bool
}

func (f *txFlags) register(cmd *cobra.Command) {
	p := cmd.PersistentFlags()
	p.StringArrayVar(&f.rpcs, "rpc", []string{"http://127.0.0.1:8545"}, "RPC `URL` of the chain; repeat it to deploy or verify on several chains")
	p.StringVar(&f.desk.KeyFile, "key-file", "", "`FILE` with the signer's private key in hex")
	p.StringVar(&f.desk.Keystore, "keystore", "", "encrypted key `FILE` of geth or a wallet, instead of --key-file")
	p.StringVar(&f.desk.PasswordFile, "password-file", "", "`FILE` with the keystore's password")
	p.StringVar(&f.desk.Signer, "signer", "", "`URL` of a signing service (eth_signTransaction), instead of --key-file")
	p.StringVar(&f.account, "account", "", "`ADDRESS` that the signing service signs for")
	p.StringVar(&f.desk.MaxFee, "max-fee", "", "highest fee per gas in `GWEI`, including the tip")
	p.StringVar(&f.desk.MaxTip, "max-tip", "", "highest tip per gas in `GWEI`")
	p.DurationVar(&f.desk.BumpAfter, "bump-after", time.Minute, "how long a transaction may be pending before it is sent again with higher fees")
	p.StringVar(&f.desk.Wait, "wait", "block", "wait until the transaction is in a block, safe, finalized, or this many blocks deep")
	p.BoolVar(&f.desk.DryRun, "dry-run", false, "send nothing, print what the command would do and cost")
	p.BoolVar(&f.json, "json", false, "print JSON")
}

// signingFlags are the flags that commands without a transaction ignore.
var signingFlags = []string{"key-file", "keystore", "password-file", "signer", "account", "max-fee", "max-tip", "bump-after", "wait", "dry-run"}

// ignoreFlags hides flags of the `contract` command in the help of cmd.
func ignoreFlags(cmd *cobra.Command, names ...string) {
	cmd.SetHelpFunc(func(c *cobra.Command, args []string) {
		for _, name := range names {
			_ = c.Parent().PersistentFlags().MarkHidden(name) // fails only if there is no such flag
		}
		c.Parent().HelpFunc()(c, args)
	})
}

// on returns the settings for one chain.
func (f *txFlags) on(rpc string) TxOptions {
	d := f.desk
	d.RPC = rpc
	return d
}

// onlyChain returns the settings for a command that acts on one chain.
func (f *txFlags) onlyChain() TxOptions { return f.on(f.rpcs[len(f.rpcs)-1]) }

// checkSigner checks that there is exactly one way to sign.
func (f *txFlags) checkSigner() error {
	ways := 0
	for _, s := range []string{f.desk.KeyFile, f.desk.Keystore, f.desk.Signer} {
		if s != "" {
			ways++
		}
	}
	switch {
	case ways == 0:
		return kit.Usagef("missing --key-file with the private key that signs (or --keystore and --password-file, or --signer and --account)")
	case ways > 1:
		return kit.Usagef("want only one of --key-file, --keystore and --signer")
	case f.desk.Keystore != "" && f.desk.PasswordFile == "":
		return kit.Usagef("missing --password-file with the keystore's password")
	case f.desk.Signer != "" && f.account == "":
		return kit.Usagef("missing --account, the address that --signer signs for")
	}
	return kit.ParseAddress("--account", f.account, &f.desk.Account)
}

// parseTarget reads the contract and the account of a command that signs.
func (f *txFlags) parseTarget(contract, account string) (c, a model.Address, err error) {
	if len(f.rpcs) > 1 {
		return c, a, kit.Usagef("--rpc: this command acts on one chain at a time")
	}
	if err = f.checkSigner(); err == nil {
		err = kit.ParseAddress("CONTRACT", contract, &c)
	}
	if err == nil {
		err = kit.ParseAddress("account", account, &a)
	}
	return c, a, err
}

// printSent prints the result of a transaction; done says what it did.
func (f *txFlags) printSent(d Deps, s TxResult, done string) error {
	switch {
	case s.Plan != nil:
		what := "call " + s.Contract
		if done == s.Contract {
			what = "deploy " + s.Contract
		}
		done = fmt.Sprintf("chain %d: would %s from %s with nonce %d: %d gas at up to %s, at most %s of the chain's coin",
			s.Chain, what, s.Plan.From, s.Plan.Nonce, s.Plan.Gas, s.Plan.Gwei, s.Plan.Coins)
	case s.There:
		done += fmt.Sprintf(" (already on chain %d)", s.Chain)
	case s.Block != nil:
		done += fmt.Sprintf(" (chain %d, block %d, transaction %s)", s.Chain, s.Block.Number, s.Transaction)
	}
	return f.print(d, s, done)
}

func (f *txFlags) print(d Deps, v any, text string) error {
	if f.json {
		return kit.PrintJSON(d.Out, v)
	}
	_, err := fmt.Fprintln(d.Out, text)
	return err
}
