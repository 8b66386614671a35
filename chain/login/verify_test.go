package login_test

import (
	"bytes"
	"encoding/hex"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

func TestOnlyASignatureByAnotherKeyNeedsAVoucher(t *testing.T) {
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"watch.example"}})
	if err != nil {
		t.Fatal(err)
	}
	own, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	owner, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	m, err := issuer.Issue("watch.example", model.Address(crypto.PubkeyToAddress(own.PublicKey)), 1, now)
	if err != nil {
		t.Fatal(err)
	}
	hash := sig.Hash(m.String())
	byKey, err := crypto.Sign(hash[:], own)
	if err != nil {
		t.Fatal(err)
	}
	byOwner, err := crypto.Sign(hash[:], owner)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		signature []byte
		voucher   bool
	}{"the address's own key": {byKey, false}, "an owner of the contract account": {byOwner, true}} {
		p, err := login.Verify(issuer, m.String(), "0x"+hex.EncodeToString(c.signature), "", now.Add(time.Second))
		if err != nil || p.Address != m.Address || p.OnChain || (p.Voucher != nil) != c.voucher {
			t.Errorf("signed by %s: %+v, %v", name, p, err)
		}
	}
	if _, err := login.Verify(issuer, m.String()+"x", "0x"+hex.EncodeToString(byKey), "", now); err == nil {
		t.Error("a changed message was accepted")
	}
}
