package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func gateExplainCmd(d Deps, api *kit.API) *cobra.Command {
	var q gateQuestion
	cmd := &cobra.Command{Use: "explain [FILE] WALLET", Short: "Explain whether a wallet passes a gate, and why", Args: cobra.RangeArgs(1, 2),
		Long: `Explain whether a wallet passes a gate: the answer of each rule, the contracts that were
read, and what would end the right to watch. --block asks about an earlier block.`,
		Example: "  streamgate gate explain gate.json 0xf39F…2266\n  streamgate gate explain --video hd2k4... 0xf39F…2266 --block 21000000\n" +
			"  streamgate gate explain gate.json 0xf39F…2266 --block 1=21000000 --block 137=0x5c…e1 --json",
		RunE: func(cmd *cobra.Command, args []string) error {
			body, err := q.body(args, "WALLET")
			if err != nil {
				return err
			}
			body["wallet"] = args[len(args)-1]
			return api.With(func(c *client.Client) error {
				var answer json.RawMessage
				if err := c.Call(cmd.Context(), "POST", "/v1/gates:explain", body, &answer); err != nil {
					return gateQuestionError(args[0], body, err)
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, answer)
				}
				var e explanation
				if err := json.Unmarshal(answer, &e); err != nil {
					return err
				}
				return e.print(d.Out)
			})
		}}
	q.register(cmd)
	return cmd
}

// explanation is the answer of POST /v1/gates:explain.
type explanation struct {
	Allowed bool             `json:"allowed"`
	Pending bool             `json:"pending"`
	Reason  string           `json:"reason"`
	Satisfy string           `json:"satisfy"`
	Blocks  []model.BlockRef `json:"blocks"`
	Until   *time.Time       `json:"until"`
	Rules   model.RuleAnswer `json:"rules"`
	Reads   []struct {
		Chain    model.ChainID `json:"chain_id"`
		Number   uint64        `json:"block_number"`
		Contract model.Address `json:"contract"`
		Call     string        `json:"call"`
		Answer   string        `json:"answer"`
		Confirms bool          `json:"confirms"`
	} `json:"reads"`
	Omitted int            `json:"reads_omitted"`
	Ends    []model.Ending `json:"ends"`
}

// decisionWord is the answer to "does the wallet pass?". A pending right waits for
// confirmations.
func decisionWord(allowed, pending bool) string {
	switch {
	case allowed:
		return "yes"
	case pending:
		return "not yet"
	}
	return "no"
}

func (e explanation) print(w io.Writer) error {
	fmt.Fprintf(w, "%s: %s\n", decisionWord(e.Allowed, e.Pending), e.Reason)
	if e.Satisfy != "" {
		fmt.Fprintf(w, "to pass: %s\n", e.Satisfy)
	}
	for _, b := range e.Blocks {
		fmt.Fprintf(w, "at block %d of chain %d (%s, %s)\n", b.Number, b.Chain, b.Hash, b.Time.Format(time.RFC3339))
	}
	fmt.Fprintln(w, "\nrules")
	printRules(w, e.Rules, "  ")
	if err := e.printReads(w); err != nil {
		return err
	}
	if e.Until != nil {
		fmt.Fprintf(w, "\nexpires at %s (chain time)\n", e.Until.Format(time.RFC3339))
	}
	if len(e.Ends) > 0 {
		fmt.Fprintln(w, "\nends with these events")
		for _, n := range e.Ends {
			fmt.Fprintf(w, "  %s on chain %d: %s %s\n", evm.Checksum(n.Contract), n.Chain, n.Event, n.When)
		}
	}
	return nil
}

func printRules(w io.Writer, r model.RuleAnswer, indent string) {
	for len(r.Rules) == 1 && r.Rules[0].Reason == r.Reason { // "any" or "all" of one rule
		r = r.Rules[0]
	}
	fmt.Fprintf(w, "%s%-3s %s: %s\n", indent, decisionWord(r.Allowed, false), r.Rule, r.Reason)
	if r.Ends != "" {
		fmt.Fprintf(w, "%s    %s\n", indent, r.Ends)
	}
	for _, sub := range r.Rules {
		printRules(w, sub, indent+"  ")
	}
}

func (e explanation) printReads(w io.Writer) error {
	if len(e.Reads) == 0 {
		return nil
	}
	fmt.Fprintln(w, "\ncontract reads")
	tw := kit.NewTable(w)
	for _, r := range e.Reads {
		purpose := ""
		if r.Confirms {
			purpose = "checks the gate's confirmations"
		}
		fmt.Fprintf(tw, "  chain %d block %d\t%s\t%s\t= %s\t%s\n", r.Chain, r.Number, evm.Checksum(r.Contract), r.Call, r.Answer, purpose)
	}
	if err := tw.Flush(); err != nil {
		return err
	}
	if e.Omitted > 0 {
		fmt.Fprintf(w, "  and %d more\n", e.Omitted)
	}
	return nil
}
