package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
)

// decisions is the answer of POST /v1/gates:decide.
type decisions struct {
	Blocks   []model.BlockRef `json:"blocks"`
	Allowed  int              `json:"allowed"`
	Verdicts []struct {
		Wallet  model.Wallet `json:"wallet"`
		Allowed bool         `json:"allowed"`
		Pending bool         `json:"pending"`
		Rule    string       `json:"rule"`
		Reason  string       `json:"reason"`
		Until   *time.Time   `json:"until,omitempty"`
	} `json:"verdicts"`
	Notes []textfile.Note `json:"notes,omitempty"` // about the list, added by the command
}

func gateDecideCmd(d Deps, api *kit.API) *cobra.Command {
	var q gateQuestion
	var allowedOnly bool
	var file kit.WalletFlags
	cmd := &cobra.Command{Use: "decide [FILE] WALLETS", Short: "List which of many wallets pass a gate, all at the same block", Args: cobra.RangeArgs(1, 2),
		Long: `Check which wallets of a list pass a gate, now or at an earlier block. All answers are
read from the chain at the same block.

` + kit.WalletsHelp,
		Example: "  streamgate gate decide gate.json wallets.txt\n  streamgate gate decide --video hd2k4... wallets.txt --block 21000000 --json\n" +
			"  streamgate gate decide --video hd2k4... wallets.txt --allowed > may-watch.txt\n" +
			"  streamgate gate decide gate.json transfers.csv --column To",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 && args[0] == "-" && args[1] == "-" {
				return kit.Usagef("only one of FILE and WALLETS can be standard input")
			}
			body, err := q.body(args, "WALLETS")
			if err != nil {
				return err
			}
			list, err := file.Read(args[len(args)-1], d.Err)
			if err != nil {
				return err
			}
			return api.With(func(c *client.Client) error {
				all, err := decideAll(cmd.Context(), c, body, kit.AddressesOf(list))
				all.Notes = list.Notes
				switch {
				case err != nil:
					return gateQuestionError(args[0], body, err)
				case api.JSON:
					return kit.PrintJSON(d.Out, all)
				case allowedOnly:
					return all.printAllowed(d.Out)
				}
				return all.print(d.Out)
			})
		}}
	q.register(cmd)
	file.Register(cmd)
	cmd.Flags().BoolVar(&allowedOnly, "allowed", false, "print only the wallets that pass")
	return cmd
}

// decideAll sends the wallets in batches. All are checked at the blocks of the first answer.
func decideAll(ctx context.Context, c *client.Client, body map[string]any, wallets []string) (all decisions, err error) {
	for len(wallets) > 0 {
		n := min(kit.MaxWalletsPerCall, len(wallets))
		body["wallets"] = wallets[:n]
		var page decisions
		if err := c.Call(ctx, "POST", "/v1/gates:decide", body, &page); err != nil {
			return all, err
		}
		all.Allowed += page.Allowed
		all.Verdicts = append(all.Verdicts, page.Verdicts...)
		if all.Blocks == nil {
			all.Blocks = page.Blocks
			sameBlocks := map[string]any{}
			for _, b := range page.Blocks {
				sameBlocks[fmt.Sprint(b.Chain)] = b.Hash
			}
			if delete(body, "block"); len(sameBlocks) > 0 {
				body["blocks"] = sameBlocks
			}
		}
		wallets = wallets[n:]
	}
	return all, nil
}

func (all decisions) print(w io.Writer) error {
	tw := kit.NewTable(w)
	for _, v := range all.Verdicts {
		reason := v.Reason
		if v.Until != nil {
			reason += ", until " + v.Until.Format(time.RFC3339)
		}
		fmt.Fprintf(tw, "%s\t%s\t%s\n", evm.Checksum(v.Wallet), decisionWord(v.Allowed, v.Pending), reason)
	}
	if err := tw.Flush(); err != nil {
		return err
	}
	at := ""
	for _, b := range all.Blocks {
		at += fmt.Sprintf(", as of block %d of chain %d", b.Number, b.Chain)
	}
	_, err := fmt.Fprintf(w, "%d of %d pass%s\n", all.Allowed, len(all.Verdicts), at)
	return err
}

func (all decisions) printAllowed(w io.Writer) error {
	for _, v := range all.Verdicts {
		if v.Allowed {
			if _, err := fmt.Fprintln(w, evm.Checksum(v.Wallet)); err != nil {
				return err
			}
		}
	}
	return nil
}
