package payments

import (
	"math/big"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/model"
)

func TestEarlyReceiptsCountOnlyOnceTheirBlockExists(t *testing.T) {
	w := newWorld(t, setup{})
	for name, hash := range map[string]model.Hash{"Zero": {}, "Provisional": {1}} {
		w.setFault(rpctest.Fault{EarlyReceipts: true, EarlyHash: hash})
		made := w.mustContract("deploy access-pass --name %s --symbol E", name)
		block, err := w.truth.HeaderByHash(t.Context(), common.Hash(made.Block.Hash))
		if err != nil || made.Block.Time.Unix() != int64(block.Time) {
			t.Errorf("%s: the command has printed %+v; %v", name, made.Block, err)
		}

		w.mustContract("sell %s --number 1 --yes", made.Contract) // fails unless it sees the collection
		w.cancelled(w.claimed(name, ada))
	}
}

func TestTheTipThatANodeDemandsIsPaid(t *testing.T) {
	w := newWorld(t, setup{})
	w.chain.SetTip(big.NewInt(1_500_000_000))
	w.chain.SetMinTip(gwei(25))

	before := len(w.chain.Mined(w.operator.address))
	w.cancelled(w.claimed("1", ada))
	for _, tx := range w.chain.Mined(w.operator.address)[before:] {
		if tx.GasTipCap().Cmp(gwei(25)) != 0 {
			t.Errorf("nonce %d has a tip of %v wei", tx.Nonce(), tx.GasTipCap())
		}
	}

	const deploy = "deploy access-pass --name Tipped --symbol T"
	if _, err := w.contract(deploy + " --max-tip 2"); err == nil || !strings.Contains(err.Error(), "needs a tip of 25 gwei") {
		t.Errorf("below the minimum: %v", err)
	}
	w.mustContract(deploy)
}

// snapshot stops the origin to copy its data, and returns the function that restarts it from that copy.
func (w *world) snapshot() (restore func()) {
	dir := w.cluster.Path("snapshot")
	w.origin.Kill()
	w.must(exec.Command("cp", "-a", w.origin.Config.Node.DataDir, dir).Run()) // keeps sparse files small
	w.restartWithLimit(w.limit)
	return func() {
		w.origin.Config.Node.DataDir = dir
		w.restartWithLimit(w.limit)
	}
}

func TestBurnsAreFoundInRangesOfFiveBlocksOrTheOperatorIsWarned(t *testing.T) {
	w := newWorld(t, setup{})
	w.setFault(rpctest.Fault{FreePlan: true})
	link := w.links("refunded", 1)[0]
	restore := w.snapshot()
	w.cancelled(w.claimed(link.ID, ada))
	w.chain.Pause()
	for range 20 {
		w.chain.Mine()
	}

	restore()
	w.chain.Resume()
	w.claim(link.ID, ada)
	w.awaitOrder(link.ID, "claimed")
	w.wantOwner(link, common.Address{})

	for range 200 {
		w.chain.Mine()
	}
	w.restartWithLimit(w.limit)
	w.claimed("later", bob)
	if log, err := os.ReadFile(w.origin.Log); err != nil || !strings.Contains(string(log), "search for burnt passes is incomplete") {
		t.Errorf("the log has no warning; %v", err)
	}
}
