package payments

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// collection is what the API says about one, as far as an adoption brings it back.
type collection struct {
	Contract, Name, Symbol, State, Transaction, Warning string
	Supply                                              int
	Lasts                                               int64 `json:"lasts_seconds"`
	Profile                                             struct{ Description, State string }
}

func (w *world) collections(ctx context.Context) (map[string]collection, error) {
	var list struct{ Passes []collection }
	err := w.call(ctx, http.MethodGet, "/v1/passes", nil, &list)
	all := map[string]collection{}
	for _, c := range list.Passes {
		all[c.Contract] = c
	}
	return all, err
}

// awaitListed waits until the world's collection is listed, with its profile on the chain.
func (w *world) awaitListed() (c collection) {
	w.t.Helper()
	wait.Eventually(w.t, "the collection is listed", func(ctx context.Context) error {
		all, err := w.collections(ctx)
		if c = all[w.pass]; err == nil && (c.State != "done" || c.Profile.State != "done") {
			return fmt.Errorf("it is %+v", c)
		}
		return err
	})
	return c
}

// createCourse makes another collection the world's.
func (w *cardWorld) createCourse() collection {
	w.t.Helper()
	w.pass = w.run("passes", "create", "Pottery Course", "--lasts", "240h", "--supply", "20", "--description", "Twelve lessons")
	return w.awaitListed()
}

func (w *world) wantAdopted(want collection) {
	w.t.Helper()
	if got := w.awaitListed(); got != want {
		w.t.Errorf("adopted %+v, want %+v", got, want)
	}
}

// deploy sends a salt and creation code to the CREATE2 deployer, and returns the contract and the transaction.
func (w *world) deploy(from account, salt model.Hash, code []byte) (contract, transaction string) {
	w.t.Helper()
	deployer := common.Address(chains.Factory())
	tx := types.MustSignNewTx(from.key, types.LatestSignerForChainID(big.NewInt(harness.ChainID)), &types.DynamicFeeTx{
		Nonce: w.nonceAt(from, 0), To: &deployer, Data: slices.Concat(salt[:], code), Gas: 4_000_000, GasTipCap: gwei(1), GasFeeCap: gwei(50)})
	w.must(w.chain.Submit(tx))
	if rpctest.Receipt(w.t, w.truth, tx.Hash()).Status != types.ReceiptStatusSuccessful {
		w.t.Fatal("the deployment has reverted")
	}
	return common.Address(operator.AddressOf(salt, code)).Hex(), tx.Hash().Hex()
}

func TestRestoreAdoptsACollectionOnItsSalesByCard(t *testing.T) {
	w := newCardWorld(t, noPoll)
	restore := w.backUp()
	course := w.createCourse()
	once, monthly := w.sell("--price", "9 EUR"), w.sell("--price", "5 EUR", "--every", "month")
	buyer, member := w.bought(once), w.bought(monthly)
	late, err := w.tryCheckout(once, w.newAccount(), "")
	w.must(err)
	paidUntil := w.expiryOf(w.awaitCardOrder(member, "fulfilled").pass())

	w.origin.Kill()
	w.must(errors.Join(w.stripe.Pay(late.URL, fakestripe.Buyer{}), w.stripe.Advance(35*24*time.Hour))) // its events are gone
	w.queued()
	w.setFault(rpctest.Fault{NoLogs: true}) // so that only Stripe tells of the collection
	restore()

	w.wantAdopted(course)
	for _, p := range []purchase{buyer, member, late} {
		w.awaitCardOrder(p, "fulfilled")
		if n := w.passesOf(p.address); n != 1 {
			t.Errorf("order %s has %d passes", p.id(), n)
		}
	}
	if until := w.expiryOf(w.awaitCardOrder(member, "fulfilled").pass()); until <= paidUntil {
		t.Errorf("the member's pass still ends at %d", until)
	}

	w.setFault(rpctest.Fault{})
	w.run("cards", "refund", member.id())
	w.awaitPasses(member.address, 0)
	w.awaitPayments("the balance is read", paystatus.Status.Known)
	w.bought(w.sell("--price", "12 EUR"))
	w.wantAdopted(course) // a theft alarm would fail its profile
}

