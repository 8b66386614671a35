package codec

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Limits of the details of a refusal.
const (
	MaxSales        = 8 // that a question names
	maxRequirements = 32
	maxListedIDs    = 32
	maxDecimals     = 255
)

// SaleRef encodes the reference to a sale.
func SaleRef(s model.SaleRef) *v1.SaleRef {
	return &v1.SaleRef{Chain: uint64(s.Chain), Contract: s.Contract[:]}
}

// SaleRefOf decodes the reference to a sale.
func SaleRefOf(m *v1.SaleRef) (s model.SaleRef, err error) {
	s.Chain = model.ChainID(m.GetChain())
	s.Contract, err = AddressOf(m.GetContract())
	return s, err
}

// SaleRefsOf decodes the sales that a question names, at most MaxSales.
func SaleRefsOf(in []*v1.SaleRef) ([]model.SaleRef, error) {
	if len(in) > MaxSales {
		return nil, fault.New("proto/codec.SaleRefsOf", fault.TooLarge, "%d sales, limit %d", len(in), MaxSales)
	}
	return eachOf(in, SaleRefOf)
}

// SaleRefs encodes the first MaxSales sales.
func SaleRefs(in []model.SaleRef) []*v1.SaleRef { return each(in[:min(len(in), MaxSales)], SaleRef) }

// RefusalDetails encodes the details of a refusal.
func RefusalDetails(d model.RefusalDetails) *v1.DescribeReply {
	m := &v1.DescribeReply{Rules: each(d.Rules[:min(len(d.Rules), maxRequirements)], requirement), Omitted: uint32(d.Omitted)}
	for _, s := range d.Sales[:min(len(d.Sales), MaxSales)] {
		if s.IsForToken() {
			m.TokenSales = append(m.TokenSales, tokenSale(s))
		} else {
			m.Sales = append(m.Sales, sale(s))
		}
	}
	return m
}

// RefusalDetailsOf decodes the details of a refusal.
func RefusalDetailsOf(m *v1.DescribeReply) (d model.RefusalDetails, err error) {
	const op = "proto/codec.RefusalDetailsOf"
	sales := len(m.GetSales()) + len(m.GetTokenSales())
	if len(m.GetRules()) > maxRequirements || sales > MaxSales {
		return d, fault.New(op, fault.TooLarge, "%d rules, limit %d; %d sales, limit %d", len(m.GetRules()), maxRequirements, sales, MaxSales)
	}
	d.Omitted = int(m.GetOmitted())
	if d.Rules, err = eachOf(m.GetRules(), requirementOf); err != nil {
		return d, err
	}
	if d.Sales, err = eachOf(m.GetSales(), saleOf); err != nil {
		return d, err
	}
	forTokens, err := eachOf(m.GetTokenSales(), tokenSaleOf)
	d.Sales = append(d.Sales, forTokens...)
	return d, err
}

func requirement(r model.Requirement) *v1.Requirement {
	return &v1.Requirement{Rule: clip(r.Rule), Chain: uint64(r.Chain), Contract: r.Contract[:], TokenIds: each(r.TokenIDs[:min(len(r.TokenIDs), maxListedIDs)], clip),
		Name: clip(r.Name), Symbol: clip(r.Symbol), Decimals: uint32(r.Decimals), Held: clip(r.Held), Needed: clip(r.Needed),
		Enough: r.Enough, Reason: clip(r.Reason),
		EndedAtSeconds: unixSeconds(r.EndedAt)}
}

