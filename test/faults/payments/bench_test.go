package payments

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"math/big"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var (
	claims   = flag.Int("claims", 1000, "buyers of the benchmark")
	over     = flag.Duration("over", 0, "the time over which they arrive")
	noBudget = flag.Bool("no-budget", false, "the operator has not told the origin of the provider's limit")
)

const (
	// sellers is how many viewers sell their pass before the rush, and at most during it.
	sellers = 7
	// providerDelay is the round trip to the provider.
	providerDelay = 60 * time.Millisecond
)

// BenchmarkClaims has all buyers open their links at once, at a provider's entry-level plan.
func BenchmarkClaims(b *testing.B) {
	for _, every := range []time.Duration{2 * time.Second, 12 * time.Second} {
		b.Run(every.String(), func(b *testing.B) { benchClaims(b, every) })
	}
}

func benchClaims(b *testing.B, every time.Duration) {
	s := setup{roundTrip: providerDelay, blockTime: every, maxPending: 16, oneProvider: true}
	if !*noBudget {
		s.budget.PerSecond = 25
	}
	w := startWorld(b, s)
	audience := w.seatAudience()
	refunded, orders := w.claimed("refunded", ada), w.links("buyer ", *claims)
	single := w.chain.Mined(w.operator.address)
	singleGas := rpctest.Receipt(b, w.truth, single[len(single)-1].Hash()).GasUsed
	w.providers[0].Set(rpctest.Fault{PerSecond: 25, Delay: providerDelay})
	quiet := audience.sell(b.Context(), audience.viewers[:sellers])

	callsBefore, firstBlock, began := w.saw(`"method"`), w.chain.Head(), time.Now()
	rushing, endRush := context.WithCancel(b.Context())
	var buyers, others sync.WaitGroup
	waits := make([]waited, len(orders))
	for i, o := range orders {
		buyers.Go(func() {
			time.Sleep(*over * time.Duration(i) / time.Duration(len(orders)))
			waits[i] = w.buy(o)
		})
	}
	var busy []time.Duration
	var refund time.Duration
	others.Go(func() { busy = audience.sell(rushing, audience.viewers[sellers:]) })
	others.Go(func() { refund = w.refundAmidBatches(rushing, refunded) })
	buyers.Wait()
	took, calls, blocks := time.Since(began), w.saw(`"method"`)-callsBefore, w.chain.Head()-firstBlock
	endRush()
	others.Wait()
	w.arrived(orders)

	var gas uint64 // with that of the setup and of the first claims, which are minted alone
	mined := w.chain.Mined(w.operator.address)[len(single):]
	for _, tx := range mined {
		if !bytes.Equal(tx.Data(), bindings.NewAccessPass().PackRevoke(refunded.tokenID())) {
			gas += rpctest.Receipt(b, w.truth, tx.Hash()).GasUsed
		}
	}
	var actual, expected []time.Duration
	for _, one := range waits {
		actual = append(actual, one.actual)
		if one.expected > 0 {
			expected = append(expected, one.expected)
		}
	}
	perClaim := float64(calls) / float64(len(orders))
	fmt.Printf("\n%d claims, %v blocks\n", len(orders), every)
	fmt.Printf("  all minted after        %.1f s, in %d blocks and %d transactions\n", took.Seconds(), blocks, len(mined)-1)
	fmt.Printf("  a buyer waits           %s\n  and is told             %s\n", spread(actual), spread(expected))
	fmt.Printf("  provider calls a claim  %.2f, with the watcher's; %d refused\n", perClaim, w.providers[0].Refused())
	fmt.Printf("  gas a pass              %d; a single minting %d\n", gas/uint64(len(orders)), singleGas)
	fmt.Printf("  cut-off without claims  %s\n  and during the rush     %s\n", spread(quiet), spread(busy))
	fmt.Printf("  a refund is burnt after %.1f s\n", refund.Seconds())
	hasAim := *claims == 1000 && *over == 0 && !*noBudget
	tooSlow := every == 2*time.Second && took > 90*time.Second
	if hasAim && (tooSlow || perClaim > 1 || w.providers[0].Refused() > 0) {
		b.Error("the aim is 90 s with 2 s blocks, one call a claim, and none refused")
	}
}

func spread(all []time.Duration) string {
	if len(all) == 0 {
		return "no samples"
	}
	slices.Sort(all)
	median, longest := all[len(all)/2].Round(time.Millisecond), all[len(all)-1].Round(time.Millisecond)
	return fmt.Sprintf("median %v, at most %v (%d samples)", median, longest, len(all))
}

// waited is how long a buyer has waited for the pass, and what the first answer made them expect.
type waited struct{ actual, expected time.Duration }

