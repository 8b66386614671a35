package shop

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// awaitSaleFor is how long `passes sell` waits for the operator's transactions.
const awaitSaleFor = 8 * time.Minute

// PerWalletHelp describes the flag --per-wallet.
const PerWalletHelp = "limit of passes per wallet (default: none for a paid pass that expires, otherwise 1)"

// passSale is a sale, as far as `passes sell` reads it.
type passSale struct {
	Contract string `json:"contract"`
	State    string `json:"state"`
	Detail   string `json:"detail,omitempty"`
}

func passesSellCmd(api *kit.API) *cobra.Command {
	var number, perWallet uint32
	var price, creator, ends string
	var lasts time.Duration
	var confirm *kit.Prompt
	var byCard cardSaleFlags
	cmd := &cobra.Command{Use: "sell CONTRACT", Short: "Sell or give away passes on the watch pages of their videos",
		Long: `Start a sale, offer it with all videos of the pass, also later ones, and print its address.
Only the creator's wallet can collect the money, in the studio or with 'contract collect'.
With --card, buyers pay through your Stripe account, and the command prints the page on which they do.`,
		Args: cobra.ExactArgs(1), Example: `  streamgate passes sell 0xe7f1… --number 50 --price 0.02 --creator 0x5aAe…
  streamgate passes sell 0xe7f1… --number 50 --price '9 USDC' --creator 0x5aAe…
  streamgate passes sell 0xe7f1… --card --price '9 EUR' --every month`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := byCard.check(cmd); err != nil {
				return err
			}
			if byCard.card {
				return byCard.sell(cmd.Context(), api, args[0], price, lasts)
			}
			amount, symbol := evm.SplitPrice(price)
			wei, isCoins := evm.ParseCoins(price)
			switch {
			case !isCoins && symbol == "":
				return kit.Usagef("--price %q: want an amount of the chain's coin, such as 0.02, or of a token, such as '9 USDC'", price)
			case number == 0:
				return kit.Usagef("missing --number: how many passes are for sale")
			case (symbol != "" || wei.Sign() > 0) && creator == "":
				return kit.Usagef("missing --creator: the wallet that collects the money")
			}
			in := map[string]any{"number": number, "creator": creator}
			if cmd.Flags().Changed("per-wallet") {
				in["per_wallet"] = perWallet
			}
			if ends != "" {
				at, err := kit.ParseTime("--ends", ends)
				if err != nil {
					return err
				}
				in["ends_at"] = at
			}
			return api.With(func(c *client.Client) error {
				var pass struct {
					Chain      model.ChainID
					Videos     int `json:"video_count"`
					Currencies []model.Currency
				}
				if confirm.IsWanted() || symbol != "" {
					if err := c.Call(cmd.Context(), "GET", client.Path("/v1/passes/%s", args[0]), nil, &pass); err != nil {
						return err
					}
				}
				terms := SaleSummary{Number: number, Creator: creator, Opens: kit.Counted(pass.Videos, "gated video")}
				if isCoins {
					in["price_wei"] = wei.String()
					terms.Price = CoinPrice(wei, fmt.Sprint("the coin of chain ", pass.Chain))
				} else {
					p, err := tokenPrice(pass.Currencies, amount, symbol)
					if err != nil {
						return err
					}
					in["price"] = p
					terms.Price = evm.TokenAmount(p.Amount, p.Currency)
				}
				if err := AskBeforeSelling(cmd.Context(), confirm, terms); err != nil {
					return err
				}
				made, err := sell(cmd.Context(), api, c, client.Path("/v1/passes/%s/sales", args[0]), withLasts(in, lasts))
				if err != nil {
					return err
				}
				return api.Print(made, made.Contract)
			})
		}}
	cmd.Flags().Uint32Var(&number, "number", 0, "how many passes are for sale")
	cmd.Flags().Uint32Var(&perWallet, "per-wallet", 0, PerWalletHelp)
	cmd.Flags().StringVar(&price, "price", "0", "price of a pass in the chain's coin, in a token such as '9 USDC', or with --card such as '9 EUR'")
	cmd.Flags().StringVar(&creator, "creator", "", "`ADDRESS` of the wallet that collects the money")
	cmd.Flags().StringVar(&ends, "ends", "", "`TIME` at which the sale ends (default: never)")
	lastsFlag(cmd, &lasts)
	byCard.addTo(cmd)
	confirm = api.Confirming(cmd)
	return cmd
}

