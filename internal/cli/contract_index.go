package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// contractIndexCmds are the `contract` commands that read an origin's index.
func contractIndexCmds(d Deps, api *kit.API, asJSON *bool) []*cobra.Command {
	var holdersQuery, transfersQuery, historyQuery indexQuery
	var token string
	holders := &cobra.Command{Use: "holders CONTRACT", Short: "List the holders of a contract's tokens, with amounts", Args: cobra.ExactArgs(1),
		Example: "  streamgate contract holders 0x5FbD… --chain 31337\n  streamgate contract holders 0x5FbD… --chain 1 --token 7 --block 21000000 --json",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, err := addressArg("CONTRACT", args[0])
			if err != nil {
				return err
			}
			return holdersQuery.run(cmd, d, api, *asJSON, client.Path("/v1/contracts/%s/holders", contract), "holders", holdersQuery.params("token_id", token), []string{"wallet", "amount"})
		}}
	holdersQuery.register(holders)
	holders.Flags().StringVar(&token, "token", "", "only holders of the token with this `ID`")
	transfers := &cobra.Command{Use: "transfers CONTRACT", Short: "List a contract's transfers, newest first", Args: cobra.ExactArgs(1),
		Example: "  streamgate contract transfers 0x5FbD… --chain 31337 --limit 20",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, err := addressArg("CONTRACT", args[0])
			if err != nil {
				return err
			}
			return transfersQuery.run(cmd, d, api, *asJSON, client.Path("/v1/contracts/%s/transfers", contract), "transfers", transfersQuery.params(), transferColumns())
		}}
	transfersQuery.register(transfers)
	history := &cobra.Command{Use: "history CONTRACT WALLET", Short: "List a wallet's transfers of a contract's tokens, newest first", Args: cobra.ExactArgs(2),
		Example: "  streamgate contract history 0x5FbD… 0xf39F… --chain 31337",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, err := addressArg("CONTRACT", args[0])
			if err != nil {
				return err
			}
			wallet, err := addressArg("WALLET", args[1])
			if err != nil {
				return err
			}
			return historyQuery.run(cmd, d, api, *asJSON, client.Path("/v1/contracts/%s/holders/%s/history", contract, wallet), "history", historyQuery.params(), transferColumns("balance"))
		}}
	historyQuery.register(history)
	return []*cobra.Command{contractListCmd(d, api, asJSON), contractLookupCmd(d, api, asJSON), holders, transfers, history}
}

// indexQuery has the flags of all lists that come from the index.
type indexQuery struct {
	chain uint64
	block int64
	limit int
}

func (q *indexQuery) register(cmd *cobra.Command) {
	cmd.Flags().Uint64Var(&q.chain, "chain", 0, "`ID` of the contract's chain")
	cmd.Flags().Int64Var(&q.block, "block", -1, "list as of this `BLOCK`; -1 is the newest indexed one")
	kit.LimitFlag(cmd, &q.limit)
	_ = cmd.MarkFlagRequired("chain") // fails only if there is no such flag
}

// params returns the parameters of a request: those of the flags, and more as pairs of name and
// value. It leaves out empty values.
func (q *indexQuery) params(more ...string) url.Values {
	v := url.Values{"chain": {strconv.FormatUint(q.chain, 10)}}
	if q.block >= 0 {
		v.Set("block", strconv.FormatInt(q.block, 10))
	}
	for i := 0; i+1 < len(more); i += 2 {
		if more[i+1] != "" {
			v.Set(more[i], more[i+1])
		}
	}
	return v
}

// run fetches all pages, up to --limit, and prints them.
func (q *indexQuery) run(cmd *cobra.Command, d Deps, api *kit.API, asJSON bool, path, name string, params url.Values, columns []string) error {
	if err := kit.CheckLimit(cmd, q.limit); err != nil {
		return err
	}
	return api.With(func(c *client.Client) error {
		var at, index map[string]any
		all, err := client.All[map[string]any](cmd.Context(), c, client.Query{Path: path, Name: name, Params: params, Limit: q.limit,
			Page: func(fields map[string]json.RawMessage, next url.Values) error {
				if err := errors.Join(json.Unmarshal(fields["at"], &at), json.Unmarshal(fields["index"], &index)); err != nil {
					return err
				}
				if !next.Has("block") && at != nil { // read all pages as of the same block
					next.Set("block", kit.Cell(at["block_number"]))
				}
				return nil
			}})
		if err != nil {
			return err
		}
		if asJSON {
			out := kit.AsPage(name, all)
			out["at"], out["index"] = at, index
			err = kit.PrintJSON(d.Out, out)
		} else if err = kit.PrintTable(d.Out, all.Entries, columns); err == nil {
			_, err = fmt.Fprintln(d.Out, indexedThrough(at, index))
		}
		if err != nil {
			return err
		}
		return kit.CheckComplete(d.Err, all)
	})
}

// indexedThrough describes how current a list is: the block it is for, and whether the index is
// complete.
func indexedThrough(at, index map[string]any) string {
	s := fmt.Sprintf("as of block %v", kit.Cell(at["block_number"]))
	switch index["state"] {
	case model.IndexBackfilling:
		s += fmt.Sprintf("; older blocks are still being indexed: %.1f %%, about %v s left", index["percent"], kit.Cell(index["eta_seconds"]))
	case model.IndexDoubted:
		s += fmt.Sprintf("; the list may be incomplete: %v", index["reason"])
	}
	return s
}

// addressArg checks an address and returns it in the API's form, with its EIP-55 checksum.
func addressArg(name, text string) (string, error) {
	a, err := evm.ParseAddress(text)
	if err != nil {
		return "", kit.Usage(fmt.Errorf("%s: %w", name, err))
	}
	return evm.Checksum(a), nil
}

func transferColumns(more ...string) []string {
	return append([]string{"block_number", "what", "token_id", "last_token_id", "from", "to", "value"}, more...)
}
