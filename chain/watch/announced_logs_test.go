package watch_test

import (
	"context"
	"runtime"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// FollowLogs announces what a test sends to f.pushed.
func (f *fakeChain) FollowLogs(ctx context.Context, filter rpc.Filter, ring func([]rpc.Log)) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case logs := <-f.pushed:
			ring(matching(logs, filter))
		}
	}
}

func TestAnnouncedLogStartsReadsButChangesNoJournal(t *testing.T) {
	holder := addr(8)
	r, pass := expecting(t, holder, 0, rpc.Call{To: addr(1), Data: []byte("balance of 8")})
	head, last := r.fake.head(), r.watcher.Journal().Last()
	old, sale := transferLog(token{pass.contract, 2}, holder, addr(9)), transferLog(pass, holder, addr(9))
	old.BlockNumber, old.BlockHash = head.Number, head.Hash
	sale.BlockNumber, sale.BlockHash = head.Number+1, model.Hash{0xee}
	erc20 := sale
	erc20.Topics, erc20.Data = sale.Topics[:3], make([]byte, 32)
	r.fake.pushed <- []rpc.Log{old, erc20, sale}
	if got := <-r.watcher.Announced(); len(got) != 1 || got[0].Token.ID != "1" || got[0].From != holder || got[0].Block.Hash != sale.BlockHash {
		t.Errorf("announced %+v, want only the sale", got)
	}
	r.readsReach(1)
	if r.watcher.Journal().Last() != last || r.watcher.View().Head.Hash != head.Hash {
		t.Error("an announced log changed the journal or the head")
	}
}

func TestAnnouncedBlockDoesNotWaitForAHeadRequest(t *testing.T) {
	r, pass := expecting(t, addr(8), 0)
	last := r.watcher.Journal().Last()
	asked, answer := make(chan struct{}, 1), make(chan struct{})
	defer close(answer)
	for since := time.Now(); time.Since(since) <= r.watcher.View().Age; { // until the sync of the last block has ended
		runtime.Gosched()
	}
	r.fake.mu.Lock()
	r.fake.before = func(method string) {
		if method == "latest" {
			select {
			case asked <- struct{}{}:
			default:
			}
			<-answer
		}
	}
	r.fake.mu.Unlock()
	<-asked
	r.fake.mine(move{pass, addr(9)})
	if c := next(t, r.watcher.Journal(), last); c.To != addr(9) {
		t.Errorf("journal entry %+v", c)
	}
}
