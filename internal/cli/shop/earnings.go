package shop

import (
	"fmt"
	"net/url"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

type earnings struct {
	Months []map[string]any
	Test   bool
	Unread int
}

// EarningsCmd returns `streamgate earnings`.
func EarningsCmd(api *kit.API) *cobra.Command {
	params := url.Values{}
	var asCSV bool
	var out string
	cmd := &cobra.Command{Use: "earnings", Short: "Show payments and refunds by month and currency, or export them as CSV", Args: cobra.NoArgs,
		Long: `Show what sales by card have brought in, including any tax and before Stripe's fees.
A refund or a dispute counts in the month in which it was made. Months begin at 00:00 UTC.`,
		Example: "  streamgate earnings\n  streamgate earnings --from 2026-01 --to 2026-12 --by payment -o payments.csv"}
	cmd.Flags().Var(kit.Param(params, "from"), "from", "the first `MONTH`, such as 2026-01 (default: that of the first payment)")
	cmd.Flags().Var(kit.Param(params, "to"), "to", "the last `MONTH` (default: this one)")
	cmd.Flags().Var(kit.Param(params, "by"), "by", "print CSV with a line for each `UNIT`: month or payment")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print CSV, by month")
	cmd.Flags().StringVarP(&out, "out", "o", "", "write CSV to this `FILE`")
	cmd.Flags().BoolVar(&api.JSON, "json", false, "print JSON")

	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		switch isCSV := asCSV || params.Has("by"); {
		case out == "" && !isCSV:
			return kit.Show(cmd.Context(), api, "GET", "/v1/earnings?"+params.Encode(), nil, func(e earnings) error { return e.print(api) })
		case out == "" && api.JSON:
			return kit.Usagef("give either --json or CSV")
		}

		period := url.Values{"from": {params.Get("from")}, "to": {params.Get("to")}}
		var e earnings
		if err := api.Call(cmd.Context(), "GET", "/v1/earnings?"+period.Encode(), nil, &e); err != nil {
			return err
		}
		e.warn(api)
		return kit.ExportCSV(cmd.Context(), api, "/v1/earnings:export?"+params.Encode(), out)
	}
	return cmd
}

func (e earnings) print(api *kit.API) error {
	e.warn(api)
	if len(e.Months) == 0 {
		fmt.Fprintln(api.Err, "No card was charged in this period.")
		return nil
	}
	return kit.PrintTable(api.Out, e.Months, []string{"month", "payments", "paid", "refunded", "disputed", "earned"})
}

func (e earnings) warn(api *kit.API) {
	if e.Test {
		fmt.Fprintln(api.Err, "These figures include payments with test cards.")
	}
	if e.Unread > 0 {
		fmt.Fprintf(api.Err, "Renewals may be missing: Stripe has not been read for %s of an earlier release.\n", kit.Counted(e.Unread, "order"))
	}
}
