package erc1271

import (
	"context"
	"time"

	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Under EIP-8037, the validator's gas for a factory covers a proxy, but no longer a wallet with
// over 2 KB of code or 30 storage slots. Those get a second, large check. A hostile factory can spend
// all of its gas on computation, so large checks run one at a time and have their own budget.

const (
	// largeCallGas is the gas limit of a large check. The large validator limits itself to
	// 32,500,000; the rest is for nodes that keep part of the limit in a reservoir for state.
	largeCallGas = 40_000_000
	// largeGasPerSecond is the gas that large checks may use at a provider, after a burst of one
	// largeCallGas. An honest one counts 1,000,000 to 20,000,000.
	largeGasPerSecond = 20_000_000
	// maxLargeChecks bounds the large checks that run or wait. Each occupies one of the 16 places
	// that a watcher has for logins, and must leave most of them to ordinary wallets.
	maxLargeChecks = 4
)

// largeChecks limits the large checks of one chain.
type largeChecks struct {
	admitted chan struct{} // holds a token for each check that runs or waits
	running  chan struct{} // holds a token while a check runs
	budget   *rate.Limiter // charged after a check, so it may be overdrawn by one
}

func newLargeChecks() largeChecks {
	return largeChecks{
		admitted: make(chan struct{}, maxLargeChecks),
		running:  make(chan struct{}, 1),
		budget:   rate.NewLimiter(largeGasPerSecond, largeCallGas),
	}
}

// begin waits for at most callTimeout until a check may run. If it reports true, the caller must call end.
func (l largeChecks) begin(ctx context.Context) bool {
	select {
	case l.admitted <- struct{}{}:
	default:
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	select {
	case l.running <- struct{}{}:
	case <-ctx.Done():
		<-l.admitted
		return false
	}
	if l.budget.WaitN(ctx, callOverheadGas) != nil {
		l.end(0)
		return false
	}
	return true
}

// end charges the gas that a check used, and lets the next one run.
func (l largeChecks) end(gas uint32) {
	l.budget.ReserveN(time.Now(), int(min(gas, largeCallGas)))
	<-l.running
	<-l.admitted
}

// namesFactory reports whether a voucher has a call that could deploy its account (ERC-6492).
func namesFactory(v model.Voucher) bool {
	w, wrapped, err := sig.Unwrap(v.Signature)
	return err == nil && wrapped && w.Factory != v.Wallet
}

// callLarge makes a large check, unless its result is cached. The error is Stale if the chain's
// large checks are at capacity.
func (k *Checker) callLarge(ctx context.Context, r *trackedChain, v model.Voucher, at model.BlockRef) (result, error) {
	key := resultKey{block: at.Hash, id: v.ID(), large: true}
	if a, ok := k.results.Get(key); ok {
		return a, nil
	}
	code, err := sig.LargeValidatorCall(v)
	if err != nil {
		return result{}, err
	}
	if !r.large.begin(ctx) {
		return result{}, fault.New("chain/login/erc1271.callLarge", fault.Stale,
			"%v: checks of large undeployed wallets are at capacity", r.chain.Chain())
	}
	used := uint32(largeCallGas) // unless the validator reports it
	defer func() { r.large.end(used) }()

	results, err := k.read(ctx, r, []rpc.Call{{Block: at.Hash, Data: code, Gas: largeCallGas}})
	if err != nil {
		return result{}, err
	}
	answer := decodeResult(results[0])
	if answer.err != nil {
		return result{}, answer.err
	}
	used = answer.gas
	k.results.Add(key, answer.result)
	return answer.result, nil
}
