package erc1271_test

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"slices"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// multisig deploys an account that needs the signatures of all its owners. old selects an earlier
// form of isValidSignature.
func (w *world) multisig(old bool, owners ...*ecdsa.PrivateKey) model.Address {
	w.t.Helper()
	var list []common.Address
	for _, o := range owners {
		list = append(list, common.Address(addressOf(o)))
	}
	return w.deploy(bindings.MultisigMetaData.Bin, bindings.NewMultisig().PackConstructor(list, common.Big2, old))
}

// collected returns the owners' signatures as a signing service does: each is over the account's
// own message, which contains the hash that we check.
func (w *world) collected(account model.Address, owners ...*ecdsa.PrivateKey) (out []byte) {
	w.t.Helper()
	hash := sig.Hash(text)
	message, err := w.client.CallContract(context.Background(), callTo(account, bindings.NewMultisig().PackMessageHash(hash[:])), nil)
	if err != nil {
		w.t.Fatal(err)
	}
	slices.SortFunc(owners, func(a, b *ecdsa.PrivateKey) int {
		x, y := addressOf(a), addressOf(b)
		return bytes.Compare(x[:], y[:])
	})
	for _, o := range owners {
		s, err := crypto.Sign(message, o)
		if err != nil {
			w.t.Fatal(err)
		}
		s[64] += 27
		out = append(out, s...)
	}
	return out
}

func TestMultisigOwnersSignOffChainOrOnChain(t *testing.T) {
	onAllChains(t, func(t *testing.T, w *world) {
		one, two := newKey(t), newKey(t)
		w.fund(addressOf(one))
		w.fund(addressOf(two))
		hash := sig.Hash(text)
		for name, old := range map[string]bool{"isValidSignature(bytes32,bytes)": false, "isValidSignature(bytes,bytes)": true} {
			account := w.multisig(old, one, two)
			at := common.Address(account)
			onChain := voucher(account, sig.ForVoucher(account, nil))
			expect := func(when string, v model.Voucher, want bool) {
				t.Helper()
				w.seen()
				if valid, _, err := w.checker.Check(t.Context(), v); err != nil || valid != want {
					t.Errorf("%s: %s: %t, %v", name, when, valid, err)
				}
			}
			expect("both owners sign", voucher(account, w.collected(account, one, two)), true)
			expect("one owner signs twice", voucher(account, w.collected(account, one, one)), false)
			expect("nobody signed on chain", onChain, false)
			w.call(one, &at, bindings.NewMultisig().PackApprove(hash[:]))
			expect("one owner signed on chain", onChain, false)
			w.call(two, &at, bindings.NewMultisig().PackApprove(hash[:]))
			expect("both owners signed on chain", onChain, true)
			other := onChain
			other.Hash = sig.Hash("another text")
			expect("another message", other, false)
		}
	})
}

// An empty signature is never by a key.
func TestEmptySignatureOfAnAccountWithoutContractIsRefused(t *testing.T) {
	w := onDevChain(t)
	key := addressOf(newKey(t))
	w.seen()
	valid, _, err := w.checker.Check(t.Context(), voucher(key, sig.ForVoucher(key, nil)))
	if valid || fault.KindOf(err) != fault.Unauthorized || !strings.Contains(fault.Detail(err), "there is no contract at that address") {
		t.Errorf("%t, %v", valid, err)
	}
}
