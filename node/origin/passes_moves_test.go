package origin

import (
	"bytes"
	"crypto/elliptic"
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const claimPage = "https://origin.video.example"

// claimWithPasskey returns when the passkey has the pass, and the factory is on the chain and booked.
func (p *process) claimWithPasskey(contract model.Address, id string, key passkeytest.Passkey) passes.Order {
	p.t.Helper()
	to := passes.Recipient{Wallet: key.Account(), Passkey: passes.Credential{Key: key.Key}}
	succeed(p.t, p.passes.Claims.Claim(p.link(contract, id).Secret, to))
	p.await("the factory", func() bool {
		payment, _ := p.db.Bucket("sponsor").Get(fmt.Append(nil, "payment/passkeys/", paidChain))
		return bytes.Contains(payment, []byte("mined_at"))
	})
	return p.awaitOrder(contract, id, passes.OrderClaimed)
}

func signedMove(key passkeytest.Passkey, at, nonce string, to model.Wallet, edits ...func(*passkey.Assertion)) passes.Move {
	m := passes.Move{To: passes.Recipient{Wallet: to}, Nonce: nonce, Page: claimPage}
	m.Signature = key.Assert(at, m.Hash(), edits...).Signature()
	return m
}

func inClientData(was, now string) func(*passkey.Assertion) {
	return func(a *passkey.Assertion) { a.ClientData = bytes.Replace(a.ClientData, []byte(was), []byte(now), 1) }
}

func TestMoveLeavesExactlyOnePassWhereverTheOriginDies(t *testing.T) {
	const steps = 13 // accept; for the burn and the mint: save, record, broadcast, note as sent, book; event; done
	w, key := newPaying(t), passkeytest.New()
	contract, rounds := w.claimed(0), 0
	p, expires := w.start(immortal), map[string]time.Time{}
	for round := 1; round <= 2*steps; round++ {
		token := p.claimWithPasskey(contract, strconv.Itoa(round), key).Token
		expires[token] = p.state(contract, token).Expires
	}
	p.stop()
	w.dieAtEachStep(steps, 2, func(p *process, round int) {
		id, to := strconv.Itoa(round), model.Wallet{2, byte(round)}
		if o := p.link(contract, id); round > rounds {
			succeed(t, p.passes.Claims.Move(o.Secret, signedMove(key, claimPage, o.MoveNonce, to)))
		}
		o := p.awaitOrder(contract, id, passes.OrderClaimed)
		if rounds = round; p.dead() {
			return
		}
		got, left := p.state(contract, o.Token), w.passesOf(contract, key.Account())
		if got.Owner != to || o.Wallet != to || !got.Expires.Equal(expires[o.Token]) || left != int64(2*steps-round) {
			t.Errorf("%+v, want it until %v; the passkey has %d passes", got, expires[o.Token], left)
		}
	})
}

func TestCancellationFollowsAnInterruptedMove(t *testing.T) {
	w, key := newPaying(t), passkeytest.New()
	contract, to := w.claimed(0), model.Wallet{2}
	for step := int64(1); step <= 13; step++ {
		id, p := fmt.Sprint(step), w.start(immortal)
		o := p.claimWithPasskey(contract, id, key)
		p.stop()
		p = w.start(step)
		succeed(t, p.passes.Claims.Move(o.Secret, signedMove(key, claimPage, o.MoveNonce, to)))
		p.awaitOrder(contract, id, passes.OrderClaimed)
		p.stop()
		p = w.start(immortal)
		p.cancel(contract, id)
		p.awaitOrder(contract, id, passes.OrderCancelled)
		if w.mine(); !p.state(contract, o.Token).Owner.IsZero() {
			t.Errorf("step %d: the pass still exists", step)
		}
		p.stop()
	}
}

func TestOnlyAFreshAssertionAtTheOriginMovesAPass(t *testing.T) {
	w, key, thief := newPaying(t), passkeytest.New(), model.Wallet{6}
	contract := w.claimed(0)
	p := w.start(immortal)
	o, second := p.claimWithPasskey(contract, "1", key), p.claimWithPasskey(contract, "2", key)
	old, _, _ := strings.Cut(o.MoveNonce, "@")
	diverted, before := signedMove(key, claimPage, o.MoveNonce, model.Wallet{2}), w.books()
	diverted.To.Wallet = thief
	for name, m := range map[string]passes.Move{
		"at an edge":                signedMove(key, "https://watch.video.example", o.MoveNonce, thief),
		"at an edge of the machine": signedMove(key, claimPage+":8443", o.MoveNonce, thief),
		"in a frame":                signedMove(key, claimPage, o.MoveNonce, thief, inClientData("false", "true")),
		"by another passkey":        signedMove(passkeytest.New(), claimPage, o.MoveNonce, thief),
		"for another pass":          signedMove(key, claimPage, second.MoveNonce, thief),
		"an hour ago":               signedMove(key, claimPage, fmt.Sprint(old, "@", time.Now().Unix()-3600), thief),
		"for another wallet":        diverted,
	} {
		if err := p.passes.Claims.Move(o.Secret, m); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("signed %s: %v", name, err)
		}
	}
	w.paidFor(before, 0)
}

