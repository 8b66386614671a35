package shop

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// offerBody is an offer as the API has it.
type offerBody struct {
	URL   string      `json:"url"`
	Words string      `json:"words"`
	Sales []offerSale `json:"sales"`

	Inherited []string          `json:"inherited,omitempty"`
	Plans     []model.OfferPlan `json:"plans,omitempty"`
	Warnings  []struct {
		Detail string `json:"detail"`
	} `json:"warnings,omitempty"`
}

type offerSale struct {
	Chain    uint64 `json:"chain"`
	Contract string `json:"contract"`
}

// offerCommand shows or changes the offer of a video, a series or a pass.
type offerCommand struct {
	api *kit.API
	cmd *cobra.Command

	url, words string
	sales      []string
	remove     bool
}

const offerHelp = `Tell viewers whom the gate refuses where they get a pass: a page of yours, shown with your
words and its host, and sales from which they claim or buy a pass right there. What you do
not name stays, and an empty value removes it. Without flags, print what is offered now.`

// newOfferCmd completes a command. Path returns the path of its argument's offer.
func newOfferCmd(api *kit.API, cmd *cobra.Command, path func(arg string) string) *cobra.Command {
	o := &offerCommand{api: api, cmd: cmd}
	cmd.Args = cobra.ExactArgs(1)
	cmd.RunE = func(_ *cobra.Command, args []string) error { return o.run(args[0], path(args[0])) }
	cmd.Flags().StringVar(&o.url, "url", "", "page where viewers get a pass, starting with https://")
	cmd.Flags().StringVar(&o.words, "words", "", "text shown with the link to that page")
	cmd.Flags().StringArrayVar(&o.sales, "sale", nil, "`CHAIN:CONTRACT` of a sale; repeat it for several")
	cmd.Flags().BoolVar(&o.remove, "remove", false, "remove this offer")
	return cmd
}

// VideoOfferCmd returns `streamgate video offer`.
func VideoOfferCmd(api *kit.API) *cobra.Command {
	return newOfferCmd(api, &cobra.Command{Use: "offer VIDEO", Short: "Tell refused viewers where they get a pass",
		Long: offerHelp + "\n\nViewers also get the prices and sales of its series and passes, but only those that help them through its gate.",
		Example: `  streamgate video offer hd2k4... --url https://yard.example/courses --words 'Passes for all who take a course'
  streamgate video offer hd2k4... --sale 8453:0xe7f1…
  streamgate video offer hd2k4... --remove`,
	}, func(video string) string { return client.Path("/v1/videos/%s/offer", video) })
}

// SeriesOfferCmd returns `streamgate series offer`.
func SeriesOfferCmd(api *kit.API) *cobra.Command {
	return newOfferCmd(api, &cobra.Command{Use: "offer SERIES", Short: "Set the offer for all episodes, also later ones",
		Long: offerHelp, Example: "  streamgate series offer 7vq3... --url https://yard.example/courses",
	}, func(series string) string { return client.Path("/v1/series/%s/offer", series) })
}

func passesOfferCmd(api *kit.API) *cobra.Command {
	cmd := &cobra.Command{Use: "offer CONTRACT", Short: "Set the offer for all videos of a pass, also later ones",
		Long: offerHelp, Example: "  streamgate passes offer 0xe7f1… --url https://yard.example/courses"}
	chain := cmd.Flags().Uint64("chain", 0, "`ID` of the chain, for a contract that was not made here")
	return newOfferCmd(api, cmd, func(contract string) string {
		return client.Path("/v1/passes/%s/offer", contract) + fmt.Sprintf("?chain=%d", *chain)
	})
}

func (o *offerCommand) run(name, path string) error {
	isChange := slices.ContainsFunc([]string{"url", "words", "sale"}, o.cmd.Flags().Changed)
	if o.remove && isChange {
		return kit.Usagef("--remove cannot be combined with other flags")
	}
	sales, err := parseSales(o.sales)
	if err != nil {
		return err
	}
	if !isChange && !o.remove {
		return o.api.CallAndPrint(o.cmd.Context(), http.MethodGet, path)
	}

	return o.api.With(func(c *client.Client) error {
		var next offerBody
		if isChange {
			if next, err = o.changed(c, path, sales); err != nil {
				return err
			}
		}
		return o.store(c, name, path, next)
	})
}

