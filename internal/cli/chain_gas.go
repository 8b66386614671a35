package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

func printGas(w io.Writer, rows []chainRow) {
	tw := kit.NewTable(w)
	fmt.Fprintln(tw, "CHAIN\tGWEI\tBASE\tTIP 10 %, 50 %, 90 %\tDAY\tLIMIT\tL1 DATA\tREAD\tLAST HOURS")
	for _, r := range rows {
		g := r.Gas
		if g == nil {
			fmt.Fprintf(tw, "%s (%d)\tunknown\t\t\t\t\t\t\t\n", r.Name, r.ID)
			continue
		}
		limit, l1 := "-", "-"
		if g.Limit > 0 {
			limit = gwei(g.Limit)
			if g.Above {
				limit += ", exceeded"
			}
		}
		if g.L1Data != nil {
			l1 = gwei(*g.L1Data)
		}
		fmt.Fprintf(tw, "%s (%d)\t%s\t%s\t%s, %s, %s\t%s\t%s\t%s\t%v ago\t%s\n", r.Name, r.ID, gwei(g.Price), gwei(g.Base),
			gwei(g.LowTip), gwei(g.Tip), gwei(g.HighTip), gwei(g.DayMedian), limit, l1, g.Age.Round(time.Second), sparkline(g.Hours))
	}
	tw.Flush()
}

// gwei writes a fee in gwei, or in wei if it is below 0.001 gwei.
func gwei(wei uint64) string {
	if wei > 0 && wei < 1_000_000 {
		return fmt.Sprintf("%d wei", wei)
	}
	return fmt.Sprintf("%.4g", float64(wei)/1e9)
}

// sparkline draws one bar for each figure; the highest fills the line.
func sparkline(figures []uint64) string {
	bars := []rune("▁▂▃▄▅▆▇█")
	highest := uint64(1)
	for _, f := range figures {
		highest = max(highest, f)
	}
	var out strings.Builder
	for _, f := range figures {
		out.WriteRune(bars[int(float64(f)/float64(highest)*float64(len(bars)-1))])
	}
	return out.String()
}