func requirementOf(m *v1.Requirement) (r model.Requirement, err error) {
	if len(m.GetTokenIds()) > maxListedIDs || m.GetDecimals() > maxDecimals {
		return r, fault.New("proto/codec.requirementOf", fault.TooLarge, "%d token ids, limit %d; %d decimals, limit %d", len(m.GetTokenIds()), maxListedIDs, m.GetDecimals(), maxDecimals)
	}
	r = model.Requirement{Rule: clip(m.GetRule()), Chain: model.ChainID(m.GetChain()), TokenIDs: each(m.GetTokenIds(), clip), Name: clip(m.GetName()), Symbol: clip(m.GetSymbol()),
		Decimals: int(m.GetDecimals()), Held: clip(m.GetHeld()), Needed: clip(m.GetNeeded()), Enough: m.GetEnough(), Reason: clip(m.GetReason()),
		EndedAt: timeOfSeconds(m.GetEndedAtSeconds())}
	r.Contract, err = AddressOf(m.GetContract())
	return r, err
}

func sale(s model.Sale) *v1.Sale {
	m := &v1.Sale{Ref: SaleRef(s.SaleRef), Pass: s.Pass[:], PassName: clip(s.PassName), Price: clip(s.Price), Supply: s.Supply, Sold: s.Sold, PerWallet: s.PerWallet, Taken: s.Taken,
		Lasts: s.LastsSeconds, Ended: s.Ended, CanMint: s.CanMint, Open: s.Open, Creator: s.Creator[:], Balance: clip(s.Balance), Coins: clip(s.Coins)}
	m.ReadAt = unixSeconds(s.ReadAt)
	if !s.Ends.IsZero() {
		m.Ends = s.Ends.Unix()
	}
	return m
}

func saleOf(m *v1.Sale) (s model.Sale, err error) {
	s = model.Sale{PassName: clip(m.GetPassName()), Price: clip(m.GetPrice()), Supply: m.GetSupply(), Sold: m.GetSold(), PerWallet: m.GetPerWallet(), Taken: m.GetTaken(),
		LastsSeconds: m.GetLasts(), Ended: m.GetEnded(), CanMint: m.GetCanMint(), Open: m.GetOpen(), Balance: clip(m.GetBalance()), Coins: clip(m.GetCoins())}
	s.ReadAt = timeOfSeconds(m.GetReadAt())
	if m.GetEnds() != 0 {
		s.Ends = time.Unix(m.GetEnds(), 0).UTC()
	}
	if s.SaleRef, err = SaleRefOf(m.GetRef()); err != nil {
		return s, err
	}
	if s.Pass, err = AddressOf(m.GetPass()); err != nil {
		return s, err
	}
	s.Creator, err = AddressOf(m.GetCreator())
	return s, err
}

func tokenSale(s model.Sale) *v1.TokenSale {
	p := s.TokenPrice
	return &v1.TokenSale{Sale: sale(s), Token: p.Token[:], Symbol: clip(p.Symbol), Decimals: uint32(p.Decimals), Price: clip(p.Amount),
		Balance: clip(s.TokenBalance), Funds: clip(s.Funds), Allowance: clip(s.Allowance), Obstacle: clip(string(s.Obstacle)),
		DomainName: clip(s.DomainName), DomainVersion: clip(s.DomainVersion)}
}

func tokenSaleOf(m *v1.TokenSale) (s model.Sale, err error) {
	if s, err = saleOf(m.GetSale()); err != nil {
		return s, err
	}
	token, err := AddressOf(m.GetToken())
	if err != nil || token.IsZero() || m.GetDecimals() > maxDecimals {
		return s, fault.New("proto/codec.tokenSaleOf", fault.Invalid, "token %x with %d decimals", token, m.GetDecimals())
	}
	s.Price, s.Balance = "", ""
	s.TokenPrice = model.TokenPrice{Amount: clip(m.GetPrice()),
		Currency: model.Currency{Token: token, Symbol: clip(m.GetSymbol()), Decimals: int(m.GetDecimals())}}
	s.TokenState = model.TokenState{TokenBalance: clip(m.GetBalance()), Funds: clip(m.GetFunds()), Allowance: clip(m.GetAllowance()),
		Obstacle: model.Obstacle(clip(m.GetObstacle())), DomainName: clip(m.GetDomainName()), DomainVersion: clip(m.GetDomainVersion())}
	return s, nil
}
