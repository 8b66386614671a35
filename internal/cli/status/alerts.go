package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/model/check"
)

// A test asks so often for the server's answer, and so long.
const askEvery, testWait = 250 * time.Millisecond, time.Minute

// AlertsCmd returns `streamgate alerts`.
func AlertsCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "alerts", Short: "Choose who is emailed when a check fails",
		Example: "  streamgate alerts set you@example.org\n  streamgate alerts test"}
	cmd.PersistentFlags().BoolVar(&api.JSON, "json", false, "print JSON")

	show := &cobra.Command{Use: "show", Short: "Show the addresses, and what became of their last emails",
		Args: cobra.NoArgs, Example: "  streamgate alerts show",
		RunE: func(cmd *cobra.Command, _ []string) error { return callAndPrint(cmd.Context(), api, "GET", nil) }}

	set := &cobra.Command{Use: "set ADDRESS...", Short: "Replace the addresses that get alerts",
		Args: cobra.MinimumNArgs(1), Example: "  streamgate alerts set you@example.org team@example.org",
		RunE: func(cmd *cobra.Command, args []string) error {
			addresses := strings.FieldsFunc(strings.Join(args, ","), func(r rune) bool { return r == ',' || r == ';' })
			if len(addresses) == 0 {
				return kit.Usagef("name an address, or run 'streamgate alerts off'")
			}
			return callAndPrint(cmd.Context(), api, "PUT", map[string][]string{"addresses": addresses})
		}}

	off := &cobra.Command{Use: "off", Short: "Remove all addresses",
		Args: cobra.NoArgs, Example: "  streamgate alerts off",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return callAndPrint(cmd.Context(), api, "PUT", map[string][]string{"addresses": {}})
		}}

	test := &cobra.Command{Use: "test", Short: "Send a test email to each address, and show the server's answer",
		Args: cobra.NoArgs, Example: "  streamgate alerts test",
		RunE: func(cmd *cobra.Command, _ []string) error { return sendTest(cmd.Context(), api) }}

	cmd.AddCommand(show, set, off, test)
	return cmd
}

func callAndPrint(ctx context.Context, api *kit.API, method string, in any) error {
	var all check.Recipients
	if err := api.Call(ctx, method, "/v1/alerts", in, &all); err != nil {
		return err
	}
	return printRecipients(api, all)
}

func sendTest(ctx context.Context, api *kit.API) error {
	var all check.Recipients
	if err := api.Call(ctx, "POST", "/v1/alerts:test", nil, &all); err != nil {
		return err
	}

	// Until the outbox has tried again, a waiting email has the reason of an earlier failure.
	const retryTime = 5 * time.Second
	began := time.Now()
	isUndecided := func(e check.Email) bool {
		return e.State == check.Waiting && (e.Detail == "" || time.Since(began) < retryTime)
	}
	for slices.ContainsFunc(all.LastEmails, isUndecided) && time.Since(began) < testWait {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(askEvery):
		}

		all = check.Recipients{}
		if err := api.Call(ctx, "GET", "/v1/alerts", nil, &all); err != nil {
			return err
		}
	}

	if err := printRecipients(api, all); err != nil {
		return err
	}
	if slices.ContainsFunc(all.LastEmails, func(e check.Email) bool { return e.State != check.Sent }) {
		return errors.New("not every test email was sent; those that wait are retried. 'streamgate status' has the remedy")
	}
	return nil
}

func printRecipients(api *kit.API, all check.Recipients) error {
	if api.JSON {
		return kit.PrintJSON(api.Out, all)
	}

	for _, address := range all.Addresses {
		last := "no recent email"
		if i := slices.IndexFunc(all.LastEmails, func(e check.Email) bool { return e.Address == address }); i >= 0 {
			e := all.LastEmails[i]
			last = strings.TrimSuffix(fmt.Sprintf("%s, %s: %s", e.State, e.At.Local().Format(time.DateTime), e.Detail), ": ")
		}
		fmt.Fprintln(api.Out, kit.Printable(address+"  "+last))
	}

	switch {
	case len(all.Addresses) == 0:
		fmt.Fprintln(api.Out, "Nobody gets alerts. Run 'streamgate alerts set ADDRESS'.")
	case !all.SendsMail:
		fmt.Fprintln(api.Out, "This origin sends no email until origin.mail is set (docs/mail-server.md).")
	}
	return nil
}
