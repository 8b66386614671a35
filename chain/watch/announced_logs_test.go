package watch_test

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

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

func TestOnlyAmountsThatLeaveAWalletAreAnnounced(t *testing.T) {
	holder, other := addr(8), addr(9)
	r, pass := expecting(t, holder, 0)
	log := func(event string, data []byte, wallets ...model.Address) rpc.Log {
		l := rpc.Log{Address: pass.contract, BlockNumber: r.fake.head().Number + 1, BlockHash: model.Hash{0xee}}
		l.Topics = []model.Hash{model.Hash(crypto.Keccak256([]byte(event)))}
		for _, w := range wallets {
			l.Topics = append(l.Topics, model.Hash(append(make([]byte, 12), w[:]...)))
		}
		for _, word := range data {
			l.Data = append(append(l.Data, make([]byte, 31)...), word)
		}
		return l
	}
	const (
		erc20  = "Transfer(address,address,uint256)"
		single = "TransferSingle(address,address,address,uint256,uint256)"
		batch  = "TransferBatch(address,address,address,uint256[],uint256[])"
	)
	r.fake.pushed <- []rpc.Log{
		log(erc20, []byte{0}, holder, other),
		log(erc20, []byte{5}, holder, holder),
		log(erc20, []byte{5}, model.Address{}, holder),
		log(erc20, []byte{5}, holder, other),
		log(single, []byte{2, 0}, other, holder, other),
		log(single, []byte{3, 1}, other, holder, other),
		log(batch, []byte{64, 192, 3, 4, 5, 6, 3, 1, 0, 2}, other, holder, other), // 1, 0 and 2 of the ids 4, 5 and 6
	}
	var ids []string
	for _, c := range <-r.watcher.Announced() {
		ids = append(ids, c.Token.ID)
	}
	if want := []string{"0", "3", "4", "6"}; !slices.Equal(ids, want) {
		t.Errorf("announced the tokens %v, want %v", ids, want)
	}
}

// holdHeadRequests makes the provider answer no request for the head, and returns when one is waiting and
// new blocks will be announced.
func holdHeadRequests(r *rig) (release func()) {
	asked, answer := make(chan struct{}, 1), make(chan struct{})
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
	for !r.fake.isFollowed() { // the watcher subscribes in the background
		runtime.Gosched()
	}
	return func() { close(answer) }
}

func (f *fakeChain) isFollowed() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.follower) > 0
}

func TestAnnouncedBlocksDoNotWaitForAHeadRequest(t *testing.T) {
	r, pass := expecting(t, addr(8), 0)
	last := r.watcher.Journal().Last()
	defer holdHeadRequests(r)()
	for i := range 3 {
		r.fake.mine() // in a burst with the next block, or just before it
		r.fake.mine(move{pass, addr(9 + i)})
		if c := next(t, r.watcher.Journal(), last+uint64(i)); c.To != addr(9+i) {
			t.Errorf("journal entry %d is %+v", i, c)
		}
	}
}

func TestOvertakenHeadRequestDelaysNoLaterBlock(t *testing.T) {
	r, pass := expecting(t, addr(8), 0)
	last, old := r.watcher.Journal().Last(), r.fake.head().Header
	release := holdHeadRequests(r)
	r.fake.insist(&old)
	r.fake.mine(move{pass, addr(9)})
	next(t, r.watcher.Journal(), last)
	asked, never := make(chan struct{}), make(chan struct{})
	defer close(never)
	var once sync.Once
	r.fake.mu.Lock()
	r.fake.before = func(method string) {
		if method == "latest" {
			once.Do(func() { close(asked) })
			<-never
		}
	}
	r.fake.mu.Unlock()
	release()
	<-asked
	r.fake.mine(move{pass, addr(10)}) // waits for ever if the watcher repeats its request instead
	if c := next(t, r.watcher.Journal(), last+1); c.To != addr(10) {
		t.Errorf("journal entry %+v", c)
	}
}

// On a fast chain, blocks are often announced while a poll is under way.
func TestBlocksAnnouncedDuringPollsDoNotRenewTheSubscription(t *testing.T) {
	r, pass := expecting(t, addr(8), 0)
	last := r.watcher.Journal().Last()
	for i := range 12 {
		release := holdHeadRequests(r)
		r.fake.mine(move{pass, addr(9 + i)})
		next(t, r.watcher.Journal(), last+uint64(i))
		release()
	}
	r.fake.mu.Lock()
	defer r.fake.mu.Unlock()
	if r.fake.next != 1 {
		t.Errorf("subscribed %d times, want once", r.fake.next)
	}
}
