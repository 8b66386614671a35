package shop

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

// cardOption is a switch of PATCH /v1/cards.
type cardOption struct {
	flag, usage string
	needsMail   bool
}

func cardOptions() []cardOption {
	return []cardOption{
		{"cancel-page", "link a form in every footer on which members cancel without signing in", true},
		{"withdrawal-page", "link a form in every footer on which customers withdraw from a purchase", true},
		{"yearly-notice", "remind each member once a year of the price and the way to cancel", true},
		{"consent", "have buyers accept the site's terms before they pay", false},
		{"invoices", "have Stripe issue invoices with the buyer's address and VAT id", false},
	}
}

func (o cardOption) field() string { return strings.ReplaceAll(o.flag, "-", "_") }

func cardsSetCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "set", Short: "Turn on cancellation, consent, invoices or notices", Args: cobra.NoArgs,
		Long: `Change the options that hold for all sales by card. What you do not name stays, and =false
turns an option off. Each is tested against the Stripe account when you turn it on.`,
		Example: "  streamgate cards set --consent --invoices --withdrawal-page\n  streamgate cards set --yearly-notice=false"}
	switches := map[cardOption]*bool{}
	for _, o := range cardOptions() {
		switches[o] = cmd.Flags().Bool(o.flag, false, o.usage)
	}
	text := cmd.Flags().String("consent-text", "", "the `SENTENCE` that buyers accept, instead of the built-in one")

	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		changes := map[string]any{}
		for o, isOn := range switches {
			if cmd.Flags().Changed(o.flag) {
				changes[o.field()] = *isOn
			}
		}
		if cmd.Flags().Changed("consent-text") {
			changes["consent_text"] = *text
		}

		if len(changes) == 0 {
			return kit.Usagef("nothing to change: see 'streamgate cards set --help'")
		}
		return callCards(cmd, api, "PATCH", changes)
	}
	return cmd
}

// optionFacts describes the options in an answer of /v1/cards, for printFacts.
func optionFacts(cards map[string]any) (facts []any) {
	options, found := cards["options"].(map[string]any)
	if !found {
		return nil
	}

	for _, o := range cardOptions() {
		state := "on"
		switch {
		case options[o.field()] != true:
			state = "off"
		case o.needsMail && cards["sends_mail"] != true:
			state = "on, once the site sends email"
		}
		facts = append(facts, strings.ReplaceAll(o.flag, "-", " "), state)
	}
	return append(facts, "consent text", options["consent_text"])
}