func TestRestoreAdoptsWhatOurKeyHasDeployedAndNothingElse(t *testing.T) {
	w := newCardWorld(t, noPoll)
	restore := w.backUp()
	course := w.createCourse()
	ada := w.newAccount().address
	claimed := w.claimed("ada", ada)

	// A stranger deploys our very code, and the older contract, with our key as the admin.
	ours, _, err := w.truth.TransactionByHash(t.Context(), common.HexToHash(course.Transaction))
	w.must(err)
	salt, code := model.Hash(ours.Data()[:32]), ours.Data()[32:]
	salt[31]++
	twin, twinTx := w.deploy(w.viewer, salt, code)
	older, olderTx := w.deploy(w.viewer, salt, operator.AccessPassCode(course.Name, course.Symbol, model.Address(w.operator.address)))

	w.setFault(rpctest.Fault{LogRange: 10})
	restore()
	w.wantAdopted(course) // the search goes backwards, so it has passed the stranger's
	for _, request := range []map[string]string{{"contract": twin}, {"transaction": twinTx}, {"contract": older}, {"transaction": olderTx}} {
		w.wantRefusal(w.call(t.Context(), http.MethodPost, "/v1/passes:adopt", request, nil), fault.Conflict, "not by the paying key")
	}
	if all, err := w.collections(t.Context()); err != nil || len(all) != 2 {
		t.Errorf("the collections: %+v, %v", all, err)
	}

	w.must(w.cancel(claimed.ID))
	w.awaitPasses(ada, 0)
	w.claimed("bob", w.newAccount().address)

	// The database has followed these transactions, so a restart searches nothing.
	const searchFilter = `"0x0000000000000000000000000000000000000000000000000000000000000000","0x000000000000000000000000`
	searches, nonces := w.saw(searchFilter), w.saw("eth_getTransactionCount")
	w.restart()
	wait.Until(t, "the nonce is read", func() bool { return w.saw("eth_getTransactionCount") > nonces })
	w.claimed("eve", w.newAccount().address)
	if now := w.saw(searchFilter); searches == 0 || now != searches {
		t.Errorf("%d requests of the search before the restart, and %d after", searches, now)
	}
}

func TestRestoreAdoptsByTransactionWhereNoSearchReaches(t *testing.T) {
	w := newCardWorld(t, noPoll)
	restore := w.backUp()
	course := w.createCourse()
	w.origin.Kill()
	older, olderTx := w.deploy(w.operator, model.Hash{4}, operator.AccessPassCode("Crew", "CREW", model.Address(w.operator.address)))

	w.setFault(rpctest.Fault{LogRange: 1})
	restore()
	wait.Until(t, "the operator is told", func() bool { return w.logged("run streamgate passes adopt") > 0 })
	w.wantRefusal(w.call(t.Context(), http.MethodPost, "/v1/passes:adopt", map[string]string{"contract": w.pass}, nil),
		fault.Conflict, "block explorer")

	if got := w.run("passes", "adopt", course.Transaction); got != course.Contract {
		t.Errorf("the command printed %q", got)
	}
	w.wantAdopted(course)

	w.setFault(rpctest.Fault{})
	w.pass = w.run("passes", "adopt", olderTx, "--lasts", "1h", "--supply", "0")
	if all, err := w.collections(t.Context()); err != nil || all[older].Lasts != 3600 || all[older].Warning != "" {
		t.Errorf("the older contract: %+v, %v", all[older], err)
	}
	w.claimed("ada", w.newAccount().address)
}

func TestRestoreAdoptsLittleBecauseANewCollectionPromptsABackup(t *testing.T) {
	w := newCardWorld(t, noPoll)
	w.backUp()
	made := w.logged("backup made")
	w.createCourse()

	w.must(wait.Within(t.Context(), time.Minute+wait.HangBound, "another backup is made", func(context.Context) error {
		if w.logged("backup made") == made {
			return errors.New("none yet")
		}
		return nil
	}))
}
