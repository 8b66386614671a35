package origin

import (
	"context"
	"math/big"
	"strings"
	"sync"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/access/passes"
	"github.com/streamgate/streamgate/origin/access/sponsor"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/edgeapi"
)

// buildPayers prepares the operator's key and its daily budget, with which viewers and creators without coins get
// passes. They stay nil if the operator has not set a key and limits.
func (r *role) buildPayers() error {
	c := r.Conf.Origin.Claims
	if c.KeyFile == "" {
		return nil
	}
	raw, err := textfile.ReadFile(c.KeyFile)
	if err != nil {
		return fault.As("origin.claims.key_file", fault.Invalid, err)
	}
	key, err := operator.KeyFromHex(strings.TrimSpace(string(raw)))
	if err != nil {
		return fault.As("origin.claims.key_file", fault.Invalid, err)
	}
	limits, err := c.Limits()
	if err != nil {
		return err
	}
	for _, chain := range r.Conf.Chains {
		if limits[chain.ID] != nil {
			r.payers = append(r.payers, &payer{key: key, urls: chain.RPC, chain: chain.ID})
		}
	}
	r.budget, err = sponsor.NewBudget(r.rows.Bucket("sponsor"), limits)
	return err
}

// buildSponsor builds the service that pays the gas for viewers' claims; nil if none is configured.
func (r *role) buildSponsor() (edgeapi.Claims, error) {
	if len(r.payers) == 0 {
		return nil, nil
	}
	payers := map[model.ChainID]sponsor.Payer{}
	for _, p := range r.payers {
		payers[p.chain] = p
	}
	c := r.Conf.Origin.Claims
	s, err := sponsor.New(sponsor.Config{Payers: payers, Budget: r.budget, PerWallet: c.PerWallet, PerAddress: c.PerAddress}, r.catalog, r.Log)
	if err != nil {
		return nil, err
	}
	r.parts.AddService("sponsored claims", s.Run)
	return s, nil
}

// buildPasses builds the service that creates passes for creators; nil if no payer is configured.
func (r *role) buildPasses() (api.Passes, error) {
	if len(r.payers) == 0 {
		return nil, nil
	}
	cfg := passes.Config{Payers: map[model.ChainID]passes.Payer{}, Budget: r.budget, Store: r.rows.Bucket("passes"), Log: r.Log}
	for _, p := range r.payers {
		cfg.Payers[p.chain] = passPayer{p}
		cfg.Chains = append(cfg.Chains, p.chain)
	}
	s, err := passes.New(cfg)
	if err != nil {
		return nil, err
	}
	r.passes = s
	r.parts.AddService("passes for creators", s.Run)
	return s, nil
}

// closePayers ends the connections of the operator's key when the origin stops.
func (r *role) closePayers() error {
	for _, p := range r.payers {
		p.close()
	}
	return nil
}

// payer implements origin/access/sponsor.Payer for one chain. It connects when it is first needed, to the first
// provider that answers.
type payer struct {
	key   operator.Key
	urls  []string
	chain model.ChainID

	mu        sync.Mutex // guards connected
	connected *operator.Operator
}

func (p *payer) connect(ctx context.Context) (*operator.Operator, error) {
	const op = "node/origin.connect"
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.connected != nil {
		return p.connected, nil
	}
	failed := fault.New(op, fault.Unavailable, "no provider of chain %d answers", p.chain)
	for _, u := range p.urls {
		o, err := operator.New(ctx, u, p.key)
		if err != nil {
			continue // the error may contain the URL, which may have an API key
		}
		if o.Chain() != p.chain {
			o.Close()
			failed = fault.New(op, fault.Unavailable, "a provider in chains[].rpc of chain %d is for chain %d", p.chain, o.Chain())
			continue
		}
		p.connected = o
		return o, nil
	}
	return nil, failed
}

// close ends the connection, if there is one.
func (p *payer) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.connected != nil {
		p.connected.Close()
		p.connected = nil
	}
}

// Sale returns the state of a sale.
func (p *payer) Sale(ctx context.Context, contract, wallet model.Address) (model.Sale, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return model.Sale{}, err
	}
	return o.Sale(ctx, contract, wallet)
}

// Pay sends the transaction of a claim.
func (p *payer) Pay(ctx context.Context, c model.SignedClaim, approve func(*big.Int) error, sent func(string)) (*big.Int, uint64, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return new(big.Int), 0, err
	}
	cost, block, err := o.Claim(ctx, sale.Claim{Sale: c.SaleRef, Wallet: c.Wallet, Deadline: c.Deadline, Signature: c.Signature}, approve, func(h model.Hash) { sent(h.String()) })
	return cost, block.Number, err
}

// passPayer implements origin/access/passes.Payer for one chain.
type passPayer struct{ *payer }

// AddressOf returns where a collection will be.
func (p passPayer) AddressOf(ctx context.Context, salt model.Hash, name, symbol string) (model.Address, error) {
	return operator.AddressOf(salt, operator.AccessPassCode(name, symbol, p.key.Address())), nil
}

// Deploy makes a collection unless it exists.
func (p passPayer) Deploy(ctx context.Context, salt model.Hash, name, symbol string, approve func(*big.Int) error, sent func(string)) (*big.Int, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return new(big.Int), err
	}
	return o.PayForPasses(ctx, salt, name, symbol, payment(approve, sent))
}

// Mint mints a pass for a wallet.
func (p passPayer) Mint(ctx context.Context, contract model.Address, to model.Wallet, id string, approve func(*big.Int) error, sent func(string)) (*big.Int, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return new(big.Int), err
	}
	return o.PayForMint(ctx, contract, to, id, payment(approve, sent))
}

// OwnerOf returns who has a pass.
func (p passPayer) OwnerOf(ctx context.Context, contract model.Address, id string) (model.Address, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return model.Address{}, err
	}
	return o.OwnerOf(ctx, contract, id)
}

func payment(approve func(*big.Int) error, sent func(string)) operator.Payment {
	return operator.Payment{Approve: approve, Sent: func(h model.Hash) { sent(h.String()) }}
}
