package origin

import (
	"strconv"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const buyer = "ida@yard.example"

func toPasskey(key passkeytest.Passkey) passes.Recipient {
	return passes.Recipient{Wallet: key.Account(), Passkey: passes.Credential{Key: key.Key}}
}

func (p *process) recoverable(name string) model.Address {
	contract := p.collection(passes.NewCollection{Name: name})
	_, err := p.passes.Collections.SetRecovery(contract, true)
	succeed(p.t, err)
	return contract
}

func (p *process) tokenFor(o passes.Order) string {
	number, err := strconv.ParseInt(o.Token, 10, 64)
	succeed(p.t, err)
	return p.passes.Buyers.RecoveryToken(passes.OrderRef{Contract: o.Contract, Number: number})
}

func (p *process) wantOwner(contract model.Address, id string, want model.Wallet) {
	p.t.Helper()
	if got := p.state(contract, p.awaitOrder(contract, id, passes.OrderClaimed).Token).Owner; got != want {
		p.t.Errorf("the pass of %s in %s is with %s, want %s", id, contract, got, want)
	}
}

func TestRecoveryMovesOnlyWhatItMay(t *testing.T) {
	w, lost, fresh, wallet := newPaying(t), passkeytest.New(), passkeytest.New(), model.Wallet{7}
	p := w.start(immortal)
	course, club, inWallet, off := p.recoverable("Course"), p.recoverable("Club"), p.recoverable("Show"), p.collection(passes.NewCollection{Name: "Off"})
	first := p.claimWithPasskey(course, buyer, lost)
	p.claimWithPasskey(club, "IDA@yard.example", lost)
	p.claimWithPasskey(off, buyer, lost)
	p.claimWithPasskey(course, "uwe@yard.example", lost)
	p.claim(inWallet, buyer, wallet)

	token, second, before := p.tokenFor(first), p.tokenFor(first), w.books()
	if all, err := p.passes.Buyers.Recoverable(token); err != nil || len(all) != 2 {
		t.Fatalf("%+v, %v", all, err)
	}
	forged := []byte(token)
	forged[len(forged)-1] = map[bool]byte{true: 'b', false: 'a'}[forged[len(forged)-1] == 'a']
	if _, err := p.passes.Buyers.Recover(string(forged), toPasskey(fresh)); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a forged token: %v", err)
	}
	if _, err := p.passes.Buyers.Recover(token, passes.Recipient{Wallet: wallet}); fault.KindOf(err) != fault.Invalid {
		t.Errorf("to a wallet: %v", err)
	}
	w.paidFor(before, 0)

	for range 2 { // the first answer is lost
		if all, err := p.passes.Buyers.Recover(token, toPasskey(fresh)); err != nil || len(all) != 2 {
			t.Fatalf("%+v, %v", all, err)
		}
	}
	p.stop()
	p = w.start(immortal)
	p.wantOwner(course, buyer, fresh.Account())
	p.wantOwner(club, buyer, fresh.Account())
	p.wantOwner(off, buyer, lost.Account())
	p.wantOwner(course, "uwe@yard.example", lost.Account())
	p.wantOwner(inWallet, buyer, wallet)
	for _, used := range []string{token, second} {
		if _, err := p.passes.Buyers.Recover(used, toPasskey(passkeytest.New())); fault.KindOf(err) != fault.NotFound {
			t.Errorf("a token from before the recovery: %v", err)
		}
	}
}

func TestCreatorCanUndoATheftByRecovery(t *testing.T) {
	w, own, thief := newPaying(t), passkeytest.New(), passkeytest.New()
	p := w.start(immortal)
	course := p.recoverable("Course")
	o := p.claimWithPasskey(course, buyer, own)
	_, err := p.passes.Buyers.Recover(p.tokenFor(o), toPasskey(thief))
	succeed(t, err)
	o = p.awaitOrder(course, buyer, passes.OrderClaimed)
	if err := p.passes.Claims.Move(o.Secret, signedMove(thief, claimPage, o.MoveNonce, model.Wallet{6})); fault.KindOf(err) != fault.Conflict {
		t.Errorf("the thief moves it to a wallet: %v", err)
	}
	replaced, err := p.passes.Orders.Replace(course, account.Maker{}, buyer)
	succeed(t, err)
	succeed(t, p.passes.Claims.Claim(replaced.Secret, toPasskey(own)))
	p.wantOwner(course, buyer, own.Account())
	if all, err := p.passes.Buyers.Recover(p.tokenFor(o), toPasskey(thief)); err == nil {
		t.Errorf("the thief, who still reads her email, recovers %+v", all)
	}
	_, err = p.passes.Buyers.TrustMailbox(course, account.Maker{}, buyer, "ida@new.example")
	succeed(t, err)
	if all := p.passes.Buyers.PurchasesOf("ida@new.example"); len(all) != 1 || !all[0].Recoverable || len(p.passes.Buyers.PurchasesOf(buyer)) != 0 {
		t.Errorf("with a new address: %+v", all)
	}
}
