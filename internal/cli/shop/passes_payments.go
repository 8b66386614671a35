package shop

import (
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model/paystatus"
)

func passesPaymentsCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "payments", Short: "Show the paying account, today's budget and what is waiting",
		Long: `Show the balance of the account that pays for passes, today's budget and the waiting steps on
each chain. Each warning comes with its remedy. Warnings do not change the exit code.`,
		Args: cobra.NoArgs, Example: "  streamgate passes payments"}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return kit.Show(cmd.Context(), api, "GET", "/v1/payments", nil, func(report paystatus.Report) error {
			if len(report.Chains) == 0 {
				fmt.Fprintln(api.Out, "passes are not sponsored here: the operator has not set origin.claims")
			}
			for i, s := range report.Chains {
				if i > 0 {
					fmt.Fprintln(api.Out)
				}
				printPayments(api.Out, s, time.Now())
			}
			return nil
		})
	}
	return cmd
}

func printPayments(w io.Writer, s paystatus.Status, now time.Time) {
	line := func(name, text string) { fmt.Fprintf(w, "%-9s %s\n", name, kit.Printable(text)) }
	line("chain", fmt.Sprint(uint64(s.Chain)))
	line("account", s.Account)
	line("balance", s.DescribeBalance())
	line("today", s.DescribeBudget())
	line("links", fmt.Sprintf("%d unused", s.OpenLinks))
	line("waiting", s.DescribeWaits(now))
	for _, warning := range s.Warnings {
		label := "warning"
		if warning.Urgent {
			label = "URGENT"
		}
		line(label, warning.Says)
		line("", "→ "+warning.Fix)
	}
}