func TestLostPasskeyIsReplacedByANewLink(t *testing.T) {
	w, lost, fresh := newPaying(t), passkeytest.New(), passkeytest.New()
	contract := w.claimed(0)
	p := w.start(immortal)
	first := p.claimWithPasskey(contract, "1", lost)
	was := p.state(contract, first.Token)
	_, err := p.passes.Orders.Replace(contract, account.Maker{}, "1")
	succeed(t, err)
	if p.passes.Claims.Move(first.Secret, signedMove(lost, claimPage, first.MoveNonce, model.Wallet{6})) == nil {
		t.Error("the finder of the passkey moved the pass with the old link")
	}
	o := p.claimWithPasskey(contract, "1", fresh)
	if got := p.state(contract, first.Token); got.Owner != fresh.Account() || !got.Expires.Equal(was.Expires) {
		t.Errorf("%+v, was %+v", got, was)
	}
	if err := p.passes.Claims.Claim(o.Secret, passes.Recipient{Wallet: model.Wallet{6}}); err == nil {
		t.Error("the new link worked twice")
	}
	succeed(t, p.passes.Claims.Move(o.Secret, signedMove(fresh, claimPage, o.MoveNonce, model.Wallet{2})))
}

// If this fails after a new compiler or library, the factory has another address: viewers would lose their accounts.
func TestNodesAndTheContractAgreeOnPasskeySignatures(t *testing.T) {
	w, key, hash := newPaying(t), passkeytest.New(), model.Hash{1}
	contract := w.claimed(0)
	w.start(immortal).claimWithPasskey(contract, "1", key)
	highS := key.Assert(claimPage, hash)
	new(big.Int).Sub(elliptic.P256().Params().N, new(big.Int).SetBytes(highS.S[:])).FillBytes(highS.S[:])
	all := []passkey.Assertion{highS, passkeytest.New().Assert(claimPage, hash), key.Assert(claimPage, model.Hash{2}),
		key.Assert(claimPage, hash, inClientData(".get", ".create")),
		key.Assert(claimPage, hash, func(a *passkey.Assertion) { a.AuthenticatorData = a.AuthenticatorData[:36] }),
		key.Assert(claimPage, hash, inClientData("{", `{"more":1,`)),
	}
	for flags := range byte(32) {
		all = append(all, key.Assert(claimPage, hash, func(a *passkey.Assertion) { a.AuthenticatorData[32] = flags }))
	}
	accepted := 0
	for i, a := range all {
		v := model.Voucher{Wallet: key.Account(), Hash: hash, Signature: a.Signature()}
		code, err := sig.ValidatorCall(v)
		succeed(t, err)
		answer := w.ask("eth_call", map[string]any{"data": fmt.Sprintf("%#x", code)}, "latest")
		if valid := strings.HasPrefix(answer, "0x01"); valid != passkey.Signed(v) {
			t.Errorf("assertion %d: the contract answers %s", i, answer)
		} else if valid {
			accepted++
		}
	}
	if accepted != 1+6 {
		t.Errorf("%d accepted, want the one with an extra field, and six sets of flags", accepted)
	}
}