func parseSales(flags []string) (out []offerSale, _ error) {
	for _, s := range flags {
		if s == "" {
			continue
		}
		chain, contract, ok := strings.Cut(s, ":")
		id, err := strconv.ParseUint(chain, 10, 64)
		if !ok || err != nil {
			return nil, kit.Usagef("--sale %q: want CHAIN:CONTRACT, such as 8453:0xe7f1…", s)
		}
		out = append(out, offerSale{id, contract})
	}
	return out, nil
}

// readOffer returns an empty offer if there is none.
func readOffer(ctx context.Context, c *client.Client, path string) (offer offerBody, _ error) {
	if err := c.Call(ctx, http.MethodGet, path, nil, &offer); err != nil && fault.KindOf(err) != fault.NotFound {
		return offer, err
	}
	return offer, nil
}

// changed returns the stored offer with the flags in it, and without what it inherits.
func (o *offerCommand) changed(c *client.Client, path string, sales []offerSale) (offerBody, error) {
	stored, err := readOffer(o.cmd.Context(), c, path)
	next, given := offerBody{URL: o.url, Words: o.words, Sales: sales}, o.cmd.Flags().Changed
	if !slices.Contains(stored.Inherited, "url") {
		if !given("url") {
			next.URL = stored.URL
		}
		if !given("words") && next.URL != "" {
			next.Words = stored.Words
		}
	}
	if !given("sale") && !slices.Contains(stored.Inherited, "sales") {
		next.Sales = stored.Sales
	}
	return next, err
}

// store replaces an offer, and prints the result.
func (o *offerCommand) store(c *client.Client, name, path string, next offerBody) error {
	ctx := o.cmd.Context()
	raw, err := json.RawMessage("{}"), error(nil)
	switch isVideo := strings.HasPrefix(path, "/v1/videos/"); {
	case !isVideo:
		err = c.Call(ctx, http.MethodPatch, path, next, &raw)
	case next.URL != "" || next.Words != "" || len(next.Sales) > 0:
		err = c.Call(ctx, http.MethodPut, path, next, &raw)
	default:
		err = c.Call(ctx, http.MethodDelete, path, nil, nil)
		if o.api.JSON {
			return err
		}
	}
	if err != nil {
		return err
	}
	var answer offerBody
	if err := json.Unmarshal(raw, &answer); err != nil {
		return err
	}
	for _, w := range answer.Warnings {
		fmt.Fprintln(o.api.Err, w.Detail)
	}
	if o.api.JSON {
		return kit.PrintJSON(o.api.Out, raw)
	}
	if offered, err := readOffer(ctx, c, path); err == nil && len(offered.Inherited)+len(offered.Plans) > 0 {
		next = offered
	} else if next.URL == "" { // a pass still has its price by card
		next.URL, next.Words = answer.URL, answer.Words
	}
	return o.print(name, next)
}

func (o *offerCommand) print(name string, offer offerBody) error {
	if offer.URL == "" && len(offer.Sales) == 0 {
		_, err := fmt.Fprintf(o.api.Out, "Refused viewers of %s are offered nothing.\n", kit.Printable(name))
		return err
	}
	fmt.Fprintf(o.api.Out, "Refused viewers of %s are now offered:\n", kit.Printable(name))
	tw := kit.NewTable(o.api.Out)
	if offer.URL != "" {
		fmt.Fprintf(tw, "  page\t%s\n", kit.Printable(offer.URL))
	}
	if offer.Words != "" {
		fmt.Fprintf(tw, "  words\t%s\n", kit.Printable(offer.Words))
	}
	for _, s := range offer.Sales {
		fmt.Fprintf(tw, "  sale\t%s on chain %d\n", kit.Cell(s.Contract), s.Chain)
	}
	if len(offer.Inherited) > 0 {
		fmt.Fprintf(tw, "  inherited\t%s, from its series or pass\n", kit.Printable(strings.Join(offer.Inherited, " and ")))
	}
	for _, p := range offer.Plans {
		if p.Every != "" {
			p.Price += " a " + p.Every
		}
		if p.Kind == model.CardPlan {
			fmt.Fprintf(tw, "  by card\t%s: %s\n", kit.Printable(p.PassName), kit.Printable(p.Price))
		}
	}
	return tw.Flush()
}
