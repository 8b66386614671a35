package cli

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

func contractLookupCmd(d Deps, api *kit.API, asJSON *bool) *cobra.Command {
	var chain string
	cmd := &cobra.Command{Use: "lookup TEXT", Short: "Find a contract by its address, its page at a marketplace, or its name", Args: cobra.MinimumNArgs(1),
		Long: `Find the contract that an address, a link to a marketplace or block explorer, or a name
means, on all chains of the cluster. Names are those of contracts that gates use.`,
		Example: "  streamgate contract lookup 0x5FbD…\n  streamgate contract lookup https://opensea.io/assets/base/0x5FbD…/7\n  streamgate contract lookup yard crew --json",
		RunE: func(cmd *cobra.Command, args []string) error {
			q := url.Values{"q": {strings.Join(args, " ")}}
			if chain != "" {
				q.Set("chain", chain)
			}
			if *asJSON {
				return api.CallAndPrint(cmd.Context(), "GET", "/v1/contracts:lookup?"+q.Encode())
			}

			return api.With(func(c *client.Client) error {
				var got struct {
					Found []struct {
						Chain     uint64 `json:"chain"`
						ChainName string `json:"chain_name"`
						Address   string `json:"address"`
						Kind      string `json:"kind"`
						Name      string `json:"name"`
						Supply    string `json:"supply"`
						Holders   *int   `json:"holders"`
						Token     string `json:"token_id"`
					} `json:"found"`
					Problem struct {
						Detail string `json:"detail"`
					} `json:"problem"`
				}
				if err := c.Call(cmd.Context(), "GET", "/v1/contracts:lookup?"+q.Encode(), nil, &got); err != nil {
					return err
				}
				tw := kit.NewTable(d.Out)
				for _, f := range got.Found {
					holders := ""
					if f.Holders != nil {
						holders = kit.Counted(*f.Holders, "holder")
					}
					if f.Token != "" {
						fmt.Fprintf(d.Err, "The link is about no. %s of this collection.\n", kit.Printable(f.Token))
					}
					fmt.Fprintf(tw, "%s\t%s\t%s\t%s (%d)\t%s\n", kit.Printable(f.Name), f.Kind, f.Address, f.ChainName, f.Chain, holders)
				}
				if err := tw.Flush(); err != nil {
					return err
				}
				if len(got.Found) == 0 {
					return fmt.Errorf("nothing found: %s", got.Problem.Detail)
				}
				if got.Problem.Detail != "" {
					fmt.Fprintln(d.Err, got.Problem.Detail)
				}
				return nil
			})
		}}
	cmd.Flags().StringVar(&chain, "chain", "", "only look on the chain with this `ID`")
	return cmd
}
