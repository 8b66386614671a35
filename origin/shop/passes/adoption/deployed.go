package adoption

import (
	"cmp"
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// requestsForAddress limits the search for the deployment of one contract, for which somebody waits.
const requestsForAddress = 40

// Request names a collection by its address or by the transaction that has deployed it.
type Request struct {
	Contract    model.Address
	Transaction model.Hash
	By          string // who asked
}

// OnRequest adopts a collection whose deployment is ours, on whichever chain has it, and returns its address. Repeating
// the request changes nothing.
func (s *Service) OnRequest(ctx context.Context, r Request) (model.Address, error) {
	const op = "origin/shop/passes/adoption.OnRequest"
	if r.Contract.IsZero() == r.Transaction.IsZero() {
		return model.Address{}, fault.At(op, fault.Invalid, "/contract", "want either the collection's address or the transaction that deployed it")
	}
	if s.registry.Knows(r.Contract) {
		return r.Contract, nil
	}

	var refusal error
	for _, chain := range s.chains {
		d, err := s.findDeployment(ctx, chain, r)
		if err == nil {
			err = s.fromDeployment(ctx, chain, d, r.By)
		}
		if err == nil {
			return d.Contract, nil
		}
		if fault.KindOf(err) != fault.NotFound {
			refusal = cmp.Or(refusal, err)
		}
	}
	return model.Address{}, cmp.Or(refusal, fault.New(op, fault.NotFound, "none of the chains %v has that contract or transaction", s.chains))
}

func (s *Service) findDeployment(ctx context.Context, chain model.ChainID, r Request) (none model.PassDeployment, _ error) {
	finder := s.cfg.Finders[chain]
	if r.Contract.IsZero() {
		return finder.Deployment(ctx, r.Transaction.String())
	}

	if _, err := finder.Describe(ctx, r.Contract); err != nil {
		return none, err
	}
	_, at, err := finder.NextNonce(ctx)
	if err != nil {
		return none, err
	}
	logs, _, err := finder.DeploymentLogs(ctx, model.DeploymentSearch{Contract: r.Contract, Until: at.Number, MaxRequests: requestsForAddress})
	if err != nil {
		return none, err
	}

	if len(logs) > 0 {
		return finder.DeploymentOf(ctx, logs[0])
	}
	return none, fault.New("origin/shop/passes/adoption", fault.Conflict, "the provider's logs of chain %d do not show the deployment of %s: "+
		"look up the transaction that created it in a block explorer, and name that instead", chain, evm.Checksum(r.Contract))
}

// fromDeployment adopts the collection of a deployment that the operator's key has sent. A salt that this origin has
// signed counts as well: an earlier key has sent it then, or somebody has copied our transaction and got in first.
func (s *Service) fromDeployment(ctx context.Context, chain model.ChainID, d model.PassDeployment, by string) error {
	terms, isSigned := termsInSalt(s.cfg.Key, chain, d)
	if account := s.cfg.Finders[chain].Account(); !isSigned && d.Sender != account {
		return fault.New("origin/shop/passes/adoption", fault.Conflict, "%s was deployed on chain %d by %s, not by the paying key %s",
			evm.Checksum(d.Contract), chain, evm.Checksum(d.Sender), evm.Checksum(account))
	}

	identity := Identity{Chain: chain, Salt: d.Salt, Transaction: d.Transaction, CreatedAt: d.Time.Unix(), Terms: terms}
	return s.adopt(ctx, Proven{Contract: d.Contract, Identity: identity, By: by})
}