// tokenPrice converts a price into the smallest unit of a listed currency.
func tokenPrice(listed []model.Currency, amount, symbol string) (model.TokenPrice, error) {
	c, err := evm.FindCurrency(listed, symbol)
	if err != nil {
		return model.TokenPrice{}, kit.Usagef("--price: %v. A price in the chain's coin has no unit, and one by card needs --card", err)
	}
	units, err := evm.ParseUnits(amount, c.Decimals)
	if err != nil {
		return model.TokenPrice{}, kit.Usagef("--price: %v", err)
	}
	if units.Sign() == 0 {
		return model.TokenPrice{}, kit.Usagef("--price: free passes need no token: use --price 0")
	}
	return model.TokenPrice{Amount: units.String(), Currency: c}, nil
}

// SaleSummary is what a creator confirms before a sale starts.
type SaleSummary struct {
	Price   string // with its unit; empty for free passes
	Number  uint32
	Creator string
	Opens   string // what a pass opens
}

// CoinPrice writes the price of a SaleSummary.
func CoinPrice(wei *big.Int, coin string) string {
	if wei.Sign() == 0 {
		return ""
	}
	return evm.Coins(wei) + " in " + coin
}

// AskBeforeSelling warns about the wallet, in scripts too, and asks.
func AskBeforeSelling(ctx context.Context, p *kit.Prompt, s SaleSummary) error {
	if s.Price == "" {
		return p.Ask(ctx, fmt.Sprintf("The price is 0, so anybody can take one of %d passes and watch %s.", s.Number, s.Opens))
	}
	if s.Creator != "" {
		fmt.Fprintln(p.Err(), kit.Printable("warning: only "+s.Creator+
			" can collect the money, so do not use an address at an exchange or the account of a passkey"))
	}
	return p.Ask(ctx, fmt.Sprintf("Each of %d passes costs %s, and the money goes to %s. That cannot be changed later.",
		s.Number, s.Price, cmp.Or(s.Creator, "the signer")))
}

// sell starts a sale, waits until it is open, and offers it.
func sell(ctx context.Context, api *kit.API, c *client.Client, path string, terms any) (made passSale, err error) {
	const op = "internal/cli/shop.sell"
	if err := c.Call(ctx, "POST", path, terms, &made); err != nil {
		return made, err
	}
	for end := time.After(awaitSaleFor); made.State == "preparing"; {
		select {
		case <-ctx.Done():
			return made, ctx.Err()
		case <-end:
			return made, fault.New(op, fault.Unavailable, "the sale %s is not open yet (%s): offer it later in the studio",
				made.Contract, cmp.Or(made.Detail, "the chain is slow"))
		case <-time.After(time.Second):
		}
		var list struct {
			Sales      []passSale
			TokenSales []passSale `json:"token_sales"`
		}
		if err := c.Call(ctx, "GET", path, nil, &list); err != nil {
			return made, err
		}
		all := slices.Concat(list.Sales, list.TokenSales)
		if i := slices.IndexFunc(all, func(s passSale) bool { return s.Contract == made.Contract }); i >= 0 {
			made = all[i]
		}
	}
	if made.State != "open" {
		return made, fault.New(op, fault.Conflict, "the sale is not open: %s", cmp.Or(made.Detail, made.State))
	}
	var offers struct {
		Added, Full int
		Warnings    []struct{ Detail string }
	}
	if err := c.Call(ctx, "POST", path+client.Path("/%s", made.Contract)+":offer", nil, &offers); err != nil {
		return made, err
	}
	fmt.Fprintf(api.Err, "added to the offer of %s\n", kit.Counted(offers.Added, "video"))
	if offers.Full > 0 {
		fmt.Fprintf(api.Err, "skipped %s with four other sales\n", kit.Counted(offers.Full, "video"))
	}
	for _, w := range offers.Warnings {
		fmt.Fprintln(api.Err, kit.Printable(w.Detail))
	}
	return made, nil
}

func passesEndSaleCmd(api *kit.API) *cobra.Command {
	return &cobra.Command{Use: "end-sale CONTRACT SALE", Short: "End a sale, and release its unsold passes",
		Args: cobra.ExactArgs(2), Example: "  streamgate passes end-sale 0xe7f1… 0x9fE4…",
		RunE: func(cmd *cobra.Command, args []string) error {
			route := client.Path("/sales/%s", args[1]) + ":end"
			return passCall(cmd.Context(), api, args[0], route, nil, saying("the sale is being ended"))
		}}
}
