package origin

import (
	"errors"
	"strconv"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func newAccount(email string) passes.Recipient {
	to := toPasskey(passkeytest.New())
	to.IsAccount, to.Email = true, email
	return to
}

func (p *process) withEmailLogin(contract model.Address) model.Address {
	_, err := p.passes.Accounts.Switch(contract, true)
	succeed(p.t, err)
	return contract
}

func (p *process) openLink(contract model.Address, id string) passes.Order {
	made, err := p.passes.Orders.Links(contract, account.Maker{}, passes.NewOrder{ID: id})
	succeed(p.t, err)
	return made[0]
}

func (p *process) moveOut(from passes.Recipient, o passes.Order, to model.Wallet, announce error) error {
	number, err := strconv.ParseInt(o.Token, 10, 64)
	succeed(p.t, err)
	return p.passes.Accounts.MoveOut(from.Wallet, passes.OrderRef{Contract: o.Contract, Number: number}, passes.Recipient{Wallet: to},
		func(passes.Purchase) error { return announce })
}

func TestExistingPassesJoinAnAccountOnlyByChoice(t *testing.T) {
	w, key, ida := newPaying(t), passkeytest.New(), newAccount(buyer)
	p := w.start(immortal)
	course, club, off := p.withEmailLogin(p.collection(passes.NewCollection{Name: "Course"})), p.withEmailLogin(p.recoverable("Club")), p.recoverable("Off")
	inCourse := p.claimWithPasskey(course, buyer, key)
	p.claimWithPasskey(club, buyer, key)
	p.claimWithPasskey(off, buyer, key)
	if all := p.passes.Accounts.In(ida.Wallet); len(all) != 0 || p.passes.Accounts.AreUsedBy(off) {
		t.Fatalf("%+v", all)
	}
	if err := p.passes.Claims.Claim(p.openLink(off, "1002").Secret, ida); fault.FieldOf(err) != "/deliver" {
		t.Errorf("a pass without email login: %v", err)
	}

	_, err := p.passes.Buyers.Recover(p.tokenFor(inCourse), ida) // her mailbox alone
	succeed(t, err)
	p.wantOwner(club, buyer, ida.Wallet)
	p.wantOwner(course, buyer, key.Account())
	p.wantOwner(off, buyer, key.Account())

	move := signedMove(key, claimPage, inCourse.MoveNonce, ida.Wallet)
	move.To = ida
	succeed(t, p.passes.Claims.Move(inCourse.Secret, move))
	p.wantOwner(course, buyer, ida.Wallet)

	// Neither recovery nor a change of domain takes the account for a passkey, also after it is turned off.
	_, err = p.passes.Accounts.Switch(club, false)
	succeed(t, err)
	p.stop()
	p = w.start(immortal)
	movable, err := p.passes.Buyers.Recoverable(p.tokenFor(inCourse))
	if onPasskeys := p.passes.Buyers.OnPasskeys(t.Context()); err != nil || len(movable) != 1 || len(onPasskeys) != 1 || !p.passes.Accounts.AreUsedBy(club) {
		t.Errorf("recoverable %+v, on passkeys %+v, %v", movable, onPasskeys, err)
	}
	_, next, err := p.passes.Claims.Look(t.Context(), p.openLink(p.collection(passes.NewCollection{Name: "Next"}), buyer).Secret)
	if err != nil || next.EarlierPasskey.Key != key.Key {
		t.Errorf("her next link offers %+v, %v", next.EarlierPasskey, err)
	}
}

func TestPassLeavesAnAccountOnlyWithANotice(t *testing.T) {
	w, ida, wallet := newPaying(t), newAccount(buyer), model.Wallet{7}
	p := w.start(immortal)
	course := p.withEmailLogin(p.collection(passes.NewCollection{Name: "Course"}))
	succeed(t, p.passes.Claims.Claim(p.openLink(course, "1001").Secret, ida))
	_, err := p.passes.Checkouts.Fulfil(course, passes.Paid{NewOrder: passes.NewOrder{ID: "1002"}, To: ida, NoResale: true})
	succeed(t, err)
	o, bound := p.awaitOrder(course, "1001", passes.OrderClaimed), p.awaitOrder(course, "1002", passes.OrderClaimed)

	if err := p.moveOut(ida, bound, wallet, nil); fault.FieldOf(err) != "/resale" {
		t.Errorf("without resale: %v", err)
	}
	if err := p.moveOut(newAccount("uwe@yard.example"), o, wallet, nil); fault.KindOf(err) != fault.NotFound {
		t.Errorf("from another account: %v", err)
	}
	if err := p.moveOut(ida, o, wallet, errors.New("the disk is full")); err == nil || o.Email != buyer {
		t.Errorf("without a notice: %v, %+v", err, o)
	}
	p.wantOwner(course, "1001", ida.Wallet)

	succeed(t, p.moveOut(ida, o, wallet, nil))
	succeed(t, p.moveOut(ida, o, wallet, errors.New("a repetition sends no notice")))
	p.wantOwner(course, "1001", wallet)
	if err := p.moveOut(ida, o, model.Wallet{8}, nil); err == nil {
		t.Error("the account takes it out of her wallet")
	}
}

func TestReplacedLinkRescuesAPassFromAStolenMailbox(t *testing.T) {
	w, stolen, fresh := newPaying(t), newAccount(buyer), newAccount("ida@new.example")
	p := w.start(immortal)
	course := p.withEmailLogin(p.collection(passes.NewCollection{Name: "Course"}))
	deliver := func(orders ...passes.Order) {
		accountOf := func(email string) (passes.Recipient, error) {
			if email != buyer {
				return passes.Recipient{}, errors.New("no address")
			}
			return stolen, nil
		}
		_, err := p.passes.Accounts.Deliver(course, orders, accountOf)
		succeed(t, err)
	}
	deliver(p.openLink(course, buyer), p.openLink(course, "1002"))
	p.wantOwner(course, buyer, stolen.Wallet)
	p.awaitOrder(course, "1002", passes.OrderOpen)

	replaced, err := p.passes.Orders.Replace(course, account.Maker{}, buyer)
	succeed(t, err)
	deliver(replaced) // the shop repeats its request
	if all := p.passes.Accounts.In(stolen.Wallet); len(all) != 0 {
		t.Errorf("the thief sees %+v", all)
	}
	if err := p.moveOut(stolen, replaced, model.Wallet{6}, nil); err == nil {
		t.Errorf("the thief moves it: %v", err)
	}

	succeed(t, p.passes.Claims.Claim(replaced.Secret, fresh))
	p.wantOwner(course, buyer, fresh.Wallet)
	own := p.passes.Accounts.In(fresh.Wallet)
	if len(own) != 1 || own[0].Secret != replaced.Secret || len(p.passes.Buyers.PurchasesOf(buyer))+len(p.passes.Accounts.In(stolen.Wallet)) != 0 {
		t.Errorf("her new account has %+v", own)
	}
}