// buy does what a claim page does, on a connection of its own.
func (w *world) buy(o order) (out waited) {
	browser := w.cluster.NewViewer().HTTP
	defer browser.CloseIdleConnections()
	path, request := "/v1/claims", map[string]string{"secret": o.secret(), "wallet": o.wallet().Hex()}
	for began := time.Now(); time.Since(began) < 10*time.Minute; time.Sleep(time.Second) {
		var answer struct {
			State string
			Wait  float64 `json:"wait_seconds"`
		}
		body, _ := json.Marshal(request)
		response, err := browser.Post(w.origin.Base+path, "application/json", bytes.NewReader(body))
		if err == nil {
			err = json.NewDecoder(response.Body).Decode(&answer)
			_ = response.Body.Close()
		}
		if err != nil || response.StatusCode != http.StatusOK {
			w.t.Errorf("order %s: %v, %v", o.ID, response, err)
			break
		}
		if out.actual = time.Since(began); answer.State == "claimed" {
			break
		}
		if out.expected == 0 {
			out.expected = out.actual + time.Duration(answer.Wait*float64(time.Second))
		}
		path, request = "/v1/claims:read", map[string]string{"secret": o.secret()}
	}
	return out
}

// refundAmidBatches cancels an order once batches are pending, and returns how long its pass took to go.
func (w *world) refundAmidBatches(ctx context.Context, o order) time.Duration {
	for ctx.Err() == nil && len(batches(w.chain.Pending(w.operator.address))) == 0 {
		time.Sleep(50 * time.Millisecond)
	}
	began := time.Now()
	w.inBackground(func() error { return w.cancel(o.ID) })
	for time.Since(began) < 10*time.Minute && w.ownerOf(o) != (common.Address{}) {
		time.Sleep(50 * time.Millisecond)
	}
	return time.Since(began)
}

// audience is viewers who watch a video with passes of the collection.
type audience struct {
	*world
	heads   *harness.Heads
	viewers []watching
}

type watching struct {
	account
	pass   order
	states <-chan model.SessionInfo
}

func (w *world) seatAudience() audience {
	edge, err := w.cluster.Add("edge-1", netlab.Loopback, model.EdgeRole)
	w.must(err)
	w.must(w.cluster.Start(w.t.Context()))
	gate := fmt.Appendf(nil, `{"erc5643":{"chain":%d,"contract":"%s"}}`, harness.ChainID, w.pass)
	video, err := w.cluster.Publish(w.t.Context(), harness.TinyFilm(w.t), "Show", gate)
	w.must(err)
	w.cluster.Video = string(video)
	a := audience{world: w, viewers: make([]watching, 2*sellers)}
	a.heads, err = harness.FollowHeads(w.t.Context(), w.chain.URL())
	w.must(err)
	w.t.Cleanup(a.heads.Close)
	for i := range a.viewers {
		v := &a.viewers[i]
		v.account = w.newAccount()
		w.chain.Fund(v.address, big.NewInt(params.Ether))
		v.pass = w.claim(fmt.Sprint("viewer ", i), v.address)
	}
	for i, v := range a.viewers {
		w.awaitOrder(v.pass.ID, "claimed")
		wallet := harness.Wallet{Address: v.address.Hex(), Key: fmt.Sprintf("%#x", crypto.FromECDSA(v.key))}
		var session harness.Session
		wait.Eventually(w.t, "a viewer is admitted", func(context.Context) (err error) {
			session, err = w.cluster.Open(w.t, edge.Base, w.cluster.Login(w.t, edge.Base, wallet), w.cluster.Video)
			return err
		})
		a.viewers[i].states = w.cluster.Events(w.t, session)
	}
	return a
}

// sell has one viewer after another sell the pass, until ctx ends. It returns the times from their blocks until their
// sessions were revoked.
func (a audience) sell(ctx context.Context, viewers []watching) (cutOffs []time.Duration) {
	for _, v := range viewers {
		if ctx.Err() != nil {
			break
		}
		sale := a.sign(v.account, 0, gwei(1), bindings.NewAccessPass().PackTransferFrom(v.address, eve, v.pass.tokenID()))
		if err := a.chain.Submit(sale); err != nil {
			a.t.Error(err)
			break
		}
		for info := range v.states {
			if info.State == model.RevokedState {
				break
			}
		}
		revokedAt := time.Now()
		minedAt, err := a.heads.At(a.t.Context(), rpctest.Receipt(a.t, a.truth, sale.Hash()).BlockNumber.Uint64())
		if err != nil {
			a.t.Error(err)
		}
		cutOffs = append(cutOffs, revokedAt.Sub(minedAt))
	}
	return cutOffs
}
