package cli

import (
	"fmt"
	"math/big"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

func contractSellCmd(d Deps, f *txFlags) *cobra.Command {
	what := Sell{}
	var creator, until, token string
	var confirm *kit.Prompt
	cmd := &cobra.Command{Use: "sell PASS_CONTRACT", Short: "Give away or sell passes, which refused viewers can get in the player", Args: cobra.ExactArgs(1),
		Long: `Deploy a sale of passes and let it mint them. The signer must be an admin of the pass
contract. The terms never change; 'end-sale' ends the sale, 'collect' gets the money.

Then offer it to refused viewers: streamgate video offer VIDEO --sale CHAIN:CONTRACT`,
		Example: `  streamgate contract sell 0x5FbD… --number 200 --key-file key.hex                     # free, one for each wallet
  streamgate contract sell 0x5FbD… --number 50 --price 0.02 --ends 2027-01-01T00:00:00Z --key-file key.hex`,
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if what.Pass, what.Creator, err = f.parsePayee(args[0], creator); err != nil {
				return err
			}
			if what.Number == 0 {
				return kit.Usagef("missing --number: how many passes there are")
			}
			if until != "" {
				if what.Ends, err = time.Parse(time.RFC3339, until); err != nil || !what.Ends.After(time.Now()) {
					return kit.Usagef("--ends %q: want a time in the future, such as 2027-01-01T00:00:00Z", until)
				}
			}
			if err := kit.ParseAddress("--token", token, &what.Token); err != nil {
				return err
			}
			amount, symbol := evm.SplitPrice(what.Price)
			if token != "" && symbol == "" {
				return kit.Usagef("--token needs a price with the token's symbol, such as '9 USDT'")
			}
			terms := shop.SaleSummary{Number: what.Number, Creator: creator, Opens: "its videos", Price: amount + " " + symbol}
			wei, isCoins := evm.ParseCoins(what.Price) // Sell refuses anything but these two
			if isCoins {
				terms.Price = shop.CoinPrice(wei, "the chain's coin")
			}
			if !cmd.Flags().Changed("per-wallet") {
				what.PerWallet = model.DefaultPerWallet(terms.Price != "", what.Lasts > 0, what.Number)
			}
			if isCoins || symbol != "" {
				if err := shop.AskBeforeSelling(cmd.Context(), confirm, terms); err != nil {
					return err
				}
			}
			sent, err := d.Contracts.Sell(cmd.Context(), f.onlyChain(), what)
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, sent.Contract)
		}}
	cmd.Flags().Uint32Var(&what.Number, "number", 0, "how many passes there are")
	cmd.Flags().Uint32Var(&what.PerWallet, "per-wallet", 0, shop.PerWalletHelp)
	cmd.Flags().StringVar(&what.Price, "price", "0", "price of a pass in the chain's coin, or in a token, such as '9 USDC'")
	cmd.Flags().StringVar(&token, "token", "", "`ADDRESS` of the price's token, unless that is Circle's USDC")
	cmd.Flags().StringVar(&until, "ends", "", "`TIME` at which the sale ends (default: never)")
	cmd.Flags().DurationVar(&what.Lasts, "lasts", 0, "how long a pass is valid, such as 720h (default: for ever)")
	cmd.Flags().Uint64Var(&what.FirstID, "first-id", 1, "token id of the first pass; existing ids are skipped")
	cmd.Flags().StringVar(&creator, "creator", "", "`ADDRESS` that ends the sale and gets the money (default: the signer's)")
	confirm = kit.Confirming(d.Keyboard, &f.json, cmd)
	return cmd
}

