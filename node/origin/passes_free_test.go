package origin

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// giveaway makes a collection and a sale of so many free passes, one for each wallet.
func (w *paying) giveaway(number uint32) (contract model.Address, sale model.SaleRef) {
	contract = w.claimed(0)
	p := w.start(immortal)
	defer p.stop()
	p.claimWithPasskey(contract, "the first passkey deploys the factory", passkeytest.New())
	made := p.sell(contract, passes.NewSale{Terms: passes.Terms{Price: "0", Number: number, PerWallet: 1}})
	return contract, model.SaleRef{Chain: paidChain, Contract: made.Contract}
}

func (p *process) askForFree(sale model.SaleRef, key passkeytest.Passkey, request string) (secret string, err error) {
	return p.passes.Claims.ClaimFree(p.t.Context(), passes.FreeClaim{Sale: sale, To: toPasskey(key), Request: request})
}

// awaitLink returns when the order of a link is in a state, or the process is dead.
func (p *process) awaitLink(secret string, want passes.OrderState) (o passes.Order) {
	p.t.Helper()
	ended, end := context.WithCancel(p.t.Context())
	end() // so that Look does not wait
	p.await("the link to be "+string(want), func() bool {
		_, o, _ = p.passes.Claims.Look(ended, secret)
		return p.dead() || o.State == want
	})
	return o
}

func (p *process) sold(sale model.SaleRef) uint32 {
	seen, err := p.direct().Sale(p.t.Context(), sale.Contract, model.Wallet{})
	succeed(p.t, err)
	return seen.Sold
}

func TestFreePassCountsOnceWhereverTheOriginDies(t *testing.T) {
	w, keys := newPaying(t), map[int]passkeytest.Passkey{}
	contract, sale := w.giveaway(100)
	// The steps: accept; record, broadcast, book the cost and note as counted; record, broadcast, note as sent and book
	// the cost; event; note as done.
	w.dieAtEachStep(11, 2, func(p *process, round int) {
		if _, known := keys[round]; !known {
			keys[round] = passkeytest.New()
		}
		secret, err := p.askForFree(sale, keys[round], "the page's request")
		p.unlessDead(err)
		if p.awaitLink(secret, passes.OrderClaimed); p.dead() {
			return
		}
		if has, sold := w.passesOf(contract, keys[round].Account()), p.sold(sale); has != 1 || sold != uint32(round) {
			t.Errorf("the passkey has %d passes, and the sale has counted %d of %d", has, sold, round)
		}
	})
}

func TestPasskeysAndWalletsShareTheNumberOfAFreeSale(t *testing.T) {
	w := newPaying(t)
	contract, sale := w.giveaway(3)
	p := w.start(immortal)
	left := p.get(contract).Left
	succeed(t, p.buy(sale.Contract, 1))
	var secrets []string
	for range 2 {
		secret, err := p.askForFree(sale, passkeytest.New(), "")
		succeed(t, err)
		secrets = append(secrets, secret)
	}
	if _, err := p.askForFree(sale, passkeytest.New(), ""); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a fourth pass was promised: %v", err)
	}
	for _, secret := range secrets {
		if o := p.awaitLink(secret, passes.OrderClaimed); p.state(contract, o.Token).Expires.IsZero() {
			t.Error("the pass does not expire, although those of the sale do")
		}
	}
	if p.buy(sale.Contract, 1) == nil {
		t.Error("a wallet got a fourth pass")
	}
	if now := p.get(contract).Left; now != left {
		t.Errorf("%d passes are left, want %d: the sale had reserved its own", now, left)
	}
}

func TestFreeOrderFailsQuietlyIfAWalletTakesTheLastPass(t *testing.T) {
	w, key := newPaying(t), passkeytest.New()
	contract, sale := w.giveaway(1)
	p := w.start(1) // it dies once it has accepted the order
	_, _ = p.askForFree(sale, key, "")
	p.stop()
	succeed(t, p.buy(sale.Contract, 1))
	p = w.start(immortal)
	secret, err := p.askForFree(sale, key, "")
	succeed(t, err)
	p.awaitLink(secret, passes.OrderFailed)
	if p.passes.Claims.Claim(secret, passes.Recipient{Wallet: key.Account()}) == nil || w.passesOf(contract, key.Account()) != 0 {
		t.Error("the link of the failed order gives a pass")
	}
	w.wantEvents(model.PassFailed, 0)
}

