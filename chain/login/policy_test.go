package login_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// A compromised edge has the cluster's secret and can seal any ticket.
func TestTicketsMustProveTheLogin(t *testing.T) {
	sealer, err := ticket.New(secret.Fixed(bytes.Repeat([]byte{1}, 32)))
	if err != nil {
		t.Fatal(err)
	}
	tickets := login.NewTickets(sealer, login.NewPolicy(login.Config{}))
	now := time.Now()
	seal := func(who model.Wallet, signed model.Login) model.Ticket {
		out, err := sealer.Seal(ticket.Claims{Session: "s", Video: "v", Wallet: who, Login: signed, Opened: now, Expires: now.Add(time.Hour)})
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	plain, forged, public := seal(model.Wallet{1}, ""), seal(model.Wallet{1}, "\x01forged"), seal(model.Wallet{}, "")
	for name, of := range map[string]model.Ticket{"without a login": plain, "with a forged login": forged} {
		if _, err := tickets.Open(of); fault.KindOf(err) != fault.Expired {
			t.Errorf("ticket %s: %v, want Expired", name, err)
		}
	}
	if _, err := tickets.Open(public); err != nil {
		t.Errorf("ticket of a viewer without a wallet: %v", err)
	}
}

func TestLoginOfAContractAccountNeedsItsVoucher(t *testing.T) {
	m, _ := signed(t, "watch.example")
	m.IssuedAt, m.ExpirationTime = siwe.At(time.Now()), siwe.At(time.Now().Add(time.Minute))
	viewer := model.Viewer{Wallet: m.Address, Signed: pack(t, m, []byte("a contract's signature"))}
	policy := login.NewPolicy(login.Config{})
	if _, err := policy.Check(viewer); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("without a voucher: %v, want Unauthorized", err)
	}
	viewer.Voucher = model.VoucherID{1}
	if who, err := policy.Check(viewer); err != nil || who.Wallet != m.Address {
		t.Errorf("with its voucher: %v, %v", who, err)
	}
}
