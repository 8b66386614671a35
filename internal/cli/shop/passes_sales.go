package shop

import (
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// saleLists is the answer of GET /v1/passes/{contract}/sales, which has no pages.
type saleLists struct {
	Sales      []map[string]any `json:"sales"`
	TokenSales []map[string]any `json:"token_sales,omitempty"`
}

func passesSalesCmd(api *kit.API) *cobra.Command {
	var limit int
	cmd := &cobra.Command{Use: "sales CONTRACT", Short: "List the sales of a pass, and their money",
		Args: cobra.ExactArgs(1), Example: "  streamgate passes sales 0xe7f1…",
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := kit.CheckLimit(cmd, limit); err != nil {
				return err
			}

			var all saleLists
			if err := api.Call(cmd.Context(), "GET", client.Path("/v1/passes/%s/sales", args[0]), nil, &all); err != nil {
				return err
			}
			if limit > 0 {
				all.Sales = all.Sales[:min(limit, len(all.Sales))]
				all.TokenSales = all.TokenSales[:min(limit, len(all.TokenSales))]
			}

			if api.JSON {
				return kit.PrintJSON(api.Out, all)
			}
			return all.print(api.Out)
		}}
	kit.LimitFlag(cmd, &limit)
	return cmd
}

// print writes a table for each kind of sale that there is, so that no column mixes wei with a token.
func (all saleLists) print(w io.Writer) error {
	if len(all.Sales) > 0 || len(all.TokenSales) == 0 {
		err := kit.PrintTable(w, all.Sales, []string{"contract", "state", "sold", "number", "price_wei", "balance_wei", "detail"})
		if err != nil || len(all.TokenSales) == 0 {
			return err
		}
		fmt.Fprintln(w)
	}
	for _, sale := range all.TokenSales {
		price, _ := sale["price"].(map[string]any)
		decimals, _ := strconv.Atoi(kit.Cell(price["decimals"]))
		c := model.Currency{Symbol: kit.Cell(price["symbol"]), Decimals: decimals}
		sale["price"] = evm.TokenAmount(kit.Cell(price["amount"]), c)
		if balance, isKnown := sale["balance"].(string); isKnown {
			sale["balance"] = evm.TokenAmount(balance, c)
		}
	}
	return kit.PrintTable(w, all.TokenSales, []string{"contract", "state", "sold", "number", "price", "balance", "detail"})
}
