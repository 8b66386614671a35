// Package status has the commands for the site's checks and alerts.
package status

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model/check"
)

// Cmd returns `streamgate status`.
func Cmd(api *kit.API) *cobra.Command {
	var retry bool
	cmd := &cobra.Command{Use: "status", Short: "Show whether the site works, and how to fix what does not",
		Long: `Show the checks of the running site: chain, paying account, cards, email, backups, videos,
nodes and alerts. Each is ok, warning, failing or off. The exit code is 1 if one is failing, or
the origin does not answer.`,
		Args: cobra.NoArgs, Example: "  streamgate status\n  streamgate status --retry   # after a repair"}
	cmd.Flags().BoolVar(&api.JSON, "json", false, "print JSON")
	cmd.Flags().BoolVar(&retry, "retry", false, "first have failed calls to Stripe, waiting emails and a failed backup repeated")

	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if retry {
			if err := api.Call(cmd.Context(), "POST", "/v1/checks:retry", nil, nil); err != nil {
				return err
			}
			fmt.Fprintln(api.Err, "The failed work is being repeated. Run 'streamgate status' in a moment for the result.")
		}

		var report check.Report
		if err := api.Call(cmd.Context(), "GET", "/v1/checks", nil, &report); err != nil {
			if _, isDown := errors.AsType[*client.UnreachableError](err); isDown {
				fmt.Fprintln(api.Err, "No origin answers at this address. On the origin's machine, 'streamgate doctor' looks for the cause.")
			}
			return err
		}
		if err := printReport(api, report); err != nil {
			return err
		}

		if report.IsFailing() {
			return errors.New("some checks are failing")
		}
		return nil
	}
	return cmd
}

func printReport(api *kit.API, report check.Report) error {
	if api.JSON {
		return kit.PrintJSON(api.Out, report)
	}

	for _, c := range report.Checks {
		printCheck(api.Out, c)
	}
	return nil
}

func printCheck(w io.Writer, c check.Check) {
	line := func(state check.State, name check.Name, text string) {
		fmt.Fprintln(w, kit.Printable(fmt.Sprintf("%-8s %-15s %s", state, name, text)))
	}
	if c.State == check.OK {
		line(c.State, c.Name, c.Detail)
		return
	}

	summary := c.Summary
	if !c.Since.IsZero() {
		summary += " (since " + c.Since.Local().Format(time.DateTime) + ")"
	}
	line(c.State, c.Name, summary)
	if c.Detail != c.Summary {
		line("", "", c.Detail)
	}
	line("", "", "→ "+c.Remedy)
}