func TestFreePassMovesAndIsReplacedLikeAnyOther(t *testing.T) {
	w, first, second, third := newPaying(t), passkeytest.New(), passkeytest.New(), passkeytest.New()
	contract, sale := w.giveaway(9)
	p := w.start(immortal)
	secret, err := p.askForFree(sale, first, "mine")
	succeed(t, err)
	o := p.awaitLink(secret, passes.OrderClaimed)
	if other, err := p.askForFree(sale, first, "somebody who knows the public key"); other != "" || fault.FieldOf(err) != "/passkey" {
		t.Errorf("another request got %q, %v", other, err)
	}

	move := signedMove(first, claimPage, o.MoveNonce, second.Account())
	move.To.Passkey = passes.Credential{Key: second.Key, ID: "c2Vjb25k", DeviceBound: true}
	succeed(t, p.passes.Claims.Move(secret, move))
	if o = p.awaitLink(secret, passes.OrderClaimed); o.Passkey != move.To.Passkey || w.passesOf(contract, second.Account()) != 1 {
		t.Errorf("the pass is on %+v", o.Passkey)
	}

	_, err = p.passes.Orders.Replace(contract, account.Maker{}, o.ID)
	succeed(t, err)
	if other, _ := p.askForFree(sale, first, "mine"); other != "" {
		t.Error("the first request got the replacement link")
	}
	p.claimWithPasskey(contract, o.ID, third)
	p.cancel(contract, o.ID)
	p.awaitOrder(contract, o.ID, passes.OrderCancelled)
	if has, sold := w.passesOf(contract, third.Account()), p.sold(sale); has != 0 || sold != 1 {
		t.Errorf("the last passkey has %d passes, and the sale has counted %d", has, sold)
	}
}

func TestPassMovesBetweenPasskeysOnlyThreeTimesADay(t *testing.T) {
	w, key := newPaying(t), passkeytest.New()
	contract := w.claimed(0)
	p := w.start(immortal)
	o := p.claimWithPasskey(contract, "1", key)
	for n := 1; n <= 4; n++ {
		next := passkeytest.New()
		move := signedMove(key, claimPage, o.MoveNonce, next.Account())
		move.To.Passkey.Key = next.Key
		if err := p.passes.Claims.Move(o.Secret, move); (n == 4) != (fault.KindOf(err) == fault.TooMany) {
			t.Fatalf("move %d: %v", n, err)
		}
		o, key = p.awaitLink(o.Secret, passes.OrderClaimed), next
	}
}

func TestLinkSuggestsThePasskeyOfTheSameEmailAddress(t *testing.T) {
	w := newPaying(t)
	p := w.start(immortal)
	course, show := p.collection(passes.NewCollection{}), p.collection(passes.NewCollection{Lasts: month})
	credentials := map[string]passes.Credential{}
	for i, id := range []string{"ada@yard.example", "lost@yard.example", "erased@yard.example", "1042"} {
		credentials[id] = passes.Credential{Key: passkeytest.New().Key, ID: fmt.Sprint("aWQ", i)}
		to := passes.Recipient{Wallet: credentials[id].Key.Account(), Passkey: credentials[id]}
		succeed(t, p.passes.Claims.Claim(p.link(course, id).Secret, to))
		p.awaitOrder(course, id, passes.OrderClaimed)
	}
	_, err := p.passes.Orders.Replace(course, account.Maker{}, "lost@yard.example")
	succeed(t, err)
	succeed(t, p.passes.Buyers.EraseWallet(credentials["erased@yard.example"].Key.Account()))
	p.stop()

	p = w.start(immortal)
	for id, want := range credentials {
		if id != "ada@yard.example" {
			want = passes.Credential{}
		}
		if got := p.awaitLink(p.link(show, strings.ToUpper(id)).Secret, passes.OrderOpen).EarlierPasskey; got != want {
			t.Errorf("%s: suggests %+v, want %+v", id, got, want)
		}
	}
}
