package shop

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/walletlist"
)

// importedList is the origin's answer about a list of orders.
type importedList struct {
	walletlist.Orders
	Listed []struct {
		walletlist.Order
		State        string    `json:"state,omitempty"`
		RenewedUntil time.Time `json:"renewed_until,omitzero"`
	} `json:"orders"`
	CSV       string `json:"csv,omitempty"`
	Warning   string `json:"warning,omitempty"`
	Emails    *int   `json:"emails,omitempty"`
	Accounts  *int   `json:"accounts,omitempty"`
	Cancelled int    `json:"cancelled,omitempty"`
}

// importFlags say which rows of a list get a link.
type importFlags struct {
	column, deliver, language      string
	products, include, exclude     []string
	everyItem, renew, mail, dryRun bool
	lasts                          time.Duration
}

func (f importFlags) query() url.Values {
	q := url.Values{"column": {f.column}, "dry_run": {strconv.FormatBool(f.dryRun)},
		"product": f.products, "include": f.include, "exclude": f.exclude}
	if f.everyItem {
		q.Set("every_item", "true")
	}
	if f.renew {
		q.Set("renew", "true")
	}
	if f.mail {
		q.Set("mail", "true")
	}
	if f.deliver != "" {
		q.Set("deliver", f.deliver)
	}
	if f.language != "" {
		q.Set("language", f.language)
	}
	if f.lasts != 0 {
		q.Set("lasts_seconds", strconv.FormatFloat(math.Ceil(f.lasts.Seconds()), 'f', 0, 64))
	}
	return q
}

func passesLinksCmd(api *kit.API) *cobra.Command {
	var f importFlags
	cmd := &cobra.Command{Use: "links CONTRACT FILE", Short: "Print a claim link for each buyer of a list, as CSV",
		Long: `Print a claim link for each buyer of a list or of a shop's export, as CSV.

Rows that are refunded, unpaid or ended get no link, and a buyer with several rows gets one.
The orders of refunded rows are cancelled, which takes their passes back.
Standard error says why a row is left out. The same list gives the same links again.`,
		Args: cobra.ExactArgs(2),
		Example: `  streamgate passes links 0xe7f1… orders.csv --dry-run
  streamgate passes links 0xe7f1… orders.csv --product 'Boat building' > links.csv
  streamgate passes links 0xe7f1… members.csv --renew > links.csv`,
		RunE: func(cmd *cobra.Command, args []string) error {
			file, err := kit.ReadInput(args[1])
			if err != nil {
				return err
			}
			return api.With(func(c *client.Client) error {
				var out importedList
				path := client.Path("/v1/passes/%s/claim_links", args[0]) + ":import?" + f.query().Encode()
				if err := c.Send(cmd.Context(), "POST", path, "application/octet-stream", file, &out); err != nil {
					return err
				}
				return printImport(api, args[1], out, f)
			})
		}}
	cmd.Flags().StringVar(&f.column, "column", "", "`NAME` or number of the column with the order ids; each id then gets a link")
	cmd.Flags().StringArrayVar(&f.products, "product", nil, "only rows with this product `NAME`, or a part of it; repeat it for several")
	cmd.Flags().StringArrayVar(&f.include, "include", nil, "give rows with this `STATUS` a link too; repeat it for several")
	cmd.Flags().StringArrayVar(&f.exclude, "exclude", nil, "leave out rows with this `STATUS`; repeat it for several")
	cmd.Flags().BoolVar(&f.everyItem, "every-item", false, "make a link for each item that was bought, as for tickets")
	cmd.Flags().BoolVar(&f.renew, "renew", false, "also extend the passes that the buyers have already")
	cmd.Flags().BoolVar(&f.mail, "mail", false, "send each unused link to its buyer, unless it was sent before")
	deliverFlag(cmd, &f.deliver)
	languageFlag(cmd, &f.language)
	lastsFlag(cmd, &f.lasts)
	cmd.Flags().BoolVar(&f.dryRun, "dry-run", false, "print who would get a link, and change nothing")
	return cmd
}

func printImport(api *kit.API, file string, out importedList, f importFlags) error {
	kit.PrintNotes(api.Err, out.Notes)
	if out.Warning != "" {
		fmt.Fprintln(api.Err, "warning:", kit.Printable(out.Warning))
	}
	if out.Accounts != nil {
		fmt.Fprintln(api.Err, "passes for email accounts:", *out.Accounts)
	}
	if f.renew && !f.dryRun {
		renewed := 0
		for _, o := range out.Listed {
			if !o.RenewedUntil.IsZero() {
				renewed++
			}
		}
		fmt.Fprintf(api.Err, "renewing the pass of %s\n", kit.Counted(renewed, "buyer"))
	}
	if out.Emails != nil && f.dryRun {
		fmt.Fprintf(api.Err, "%s would be sent\n", kit.Counted(*out.Emails, "email"))
	} else if out.Emails != nil {
		fmt.Fprintf(api.Err, "sending %s; 'streamgate passes orders' shows how far they are\n", kit.Counted(*out.Emails, "email"))
	}
	isIdle := len(out.Listed) == 0 && out.Cancelled == 0
	switch {
	case isIdle && len(out.Statuses) > 0:
		return kit.Usagef("nobody in %s gets a link: --include takes the rows of a status anyway", file)
	case isIdle:
		return kit.Usagef("%s has nobody in it: want an order id, a mail address or a name on each line", file)
	case api.JSON:
		return kit.PrintJSON(api.Out, out)
	case f.dryRun:
		return kit.PrintTable(api.Out, dryRunRows(out), []string{"order_id", "name", "email", "paid_until", "gets"})
	}
	_, err := io.WriteString(api.Out, out.CSV)
	return err
}

func dryRunRows(out importedList) (rows []map[string]any) {
	gets := map[string]string{"": "a new link", "ended": "a new link", "open": "the same link"}
	for _, o := range out.Listed {
		row := map[string]any{"order_id": o.ID, "name": o.Name, "email": o.Email,
			"gets": cmp.Or(gets[o.State], "nothing new ("+o.State+")")}
		if !o.PaidUntil.IsZero() {
			row["paid_until"] = o.PaidUntil.Format(time.DateOnly)
		}
		if !o.RenewedUntil.IsZero() {
			row["gets"] = "a renewal until " + o.RenewedUntil.Format(time.DateOnly)
		}
		rows = append(rows, row)
	}
	return rows
}
