package origin

import (
	"context"
	"strings"
	"sync"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/access/sponsor"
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
	chains := map[model.ChainID]sponsor.Resumer{}
	for _, chain := range r.Conf.Chains {
		if limits[chain.ID] != nil {
			p := &payer{key: key, urls: chain.RPC, chain: chain.ID}
			r.payers, chains[chain.ID] = append(r.payers, p), p
		}
	}
	if len(chains) == 0 {
		return nil
	}
	r.ledger, err = sponsor.NewLedger(sponsor.LedgerConfig{Store: sponsor.Bucket{Bucket: r.rows.Bucket("sponsor")}, Chains: chains, Daily: limits, Log: r.Log})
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
	s, err := sponsor.New(sponsor.Config{Payers: payers, Ledger: r.ledger, PerWallet: c.PerWallet, PerAddress: c.PerAddress}, r.catalog, r.Log)
	if err != nil {
		return nil, err
	}
	r.parts.AddService("sponsored claims", s.Run)
	r.parts.AddService("open payments", r.ledger.Run)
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

// send runs a payment on the connection.
func (p *payer) send(ctx context.Context, pay func(*operator.Operator) (operator.Outcome, error)) (sponsor.Outcome, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return sponsor.Outcome{}, err
	}
	out, err := pay(o)
	return sponsor.Outcome(out), err
}

// Pay sends the transaction of a claim.
func (p *payer) Pay(ctx context.Context, c model.SignedClaim, pay sponsor.Payment) (sponsor.Outcome, error) {
	return p.send(ctx, func(o *operator.Operator) (operator.Outcome, error) {
		return o.Claim(ctx, sale.Claim{Sale: c.SaleRef, Wallet: c.Wallet, Deadline: c.Deadline, Signature: c.Signature}, operator.Payment(pay))
	})
}

// Resume finishes a recorded payment.
func (p *payer) Resume(ctx context.Context, signed [][]byte, pay sponsor.Payment) (sponsor.Outcome, error) {
	o, err := p.connect(ctx)
	if err != nil {
		return sponsor.Outcome{Pending: true}, err
	}
	out, err := o.Resume(ctx, signed, operator.Payment(pay))
	return sponsor.Outcome(out), err
}
