package shop

import (
	"cmp"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
)

func passesLinkCmd(api *kit.API) *cobra.Command {
	var name, email, mail, until, deliver, language string
	var again bool
	var lasts time.Duration
	cmd := &cobra.Command{Use: "link CONTRACT ORDER_ID", Short: "Print the claim link of an order or a person",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes link 0xe7f1… ada@yard.example --name Ada",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := withLasts(map[string]any{"order_id": args[1], "name": name, "email": email, "mail": mail,
				"deliver": deliver, "language": language, "again": again}, lasts)
			if err := addUntil(in, "paid_until", until); err != nil {
				return err
			}
			var out map[string]any
			if err := api.Call(cmd.Context(), "POST", client.Path("/v1/passes/%s/claim_links", args[0]), in, &out); err != nil {
				return err
			}
			switch out["state"] { // a script would send the dead link
			case "cancelling", "cancelled", "kept":
				return fault.New("internal/cli/shop.passesLink", fault.Conflict, "the order is cancelled: if it has been paid again, --again gives it a new pass")
			case "ended":
				return fault.New("internal/cli/shop.passesLink", fault.Conflict, "the order's paid time is over: give it a later --until")
			}

			return printPassAnswer(api, out, func(out map[string]any) any {
				isDelivered := deliver == "email" && out["state"] == "claiming"
				if isDelivered {
					fmt.Fprintln(api.Err, "the pass is on its way to the buyer's email account")
				} else if out["state"] != "open" {
					fmt.Fprintln(api.Err, kit.Printable(fmt.Sprint("the order is not open: ", out["state"])))
				}
				if mail != "" {
					fmt.Fprintln(api.Err, "email:", cmp.Or(out["mail_state"], any("not sent; for a replaced link, use 'streamgate passes mail'")))
				}
				if out["state"] == "claimed" {
					fmt.Fprintln(api.Err, "if its pass expires, 'streamgate passes renew --order' extends it")
				}
				return out["url"]
			})
		}}
	cmd.Flags().StringVar(&name, "name", "", "what the team calls the person")
	cmd.Flags().StringVar(&email, "email", "", "the buyer's `ADDRESS`, to keep with the order; nothing is sent")
	cmd.Flags().StringVar(&mail, "mail", "", "send the link to this `ADDRESS`, unless it was sent there before")
	cmd.Flags().StringVar(&until, "until", "", "`DATE` or time at which the pass ends, however late it is claimed")
	cmd.Flags().BoolVar(&again, "again", false, "give a cancelled order a new pass and a new link")
	deliverFlag(cmd, &deliver)
	languageFlag(cmd, &language)
	lastsFlag(cmd, &lasts)
	return cmd
}

func deliverFlag(cmd *cobra.Command, value *string) {
	cmd.Flags().StringVar(value, "deliver", "", "`email` mints the pass at once, into the account of the buyer's address (default: link)")
}

func languageFlag(cmd *cobra.Command, value *string) {
	cmd.Flags().StringVar(value, "language", "", "`CODE` of the language of the buyer's emails, such as de")
}

func passesReplaceCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "replace CONTRACT ORDER_ID", Short: "Take a lost or stolen pass from its holder, and print a new link for it",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes replace 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1]}
			return passCall(cmd.Context(), api, args[0], "/claim_links:replace", in, func(out map[string]any) any {
				return out["url"]
			})
		}}
}

const keepMoneyUsage = "do not refund what was paid by card for time that is left"

func passesCancelCmd(api *kit.API) *cobra.Command {
	var keepMoney bool
	cmd := &cobra.Command{Use: "cancel CONTRACT ORDER_ID", Short: "End an order's link, take its pass back, and refund a payment by card",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes cancel 0xe7f1… 1042",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1], "keep_money": keepMoney}
			var out map[string]any
			if err := api.Call(cmd.Context(), "POST", client.Path("/v1/passes/%s/claim_links:cancel", args[0]), in, &out); err != nil {
				return err
			}
			if out["unknown"] == true { // the API accepts it, because a shop's refund can overtake its payment
				return fault.New("internal/cli/shop.passesCancel", fault.NotFound,
					"no order %.200q, so no pass was taken back: check the id. If that order arrives later, it gets no pass", args[1])
			}

			return printPassAnswer(api, out, func(out map[string]any) any {
				switch {
				case out["detail"] != nil:
					return fmt.Sprintf("%s: %s", out["state"], out["detail"])
				case out["wallet"] == nil:
					return "cancelled; nobody had claimed a pass for this order"
				}
				return out["state"]
			})
		}}
	cmd.Flags().BoolVar(&keepMoney, "keep-money", false, keepMoneyUsage)
	return cmd
}

func passesOrdersCmd(api *kit.API) *cobra.Command {
	q := client.Query{Path: "/v1/passes/%s/claim_links", Name: "claim_links", Params: url.Values{}}
	cmd := &cobra.Command{Use: "orders CONTRACT", Short: "List what became of each claim link", Args: cobra.ExactArgs(1),
		Example: "  streamgate passes orders 0xe7f1… --state kept"}
	cmd.Flags().Var(kit.Param(q.Params, "state"), "state", "only orders in this `STATE`")
	cmd.Flags().Var(kit.Param(q.Params, "mail_state"), "mail-state", "only orders whose email is in this `STATE`: waiting, sent, refused or skipped")
	return kit.ListCmdWith(api, cmd, q, "order_id", "name", "state", "token_id", "wallet", "detail", "email", "mail_state")
}

func passesMailCmd(api *kit.API) *cobra.Command {
	var to string
	cmd := &cobra.Command{Use: "mail CONTRACT ORDER_ID", Short: "Send an order's link by email, also if it was sent before",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes mail 0xe7f1… 1042\n  streamgate passes mail 0xe7f1… 1042 --to ada@yard.example",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"order_id": args[1], "mail": to}
			return passCall(cmd.Context(), api, args[0], "/claim_links:mail", in, func(out map[string]any) any {
				return fmt.Sprint("the link is on its way to ", out["email"])
			})
		}}
	cmd.Flags().StringVar(&to, "to", "", "a new `ADDRESS` for the order")
	return cmd
}

func passesRecoveryCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "recovery CONTRACT mail|off", Short: "Let buyers who lose their passkey recover a pass by email, or not",
		Long: "With mail, whoever reads a buyer's mailbox can move their pass to a new passkey.",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes recovery 0xe7f1… mail",
		RunE: func(cmd *cobra.Command, args []string) error {
			return passCall(cmd.Context(), api, args[0], ":setRecovery", map[string]any{"recovery": args[1]}, saying("recovery: "+args[1]))
		}}
}

func passesEmailLoginCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "email-login CONTRACT on|off", Short: "Let new buyers keep a pass in an email account, or not",
		Long: `With on, buyers need only their email address: a code signs in any of their devices.

The origin holds the keys of these accounts, and whoever reads a customer's mailbox can use theirs.
With off, the passes that are in accounts stay there, and keep working.`,
		Args: cobra.ExactArgs(2), Example: "  streamgate passes email-login 0xe7f1… on",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := map[string]any{"email_login": args[1]}
			return passCall(cmd.Context(), api, args[0], ":setEmailLogin", in, saying("email login: "+args[1]))
		}}
}
