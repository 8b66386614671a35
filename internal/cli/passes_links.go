package cli

import (
	"fmt"
	"io"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model/walletlist"
)

func passesLinkCmd(d Deps, api *apiFlags) *cobra.Command {
	var name string
	var lasts time.Duration
	cmd := &cobra.Command{Use: "link CONTRACT ORDER_ID", Short: "Print the claim link of an order or a person",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes link 0xe7f1… ada@yard.example --name Ada",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := withLasts(map[string]any{"order_id": args[1], "name": name}, lasts)
			return passCall(cmd.Context(), d, api, args[0], "/claim_links", in, func(out map[string]any) any {
				if out["state"] != "open" {
					fmt.Fprintln(d.Err, printable(fmt.Sprint("the order is not open: ", out["state"])))
				}
				return out["url"]
			})
		}}
	cmd.Flags().StringVar(&name, "name", "", "what the team calls the person")
	lastsFlag(cmd, &lasts)
	return cmd
}

func passesLinksCmd(d Deps, api *apiFlags) *cobra.Command {
	var column string
	var dryRun bool
	cmd := &cobra.Command{Use: "links CONTRACT FILE", Short: "Print a claim link for each entry of a list, as CSV",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes links 0xe7f1… orders.csv > links.csv",
		RunE: func(cmd *cobra.Command, args []string) error {
			file, err := readInput(args[1])
			if err != nil {
				return err
			}
			return withAPI(api, func(c *client.Client) error {
				var out struct {
					walletlist.Orders
					CSV     string `json:"csv,omitempty"`
					Warning string `json:"warning,omitempty"`
				}
				q := url.Values{"column": {column}, "dry_run": {strconv.FormatBool(dryRun)}}
				path := client.Path("/v1/passes/%s/claim_links", args[0]) + ":import?" + q.Encode()
				if err := c.Send(cmd.Context(), "POST", path, "application/octet-stream", file, &out); err != nil {
					return err
				}
				printNotes(d.Err, out.Notes)
				if out.Warning != "" {
					fmt.Fprintln(d.Err, "warning:", printable(out.Warning))
				}
				switch {
				case len(out.Orders.Orders) == 0:
					return usagef("%s has nobody in it: want an order id, a mail address or a name on each line", args[1])
				case api.json:
					return printJSON(d.Out, out)
				case dryRun:
					var rows []map[string]any
					for _, o := range out.Orders.Orders {
						rows = append(rows, map[string]any{"order_id": o.ID, "name": o.Name})
					}
					return printTable(d.Out, rows, []string{"order_id", "name"})
				}
				_, err := io.WriteString(d.Out, out.CSV)
				return err
			})
		}}
	cmd.Flags().StringVar(&column, "column", "", "`NAME` or number of the table's column with the order ids")
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "print the entries of the list, and make no links")
	return cmd
}

func passesReplaceCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "replace CONTRACT ORDER_ID", Short: "Print a new link for somebody who lost their passkey",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes replace 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1]}
			return passCall(cmd.Context(), d, api, args[0], "/claim_links:replace", in, func(out map[string]any) any {
				return out["url"]
			})
		}}
}

func passesCancelCmd(d Deps, api *apiFlags) *cobra.Command {
	return &cobra.Command{Use: "cancel CONTRACT ORDER_ID", Short: "End an order's link, and take its pass back",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes cancel 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1]}
			return passCall(cmd.Context(), d, api, args[0], "/claim_links:cancel", in, func(out map[string]any) any {
				switch {
				case out["detail"] != nil:
					return fmt.Sprintf("%s: %s", out["state"], out["detail"])
				case out["wallet"] == nil:
					return "cancelled; nobody had claimed a pass for this order"
				}
				return out["state"]
			})
		}}
}

func passesOrdersCmd(d Deps, api *apiFlags) *cobra.Command {
	q := client.Query{Path: "/v1/passes/%s/claim_links", Name: "claim_links", Params: url.Values{}}
	cmd := &cobra.Command{Use: "orders CONTRACT", Short: "List what became of each claim link", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes orders 0xe7f1… --state kept"}
	cmd.Flags().Var(paramFlag{q.Params, "state"}, "state", "only orders in this `STATE`")
	return listCmdWith(d, api, cmd, q, "order_id", "name", "state", "token_id", "wallet", "detail")
}
