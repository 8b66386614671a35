package shop

import (
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
)

// GivenPasses is what `passes give` prints.
type GivenPasses struct {
	Giving     int             `json:"giving"`
	HadOne     int             `json:"had_one"`
	Duplicates int             `json:"duplicates"`
	LeftOut    int             `json:"left_out"`
	Notes      []textfile.Note `json:"notes"`
}

// String is the line for people.
func (g GivenPasses) String() string {
	verb := "passes are on their way"
	if g.Giving == 1 {
		verb = "pass is on its way"
	}
	return fmt.Sprintf("%d %s; %s had one", g.Giving, verb, kit.Counted(g.HadOne, "wallet"))
}

func passesGiveCmd(api *kit.API) *cobra.Command {
	var file kit.WalletFlags
	var dryRun bool
	var lasts time.Duration
	cmd := &cobra.Command{Use: "give CONTRACT WALLETS", Short: "Give a pass to each wallet of a list", Args: cobra.ExactArgs(2),
		Long: `Give a pass to each wallet of a list. Wallets that were given one already get no second one.
Names beside the addresses are kept. "passes holders" shows the progress.

` + kit.WalletsHelp,
		Example: "  streamgate passes give 0xe7f1… crew.txt\n  streamgate passes give 0xe7f1… members.csv --column Wallet --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			list, err := file.Read(args[1], api.Err)
			switch {
			case err != nil:
				return err
			case dryRun && api.JSON:
				return kit.PrintJSON(api.Out, list)
			case dryRun:
				return printWallets(api.Out, list)
			}
			return api.With(func(c *client.Client) error {
				all := GivenPasses{Duplicates: list.Duplicates, LeftOut: list.LeftOut, Notes: list.Notes}
				for some := range slices.Chunk(list.Wallets, kit.MaxWalletsPerCall) {
					var page GivenPasses
					if err := c.Call(cmd.Context(), "POST", client.Path("/v1/passes/%s", args[0])+":give", giftsFor(some, lasts), &page); err != nil {
						if done := all.Giving + all.HadOne; done > 0 {
							fmt.Fprintf(api.Err, "stopped at line %d: %v\n", list.Wallets[done].Line, all)
						}
						return err
					}
					all.Giving, all.HadOne = all.Giving+page.Giving, all.HadOne+page.HadOne
				}
				return api.Print(all, all)
			})
		}}
	file.Register(cmd)
	lastsFlag(cmd, &lasts)
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "print the wallets of the list, and give nothing")
	return cmd
}

func giftsFor(wallets []walletlist.Wallet, lasts time.Duration) map[string]any {
	in, names := map[string]any{"wallets": kit.AddressesOf(walletlist.List{Wallets: wallets})}, map[string]string{}
	for _, w := range wallets {
		if w.Name != "" {
			names[w.Address], in["names"] = w.Name, names
		}
	}
	return withLasts(in, lasts)
}

func printWallets(w io.Writer, list walletlist.List) error {
	for _, one := range list.Wallets {
		if _, err := fmt.Fprintln(w, one.Address); err != nil {
			return err
		}
	}
	return nil
}
