package watch_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/model"
)

// expecting starts a watcher that knows which calls a decision about a wallet makes.
func expecting(t *testing.T, wallet model.Wallet, back uint64, calls ...rpc.Call) (*rig, token) {
	r := newRig(t)
	r.start()
	t.Cleanup(r.close)
	r.settle()
	pass := token{addr(1), 1}
	r.watch(pass.contract)
	r.fake.mine(move{pass, wallet})
	r.settle()
	r.watcher.Expect(wallet, back, calls)
	return r, pass
}

// readsReach waits until the provider has received this many reads.
func (r *rig) readsReach(n int64) {
	r.t.Helper()
	deadline := time.After(30 * time.Second)
	for r.fake.reads.Load() < n {
		select {
		case <-time.After(time.Millisecond):
		case <-deadline:
			r.t.Fatalf("%d reads were made, want %d", r.fake.reads.Load(), n)
		}
	}
}

func TestExpectedCallsAreMadeBeforeTheyAreRequested(t *testing.T) {
	holder, call := addr(8), rpc.Call{To: addr(1), Data: []byte("balance of 8")}
	r, pass := expecting(t, holder, 1, call)
	parent := r.fake.head().Hash
	r.fake.mine(move{pass, addr(9)})
	head := r.settle().Head.Hash
	r.readsReach(2)
	at := func(block model.Hash) rpc.Call { return rpc.Call{Block: block, To: call.To, Data: call.Data} }
	got, err := r.watcher.Read(t.Context(), []rpc.Call{at(head), at(parent)})
	if err != nil || got[0].Err != nil || got[1].Err != nil {
		t.Fatalf("%+v, %v", got, err)
	}
	if n := r.fake.reads.Load(); n != 2 {
		t.Errorf("%d reads, want 2: one at the head, one at the block before", n)
	}
}

func TestExpectedCallsOfOtherWalletsAreNotMade(t *testing.T) {
	r, pass := expecting(t, addr(5), 0, rpc.Call{To: addr(1), Data: []byte("balance of 5")})
	r.fake.mine(move{pass, addr(8)})
	r.settle()
	r.readsReach(1) // addr(5) lost the token
	r.fake.mine(move{pass, addr(9)})
	r.settle()
	// Reads are made in order, so any unexpected one comes before this one.
	if _, err := r.watcher.Read(t.Context(), []rpc.Call{{To: addr(3)}}); err != nil {
		t.Fatal(err)
	}
	if n := r.fake.reads.Load(); n != 2 {
		t.Errorf("%d reads, want 2: a transfer between other wallets caused a read", n)
	}
}

func TestExpectedCallsAreRepeatedAfterAReorg(t *testing.T) {
	holder, call := addr(8), rpc.Call{To: addr(1), Data: []byte("balance of 8")}
	r, pass := expecting(t, holder, 0, call)
	r.fake.mine(move{pass, addr(9)})
	r.settle()
	r.readsReach(1)
	r.fake.fork(1)
	r.fake.mine() // on this branch the holder kept it
	head := r.settle().Head.Hash
	r.readsReach(2)
	got, err := r.watcher.Read(t.Context(), []rpc.Call{{Block: head, To: call.To, Data: call.Data}})
	if err != nil || got[0].Err != nil || r.fake.reads.Load() != 2 {
		t.Fatalf("%+v, %v after %d reads", got, err, r.fake.reads.Load())
	}
}

func TestChangeStartsTheExpectedCallsOnLinkedChains(t *testing.T) {
	holder, call := addr(8), rpc.Call{To: addr(1), Data: []byte("balance of 8")}
	here, pass := expecting(t, holder, 0, call)
	there, _ := expecting(t, holder, 0, call)
	watch.Link(here.watcher, there.watcher)
	here.fake.mine(move{pass, addr(9)})
	there.readsReach(1)
}

func TestExpectedCallsDoNotWaitForOtherReads(t *testing.T) {
	r, pass := expecting(t, addr(8), 0, rpc.Call{To: addr(1), Data: []byte("balance of 8")})
	sent, answer := make(chan struct{}, 3), make(chan struct{})
	defer close(answer)
	r.fake.mu.Lock()
	r.fake.before = func(method string) {
		if method == "read" {
			sent <- struct{}{}
			<-answer
		}
	}
	r.fake.mu.Unlock()
	for i := range byte(2) { // one for each worker
		go func() { _, _ = r.watcher.Read(t.Context(), []rpc.Call{{To: addr(2), Data: []byte{i}}}) }()
		<-sent
	}
	r.fake.mine(move{pass, addr(9)})
	<-sent
}
