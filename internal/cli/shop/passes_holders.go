package shop

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"net/url"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

// stillWatching is the note for a pass that is being taken back.
const stillWatching = "the viewer can still watch until the pass is burnt on the chain"

// passCall posts to a route of a collection, and prints the answer as JSON or as the line that say returns.
func passCall(ctx context.Context, api *kit.API, contract, route string, in any, say func(out map[string]any) any) error {
	var out map[string]any
	if err := api.Call(ctx, "POST", client.Path("/v1/passes/%s", contract)+route, in, &out); err != nil {
		return err
	}
	return printPassAnswer(api, out, say)
}

func printPassAnswer(api *kit.API, out map[string]any, say func(out map[string]any) any) error {
	if out["can_still_watch"] == true {
		fmt.Fprintln(api.Err, stillWatching)
	}
	if warning, has := out["warning"].(string); has {
		fmt.Fprintln(api.Err, "warning:", kit.Printable(warning))
	}

	if api.JSON { // say may print notes, which are only for people
		return kit.PrintJSON(api.Out, out)
	}
	return api.Print(out, say(out))
}

// saying is for a passCall whose line does not depend on the answer.
func saying(line string) func(map[string]any) any { return func(map[string]any) any { return line } }

// warnIfIncomplete returns a client.Query.Page that prints a warning, once, if the origin may lack some entries.
func warnIfIncomplete(api *kit.API, warning string) func(map[string]json.RawMessage, url.Values) error {
	warn := sync.OnceFunc(func() { fmt.Fprintln(api.Err, warning) })
	return func(fields map[string]json.RawMessage, _ url.Values) error {
		if string(fields["complete"]) == "false" {
			warn()
		}
		return nil
	}
}

// withLasts adds a validity to a request, unless it is 0.
func withLasts(in map[string]any, lasts time.Duration) map[string]any {
	if lasts != 0 {
		in["lasts_seconds"] = int64(math.Ceil(lasts.Seconds()))
	}
	return in
}

// addUntil adds the flag --until to a request, if it is set. A date counts as a whole day in UTC, as in lists.
func addUntil(in map[string]any, member, text string) error {
	if text == "" {
		return nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		in[member] = day.AddDate(0, 0, 1)
		return nil
	}
	at, _ := kit.ParseTime("--until", text) // its message would suggest never
	if at == nil {
		return kit.Usagef("--until %q: want a date such as 2027-03-31, or a time such as '2027-03-31 18:00'", text)
	}
	in[member] = at
	return nil
}

func lastsFlag(cmd *cobra.Command, lasts *time.Duration) {
	cmd.Flags().DurationVar(lasts, "lasts", 0, "how long a pass is valid, such as 720h (default: as in the collection)")
}

func passesHoldersCmd(api *kit.API) *cobra.Command {
	q := client.Query{Path: "/v1/passes/%s/holders", Name: "holders", Params: url.Values{}}
	q.Page = warnIfIncomplete(api, "the index of holders is not complete: sold passes may be missing")

	cmd := &cobra.Command{Use: "holders CONTRACT", Short: "List who has a pass", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes holders 0xe7f1… --find ada"}
	cmd.Flags().Var(kit.Param(q.Params, "q"), "find", "only passes with this `TEXT` in their name, wallet or order")
	return kit.ListCmdWith(api, cmd, q, "token_id", "wallet", "name", "state", "expires_at", "order_id", "detail")
}

func passesRenewCmd(api *kit.API) *cobra.Command {
	var by time.Duration
	var order, until string
	cmd := &cobra.Command{Use: "renew CONTRACT [TOKEN_ID]", Short: "Extend a pass that expires", Args: cobra.RangeArgs(1, 2),
		Long: "Extend a pass that expires. To renew everybody on a list, use 'passes links --renew'.",
		Example: `  streamgate passes renew 0xe7f1… 100001 --by 720h
  streamgate passes renew 0xe7f1… --order ada@yard.example --until 2027-03-31`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if hasToken := len(args) == 2; hasToken == (order != "") {
				return kit.Usagef("want either a TOKEN_ID or --order")
			}
			in, which := map[string]any{"order_id": order}, "the pass of "+order
			if order == "" {
				in, which = map[string]any{"token_id": args[1]}, "pass "+args[1]
			}
			if err := addUntil(in, "until", until); err != nil {
				return err
			}
			return passCall(cmd.Context(), api, args[0], ":renew", withLasts(in, by), func(out map[string]any) any {
				if warning, has := out["warning"].(string); has {
					fmt.Fprintln(api.Err, "warning:", kit.Printable(warning))
				}
				return fmt.Sprintf("%s is being renewed until %s", which, out["expires_at"])
			})
		}}
	cmd.Flags().DurationVar(&by, "by", 0, "how much longer (default: as in the collection)")
	cmd.Flags().StringVar(&until, "until", "", "`DATE` or time until which it is valid; repeating this changes nothing")
	cmd.Flags().StringVar(&order, "order", "", "`ID` of the order whose pass is renewed, or its buyer's email address")
	return cmd
}

func passesTakeBackCmd(api *kit.API) *cobra.Command {
	var keepMoney bool
	cmd := &cobra.Command{Use: "take-back CONTRACT TOKEN_ID", Short: "Burn a pass, whoever has it, and refund a payment by card",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes take-back 0xe7f1… 7",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"token_id": args[1], "keep_money": keepMoney}
			err := passCall(cmd.Context(), api, args[0], ":takeBack", in, saying("pass "+args[1]+" is being taken back"))
			if err == nil {
				fmt.Fprintln(api.Err, stillWatching)
			}
			if err == nil && !keepMoney {
				fmt.Fprintln(api.Err, "If it was paid by card and had time left, that payment is refunded: see 'streamgate cards orders'.")
			}
			return err
		}}
	cmd.Flags().BoolVar(&keepMoney, "keep-money", false, keepMoneyUsage)
	return cmd
}
