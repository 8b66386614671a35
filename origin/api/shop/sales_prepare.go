package shop

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Transaction is one that the creator's wallet can send as it is. The origin has no key of the creator.
type Transaction struct {
	Chain model.ChainID `json:"chain"`
	To    string        `json:"to"`
	Data  string        `json:"data"` // in hex
	Does  string        `json:"does"`
}

// NewSale is a sale to make.
type NewSale struct {
	Chain model.ChainID
	Pass  model.Address
	passes.Terms
	Key string // the caller and its idempotency key; empty without a key
}

// PreparedSale is where a sale will be, and the transactions that make it, in order.
type PreparedSale struct {
	Chain        model.ChainID `json:"chain"`
	Contract     string        `json:"contract"`
	Transactions []Transaction `json:"transactions"`
}

// SaleActions are the transactions with which a creator changes a sale.
type SaleActions struct {
	End     Transaction `json:"end"`
	Collect Transaction `json:"collect"` // sends the money to the creator
}

// saleTerms are the terms in a request.
type saleTerms struct {
	Creator   string       `json:"creator"`
	PriceWei  string       `json:"price_wei"`
	Price     *priceFields `json:"price"`
	Number    uint32       `json:"number"`
	PerWallet *uint32      `json:"per_wallet"`
	Ends      time.Time    `json:"ends_at"`
	Lasts     int64        `json:"lasts_seconds"`
}

func defaultTerms() saleTerms { return saleTerms{PriceWei: "0"} }

// termsOf completes a request for a sale on a chain. collectionLasts is how long passes are valid unless it says
// otherwise.
func (s *Handlers) termsOf(ctx context.Context, chain model.ChainID, t saleTerms, collectionLasts int64) (passes.Terms, error) {
	creator, err := rest.OptionalWallet("/creator", t.Creator)
	if err != nil {
		return passes.Terms{}, err
	}

	hasWei := strings.Trim(t.PriceWei, "0") != ""
	hasPrice := hasWei || t.Price != nil
	if hasPrice && s.CheckLive != nil && !s.IsTestChain(chain) { // once it is deployed, anybody can pay the contract
		if err := s.CheckLive(); err != nil {
			return passes.Terms{}, err
		}
	}
	if hasPrice && !creator.IsZero() {
		if err := s.Cluster.CheckPayee(ctx, chain, "/creator", creator); err != nil {
			return passes.Terms{}, err
		}
	}

	perWallet := model.DefaultPerWallet(hasPrice, t.Lasts > 0 || collectionLasts > 0, t.Number)
	out := passes.Terms{Creator: creator, Number: t.Number, PerWallet: *cmp.Or(t.PerWallet, &perWallet), Ends: t.Ends, Lasts: t.Lasts}
	switch {
	case t.Price == nil:
		out.Price = t.PriceWei
	case hasWei:
		err = fault.At("origin/api/shop.termsOf", fault.Invalid, "/price", "give either price or price_wei")
	default:
		out.TokenPrice, err = s.tokenPrice(ctx, chain, *t.Price)
	}
	return out, err
}

// saleKey returns the caller and its idempotency key, or nothing without a key.
func saleKey(r *http.Request) string {
	if key := r.Header.Get("Idempotency-Key"); key != "" {
		return account.CallerOf(r.Context()).Actor() + "\n" + key
	}
	return ""
}

// checkSeller fails if the creator's wallet could not collect the money, or could not let a sale mint a pass that was
// made here.
func (s *Handlers) checkSeller(ctx context.Context, sale NewSale) error {
	if s.Passes == nil {
		return nil
	}
	if sale.Price != "0" {
		if err := s.Passes.Sales.CheckPayee(sale.Creator); err != nil {
			return err
		}
	}
	if c, _ := s.Passes.Collections.Get(sale.Pass); c.Contract.IsZero() || c.Chain != sale.Chain {
		return nil
	}
	if admin, err := s.Passes.Sales.IsAdmin(ctx, sale.Pass, sale.Creator); err != nil || admin {
		return err
	}
	return fault.At("origin/api/shop.checkSeller", fault.Conflict, "/pass",
		"only the operator's key can let a sale mint this pass: use POST /v1/passes/%s/sales", evm.Checksum(sale.Pass))
}

// prepareSale answers POST /v1/sales:prepare with the transactions that make a sale.
func (s *Handlers) prepareSale(w http.ResponseWriter, r *http.Request) error {
	in := struct {
		Chain   model.ChainID `json:"chain"`
		Pass    string        `json:"pass"`
		FirstID uint64        `json:"first_id"`
		saleTerms
	}{saleTerms: defaultTerms(), FirstID: 1}
	err := rest.ReadJSON(w, r, &in)
	if err != nil {
		return err
	}
	sale := NewSale{Chain: in.Chain, Key: saleKey(r)}
	if sale.Pass, err = evm.ParseAddress(in.Pass); err != nil {
		return rest.Below("/pass", err)
	}
	if sale.Terms, err = s.termsOf(r.Context(), in.Chain, in.saleTerms, 0); err != nil {
		return err
	}
	sale.FirstID = in.FirstID
	if err := s.checkSeller(r.Context(), sale); err != nil {
		return err
	}
	made, err := s.Cluster.PrepareSale(r.Context(), sale)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, made)
}

// sale answers GET /v1/sales/{contract}?chain=&wallet= with the state of a sale.
func (s *Handlers) sale(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	const op = "origin/api/shop.sale"
	q := r.URL.Query()
	chain, err := strconv.ParseUint(q.Get("chain"), 10, 64)
	if err != nil {
		return fault.At(op, fault.Invalid, "chain", "%.40q: want the id of the sale's chain", q.Get("chain"))
	}
	var wallet model.Wallet
	if q.Has("wallet") {
		if wallet, err = evm.ParseAddress(q.Get("wallet")); err != nil {
			return fault.At(op, fault.Invalid, "wallet", "%s", fault.Detail(err))
		}
	}
	ref := model.SaleRef{Chain: model.ChainID(chain), Contract: contract}
	sales, err := s.Cluster.Sales(r.Context(), []model.SaleRef{ref}, wallet)
	if err != nil {
		return err
	}
	if len(sales) == 0 {
		return fault.New(op, fault.NotFound, "there is no sale at %s on chain %d", evm.Checksum(contract), chain)
	}
	return rest.Send(w, http.StatusOK, struct {
		model.Sale
		Transactions SaleActions `json:"transactions"`
	}{sales[0], s.Cluster.SaleActions(sales[0])})
}
