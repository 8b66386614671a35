package main

import (
	"context"
	"strings"
	"sync"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// nobody stands for no signer: the wallet is an account with a key, whose signature stays
	// valid.
	nobody = -1
	// edge is the node that asks the keeper.
	edge model.NodeName = "edge"
	// renew is how long a session continues before it asks for the account's confirmation again.
	renew = time.Minute
	// untold is the time limit for reporting that an account no longer confirms a signature: a
	// quarter of the usual max_staleness, so that sessions learn of it before they ask by
	// themselves. Only timed runs enforce it.
	untold = 15 * time.Second
)

// drawAccount changes the owner of an account or gives it coins.
func (w *world) drawAccount(ctx context.Context, next int, on calling) (int, transfer) {
	i := w.rng.IntN(accounts)
	at := w.accounts[i]
	owner := w.whose(ctx, at, bindings.NewWallet().PackOwner())
	if owner < 0 || w.rng.IntN(3) == 0 {
		return on(next, w.coin, bindings.NewCoin().PackMint(at, common.Big256), "coins 256 for account %d", i)
	}
	return on(owner, at, bindings.NewWallet().PackRotate(w.wallet(next)), "gives account %d to %d", i, next)
}

// signIn signs in to each account with each key.
func (w *world) signIn() error {
	for i, account := range w.accounts {
		for signer, key := range w.keys {
			hash := sig.Hash("signed in to " + account.Hex())
			signature, err := crypto.Sign(hash[:], key)
			if err != nil {
				return err
			}
			signature[64] += 27
			w.vouchers[[2]int{wallets + i, signer}] = model.Voucher{Chain: w.id(), Wallet: model.Wallet(account), Hash: hash, Signature: signature}
		}
	}
	return nil
}

func (w *world) voucherOf(k viewer) model.Voucher { return w.vouchers[[2]int{k.wallet, k.signer}] }

// vouch adds the account's confirmation to a verdict, as for a session.
func (w *world) vouch(ctx context.Context, k viewer, v model.Verdict, head model.BlockRef) (model.Verdict, bool, error) {
	if k.signer == nobody {
		return v, true, nil
	}
	joined, err := w.eye.keeper.ApplyTo(ctx, v, w.voucherOf(k), edge, []model.BlockRef{head})
	return joined, !strings.HasPrefix(joined.Rule, "signature of "), err
}

// signs reports whether the account's contract accepts the signature.
func (t *truth) signs(ctx context.Context, v model.Voucher) (bool, error) {
	abi := bindings.NewWallet()
	raw, err := t.call(ctx, common.Address(v.Wallet), abi.PackIsValidSignature(v.Hash, v.Signature))
	if err != nil {
		return false, err
	}
	word, err := abi.UnpackIsValidSignature(raw)
	return word == [4]byte{0x16, 0x26, 0xba, 0x7e}, err
}

// ear receives the reports about accounts whose answer changed.
type ear struct {
	mu    sync.Mutex // guards heard
	heard map[model.VoucherID]bool
	bell  chan struct{} // holds one token
}

func newEar() *ear { return &ear{heard: map[model.VoucherID]bool{}, bell: make(chan struct{}, 1)} }

// SignatureChanged implements chain/login/erc1271.Notifier.
func (e *ear) SignatureChanged(_ context.Context, _ []model.NodeName, id model.VoucherID, _ model.BlockRef) {
	e.mu.Lock()
	e.heard[id] = true
	e.mu.Unlock()
	select {
	case e.bell <- struct{}{}:
	default:
	}
}

// take returns the reports since the last call.
func (e *ear) take() map[model.VoucherID]bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	out := e.heard
	e.heard = map[model.VoucherID]bool{}
	return out
}

// mute reports whether an answer differs from the chain's only because a change of the account has
// not been reported yet, which takes a moment.
func (w *world) mute(ctx context.Context, t *truth) (bool, error) {
	for _, k := range w.viewers {
		if k.signer == nobody {
			continue
		}
		says, err := t.signs(ctx, w.voucherOf(k))
		if err != nil || says != w.answers[k].signs {
			return true, err
		}
	}
	return false, nil
}
