package cli

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
)

func doctorCmd(d Deps) *cobra.Command {
	var file string
	var roles []string
	var asJSON, delegation bool
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check what a node needs and say how to fix each problem",
		Long: `Checks the configuration, the machine, ports, secrets, certificates and chains. It tries the seeds
and the origins, and compares their clock and zone with this node's. On an origin it also
connects to the shared database, and writes, reads and deletes a probe object in each bucket or
folder. If the origin pays for passes, it checks the account's balance and, while the origin
runs, today's budget and the oldest waiting step.
It is safe beside a running node. Warnings do not change the exit code.`,
		Example: "  streamgate doctor --config node.yaml\n  streamgate doctor --config edge.yaml --roles edge --json\n  streamgate doctor --config node.yaml --delegation   # also look up the cluster's zone",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := loadConfig(d, file, roles)
			findings := []Finding{configFinding(file, err)}
			for _, w := range conf.UnknownVariables(d.Environ) {
				findings = append(findings, Finding{Check: "variables", OK: true, Warning: true, Says: w, Fix: "correct or unset it"})
			}
			for _, w := range conf.FileWarnings(file) {
				findings = append(findings, Finding{Check: "documents", OK: true, Warning: true, Says: w, Fix: "remove the line with ---"})
			}
			if reflect.ValueOf(c).IsZero() { // the file cannot be read, so there is nothing to check
				findings[0].Fix = "correct the file or the STREAMGATE_* variables, then run doctor again for the other checks"
			} else {
				findings = append(findings, d.Doctor(cmd.Context(), c)...)
				if delegation {
					findings = append(findings, d.Delegation(cmd.Context(), c)...)
				}
			}
			if asJSON {
				if err := kit.PrintJSON(d.Out, findings); err != nil {
					return err
				}
			} else {
				printFindings(d.Out, findings)
			}
			if slices.ContainsFunc(findings, func(f Finding) bool { return !f.OK }) {
				return errors.New("some checks failed")
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&file, "config", "", "configuration `FILE` (YAML)")
	cmd.Flags().StringSliceVar(&roles, "roles", nil, "roles to check for (default: those of the configuration)")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.Flags().BoolVar(&delegation, "delegation", false, "ask this machine's resolver whether cluster.zone is delegated to the cluster")
	return cmd
}

func configFinding(file string, err error) Finding {
	if err != nil {
		return Finding{Check: "configuration", Says: message(err), Fix: "correct these settings in the file or the STREAMGATE_* variables"}
	}
	if file == "" {
		file = "defaults and STREAMGATE_* variables"
	}
	return Finding{Check: "configuration", OK: true, Says: file}
}

func printFindings(w io.Writer, findings []Finding) {
	for _, f := range findings {
		mark := "ok  "
		if !f.OK {
			mark = "FAIL"
		} else if f.Warning {
			mark = "warn"
		}
		fmt.Fprintf(w, "%s  %-22s %s\n", mark, f.Check, f.Says)
		if (!f.OK || f.Warning) && f.Fix != "" {
			fmt.Fprintf(w, "      %-22s → %s\n", "", f.Fix)
		}
	}
}
