package payer_test

import (
	"context"
	"errors"
	"math/big"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func gwei(n int64) *big.Int { return big.NewInt(n * params.GWei) }

func TestNoncesFeesAndReceiptsAreReadOnceForAllPayments(t *testing.T) {
	const payments, blocks = 30, 10
	w := newWorld(t, onlyBlocks)
	since := func(method string) func() int {
		before := w.proxy.Saw(method)
		return func() int { return w.proxy.Saw(method) - before }
	}
	balances, fees := since("eth_getBalance"), since("eth_maxPriorityFeePerGas")
	counted := map[string]func() int{}
	for _, method := range []string{"eth_getTransactionCount", "eth_getTransactionReceipt", "eth_sendRawTransaction"} {
		counted[method] = since(method)
	}

	var logs []*memoryLog
	for range payments {
		logs = append(logs, w.mint())
	}
	if fees() > 1 || balances() > 1 {
		t.Errorf("at one block, the fees were read %d times and the balance %d times", fees(), balances())
	}

	w.blocks(blocks)
	for _, log := range logs {
		w.await(log, model.PaymentMined)
	}

	// A timer has the funds read again, which takes the fees and then the balance. Nothing else may need the fees.
	feesRead := fees()
	_, err := w.Head(t.Context()) // returns after a read that is under way
	must(t, err)
	if feesRead > balances() {
		t.Errorf("the fees were read %d times, and the funds only %d times", feesRead, balances())
	}
	for method, want := range map[string]int{
		"eth_getTransactionCount":   2, // of the pool before the first is sent, and of the block that has them
		"eth_getTransactionReceipt": payments,
		"eth_sendRawTransaction":    payments,
	} {
		if got := counted[method](); got != want {
			t.Errorf("%d calls of %s, want %d", got, method, want)
		}
	}
}

func TestEarlierAttemptMayBeTheOneThatIsMined(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	log := w.mint()
	first := w.pending()[0]
	w.chain.SetBaseFee(gwei(6))
	w.blocks(1)
	if second := w.pending()[0]; second.GasFeeCap().Cmp(gwei(12)) < 0 || second.Gas() != first.Gas() {
		t.Fatalf("the replacement offers %v wei for %d gas", second.GasFeeCap(), second.Gas())
	}
	w.stop()
	w.dropAll()
	w.chain.SetBaseFee(gwei(1))
	must(t, w.chain.Submit(first))
	w.chain.Mine()

	w.Payer, _ = runPayer(t, w.proxy.URL(), w.key, onlyBlocks)
	signed, _ := log.now()
	must(t, w.Resume(signed, log))
	if out := w.await(log, model.PaymentMined); out.Transaction != first.Hash().Hex() || out.Cost.Cmp(first.Cost()) >= 0 {
		t.Errorf("%+v", out)
	}
}

func TestSenderWithARefusalNeitherSendsNorResends(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	log := w.mint()
	w.stop()
	w.dropAll()
	sent := w.proxy.Saw("eth_sendRawTransaction")

	refusal := errors.New("passive")
	w.Payer, _ = runRefusing(t, w.proxy.URL(), w.key, onlyBlocks, refusal)
	signed, _ := log.now()
	must(t, w.Resume(signed, log))
	w.blocks(5)

	if err := w.tryMint(&memoryLog{}); !errors.Is(err, refusal) {
		t.Errorf("minting: %v", err)
	}
	if more := w.proxy.Saw("eth_sendRawTransaction") - sent; more > 0 {
		t.Errorf("%d transactions were sent", more)
	}
}

func TestAllPendingPaymentsFollowAHigherTipTogether(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	logs := []*memoryLog{w.mint(), w.mint(), w.mint()}
	w.chain.SetTip(gwei(30))
	w.blocks(4)
	for _, log := range logs {
		w.await(log, model.PaymentMined)
	}
}

func TestFeesStopRisingIfNoOfferHelps(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	w.proxy.Set(rpctest.Fault{Swallows: true})
	log := w.mint()
	w.blocks(60)
	w.proxy.Set(rpctest.Fault{})
	w.blocks(3)
	w.await(log, model.PaymentMined)
	all := w.chain.Mined(common.Address(w.key.Address()))
	if fee := all[1].GasFeeCap(); fee.Cmp(gwei(10)) < 0 || fee.Cmp(gwei(12)) > 0 {
		t.Errorf("it offered %v wei, want just over five times 2 gwei", fee)
	}
}

func TestPaymentOutlastsARefusedKey(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	log := w.mint()
	w.dropAll()

	const refusal = `{"jsonrpc":"2.0","id":1,"error":{"code":-32600,"message":"Must be authenticated!"}}`
	w.proxy.Set(rpctest.Fault{Status: 401, Page: refusal})
	if err := w.tryMint(&memoryLog{}); err == nil || errors.Is(err, model.ErrRejected) {
		t.Errorf("a new payment during the refusal: %v", err)
	}

	w.proxy.Set(rpctest.Fault{})
	wait.Eventually(t, "the payer uses the provider again", func(ctx context.Context) error {
		_, err := w.Head(ctx)
		return err
	})
	w.blocks(6)
	w.await(log, model.PaymentMined)
}

func TestPaymentWithoutBudgetGivesWayAtOnceOnlyIfOthersWait(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	stuck := &memoryLog{broke: true}
	must(t, w.tryMint(stuck))
	w.chain.SetBaseFee(gwei(6))
	w.blocks(5)
	if signed, _ := stuck.now(); len(signed) != 1 {
		t.Fatalf("%d transactions without a budget", len(signed))
	}
	later := w.mint()
	w.blocks(2)
	w.await(later, model.PaymentMined)
	if out := w.await(stuck, model.PaymentVoid); out.Cost.Cmp(gwei(7*int64(params.TxGas))) > 0 {
		t.Errorf("giving way cost %v wei", out.Cost)
	}
}

func TestPaymentWithoutBudgetEndsIfTheFeesStayHigh(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	stuck := &memoryLog{broke: true}
	must(t, w.tryMint(stuck))
	w.chain.SetBaseFee(gwei(6))
	w.blocks(14)
	w.await(stuck, model.PaymentVoid)
}

func TestEmptyAccountIsReportedAndOutlasted(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	dropped := w.mint()
	w.dropAll()
	w.fund(0)
	refused := &memoryLog{}
	if err := w.tryMint(refused); !errors.Is(err, model.ErrNoFunds) {
		t.Errorf("a new payment: %v", err)
	}
	w.await(refused, model.PaymentVoid)
	w.blocks(5)
	if _, out := dropped.now(); out.State != model.PaymentPending || !errors.Is(out.Problem, model.ErrNoFunds) {
		t.Errorf("a pending payment: %+v", out)
	}
	w.fund(params.Ether)
	w.blocks(2)
	w.await(dropped, model.PaymentMined)
}

func TestPaymentEndsOnlyWhenTheBlockShowsWhoTookItsNonce(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	w.proxy.Set(rpctest.Fault{LateReceipts: 20})
	outbid, late := w.mint(), w.mint()
	to := common.Address{9}
	rival, err := w.key.SignTx(t.Context(), chainID, types.NewTx(&types.DynamicFeeTx{ChainID: big.NewInt(chainID),
		Nonce: w.pending()[0].Nonce(), To: &to, Gas: params.TxGas, GasTipCap: gwei(5), GasFeeCap: gwei(5)}))
	must(t, err)
	must(t, w.chain.Submit(rival))
	w.blocks(19)
	if out := w.await(outbid, model.PaymentVoid); out.Cost != nil {
		t.Errorf("it is charged %v wei", out.Cost)
	}
	w.await(late, model.PaymentPending)
	w.blocks(2)
	w.await(late, model.PaymentMined)
}

func TestPaymentOfAnEarlierKeyIsFinished(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	log := w.mint()
	w.stop()
	w.dropAll()
	w.Payer, _ = runPayer(t, w.proxy.URL(), newKey(t), onlyBlocks)
	signed, _ := log.now()
	must(t, w.Resume(signed, log))
	w.blocks(3)
	w.await(log, model.PaymentMined)
}

func TestDroppedTransactionIsResentOnAChainThatMakesNoEmptyBlocks(t *testing.T) {
	w := newWorld(t, 10*time.Millisecond)
	w.mint()
	w.dropAll()
	wait.Until(t, "it is in the pool again", func() bool { return len(w.pending()) == 1 })
}

func TestLostTransactionsAreResentAfterADeepReorg(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	var logs []*memoryLog
	for range 3 {
		logs = append(logs, w.mint())
		w.blocks(4)
	}
	kept := w.await(logs[0], model.PaymentMined)
	w.chain.Reorg(rpctest.Reorg{Depth: 8, Lose: true})
	_, err := w.Head(t.Context())
	must(t, err)
	for i, want := range []model.PaymentState{model.PaymentMined, model.PaymentPending, model.PaymentPending} {
		if _, out := logs[i].now(); out.State != want {
			t.Errorf("payment %d, when Head has returned: %+v", i, out)
		}
	}
	w.blocks(3)
	w.await(logs[2], model.PaymentMined)
	if out := w.await(logs[0], model.PaymentMined); out.BlockHash != kept.BlockHash {
		t.Errorf("%+v, was %+v", out, kept)
	}
}

func TestHeadGoesBackOnlyIfEveryNodeStaysBehind(t *testing.T) {
	w := newWorld(t, 10*time.Millisecond)
	w.blocks(3)
	head := w.chain.Head()
	w.proxy.Set(rpctest.Fault{Lag: rpctest.Lag{Blocks: 2}})
	for range 4 {
		if at, err := w.Head(t.Context()); err != nil || at.Number != head {
			t.Fatalf("block %d, want %d; %v", at.Number, head, err)
		}
	}
	w.proxy.Set(rpctest.Fault{Behind: 2})
	wait.Until(t, "the older head is accepted", func() bool {
		at, err := w.Head(t.Context())
		return err == nil && at.Number == head-2
	})
}

func TestRecipientOfABurntPassIsFoundInPieces(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	w.mint()
	w.blocks(8)
	at, err := w.Head(t.Context())
	must(t, err)
	pass := model.PassAt{Contract: w.pass, ID: "1", Block: at}
	must(t, w.Burn(t.Context(), pass, &memoryLog{}))
	w.blocks(1)
	pass.Block, err = w.Head(t.Context())
	must(t, err)
	if to, err := w.Recipient(t.Context(), pass, 0); err != nil || to != (model.Wallet{1}) {
		t.Errorf("%s, %v", to, err)
	}

	w.proxy.Set(rpctest.Fault{LogRange: 5})
	for _, searches := range []int{4, 2} { // the refused ranges are not tried again
		before := w.proxy.Saw("eth_getLogs")
		to, err := w.Recipient(t.Context(), pass, 0)
		if got := w.proxy.Saw("eth_getLogs") - before; err != nil || to != (model.Wallet{1}) || got != searches {
			t.Errorf("%s after %d searches, want %d; %v", to, got, searches, err)
		}
	}

	afterMinting := pass.Block.Number - 2
	if to, err := w.Recipient(t.Context(), pass, afterMinting); err != nil || to != (model.Wallet{1}) {
		t.Errorf("with only the burn in reach: %s, %v", to, err)
	}
}

func TestReceiptIsFoundIfALaggingNodeGetsEveryOtherCall(t *testing.T) {
	w := newWorld(t, onlyBlocks)
	log := w.mint()
	w.stop()
	w.chain.Mine()
	w.Payer, _ = runPayer(t, w.proxy.URL(), w.key, onlyBlocks)
	_, err := w.Head(t.Context())
	must(t, err)
	w.proxy.Set(rpctest.Fault{Lag: rpctest.Lag{Blocks: 1}})
	signed, _ := log.now()
	must(t, w.Resume(signed, log))
	w.await(log, model.PaymentMined) // without another block
}