func contractSaleCmd(d Deps, f *txFlags) *cobra.Command {
	var wallet string
	cmd := &cobra.Command{Use: "sale SALE", Short: "Show a sale: its terms, what is left, and the money in it", Args: cobra.ExactArgs(1),
		Example: "  streamgate contract sale 0xe7f1… --rpc https://base.example",
		RunE: func(cmd *cobra.Command, args []string) error {
			var contract, w model.Address
			if err := kit.ParseAddress("SALE", args[0], &contract); err != nil {
				return err
			}
			if err := kit.ParseAddress("--wallet", wallet, &w); err != nil {
				return err
			}
			s, err := d.Contracts.Sale(cmd.Context(), f.onlyChain().RPC, contract, w)
			if err != nil {
				return chainError(err)
			}
			return f.print(d, s, describeSale(s))
		}}
	cmd.Flags().StringVar(&wallet, "wallet", "", "also tell whether this `WALLET` can get a pass")
	ignoreFlags(cmd, signingFlags...)
	return cmd
}

// describeSale writes a sale for people.
func describeSale(s model.Sale) string {
	price, balance := "free", coins(s.Balance)
	switch p := s.TokenPrice; {
	case s.IsForToken():
		price, balance = evm.TokenAmount(p.Amount, p.Currency)+" each", evm.TokenAmount(s.TokenBalance, p.Currency)
	case s.Price != "0":
		price = coins(s.Price) + " each"
	}
	text := fmt.Sprintf("%d of %d passes of %s are left, %s, %d for each wallet; %s to collect",
		s.Supply-min(s.Sold, s.Supply), s.Supply, evm.Checksum(s.Pass), price, s.PerWallet, balance)
	switch {
	case s.Ended:
		text += "; ended by its creator"
	case !s.CanMint:
		text += fmt.Sprintf("; it cannot mint: streamgate contract grant-role %s minter %s", evm.Checksum(s.Pass), evm.Checksum(s.Contract))
	case !s.Ends.IsZero():
		text += "; ends at " + s.Ends.Format(time.RFC3339)
	}
	return text
}

// coins writes an amount of wei in the chain's coin.
func coins(wei string) string {
	n, ok := new(big.Int).SetString(wei, 10)
	if !ok {
		return "an unknown amount"
	}
	return evm.Coins(n) + " coins"
}

func contractEndSaleCmd(d Deps, f *txFlags) *cobra.Command {
	return &cobra.Command{Use: "end-sale SALE", Short: "End a sale permanently", Args: cobra.ExactArgs(1),
		Example: "  streamgate contract end-sale 0xe7f1… --key-file key.hex",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, _, err := f.parseTarget(args[0], "")
			if err != nil {
				return err
			}
			sent, err := d.Contracts.EndSale(cmd.Context(), f.onlyChain(), contract)
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, "ended the sale "+evm.Checksum(contract))
		}}
}

func contractCollectCmd(d Deps, f *txFlags) *cobra.Command {
	var to string
	cmd := &cobra.Command{Use: "collect SALE", Short: "Send the money of a sale to the signer or another account", Args: cobra.ExactArgs(1),
		Example: "  streamgate contract collect 0xe7f1… --key-file key.hex\n  streamgate contract collect 0xe7f1… --to 0x7099… --key-file key.hex",
		RunE: func(cmd *cobra.Command, args []string) error {
			contract, account, err := f.parsePayee(args[0], to)
			if err != nil {
				return err
			}
			sent, err := d.Contracts.CollectSale(cmd.Context(), f.onlyChain(), contract, account)
			if err != nil {
				return txError(err)
			}
			return f.printSent(d, sent, "collected the money of the sale "+evm.Checksum(contract))
		}}
	cmd.Flags().StringVar(&to, "to", "", "`ADDRESS` that gets the money (default: the signer's)")
	return cmd
}

// parsePayee is parseTarget for an account that gets money. It refuses the zero address, which would pass for the default.
func (f *txFlags) parsePayee(contract, payee string) (c, a model.Address, err error) {
	c, a, err = f.parseTarget(contract, payee)
	if err == nil && payee != "" && a.IsZero() {
		err = kit.Usagef("nobody owns the zero address, so it could never collect the money: name your own wallet")
	}
	return c, a, err
}
