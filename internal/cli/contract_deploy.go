package cli

import (
	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
)

// defaultSalt makes the address of a contract the same on every chain.
const defaultSalt = "streamgate"

func contractDeployCmd(d Deps, f *txFlags) *cobra.Command {
	var what Deploy
	var admin string
	var plain bool
	var profile *shop.ProfileFlags
	cmd := &cobra.Command{Use: "deploy access-pass|video-registry", Short: "Deploy a contract, at the same address on every chain", Args: cobra.ExactArgs(1),
		Example: `  streamgate contract deploy access-pass --name 'My pass' --symbol PASS --key-file key.hex --dry-run
  streamgate contract deploy access-pass --name 'My pass' --key-file key.hex --rpc https://base.example --rpc https://op.example --max-fee 2 --wait finalized`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if what.Kind = args[0]; what.Kind != "access-pass" && what.Kind != "video-registry" {
				return kit.Usagef("unknown contract %q: want access-pass or video-registry", args[0])
			}
			if plain {
				what.Salt = ""
			}
			if err := f.checkSigner(); err != nil {
				return err
			}
			if err := kit.ParseAddress("--admin", admin, &what.Admin); err != nil {
				return err
			}
			if profile.AnyGiven() && (what.WithoutProfile || what.Kind != "access-pass") {
				return kit.Usagef("only an access-pass with a profile has a description, URLs, an owner and a royalty")
			}
			var err error
			if what.Profile, err = profile.ApplyTo(what.Profile); err != nil {
				return err
			}
			for _, rpc := range f.rpcs {
				sent, err := d.Contracts.Deploy(cmd.Context(), f.on(rpc), what)
				if err != nil {
					return txError(err)
				}
				if err := f.printSent(d, sent, sent.Contract); err != nil {
					return err
				}
			}
			return nil
		}}
	cmd.Flags().StringVar(&what.Name, "name", "StreamGate Pass", "name of the collection")
	cmd.Flags().StringVar(&what.Symbol, "symbol", "PASS", "symbol of the collection")
	cmd.Flags().StringVar(&admin, "admin", "", "`ADDRESS` that gets all roles (default: the signer's)")
	cmd.Flags().StringVar(&what.Salt, "salt", defaultSalt, "text or 32 bytes in hex; another salt gives another address")
	cmd.Flags().BoolVar(&plain, "plain", false, "deploy without the deployment proxy, to an address that is specific to this chain")
	cmd.Flags().BoolVar(&what.WithoutProfile, "without-profile", false, "deploy the collection of releases up to 0.4, at the address that they gave it")
	profile = shop.NewProfileFlags(cmd, true)
	return cmd
}
