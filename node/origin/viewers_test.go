package origin

import (
	"bytes"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
)

// Origins that share a database have the same master key, and take over from each other.
func TestSessionOfALinkedWalletIsValidAtTheNextLeader(t *testing.T) {
	at := func(master byte) viewerMessages {
		issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{7}, 32)), Domains: []string{"origin.example"}})
		if err != nil {
			t.Fatal(err)
		}
		key, err := visitKey(bytes.Repeat([]byte{master}, 32))
		if err != nil {
			t.Fatal(err)
		}
		return viewerMessages{wallets{role: &role{visitKey: key}}, issuer}
	}
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	wallet := model.Wallet(crypto.PubkeyToAddress(key.PublicKey))
	until, err := siteviewer.Until(time.Now(), 0)
	if err != nil {
		t.Fatal(err)
	}
	asked, err := at(1).Issue(siteviewer.LinkRequest{Site: "https://club.example", Account: "ada", Wallet: wallet, Chain: 1, Until: until})
	if err != nil {
		t.Fatal(err)
	}
	raw, err := crypto.Sign(accounts.TextHash([]byte(asked.Message)), key)
	if err != nil {
		t.Fatal(err)
	}
	raw[64] += 27
	if _, err := at(1).Verify(t.Context(), "shop.example", asked.Message, hexutil.Encode(raw), ""); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("for another site: %v", err)
	}
	link, err := at(1).Verify(t.Context(), "club.example", asked.Message, hexutil.Encode(raw), "")
	if err != nil || link.Account != "ada" || link.Wallet != wallet || !link.Until.Equal(until) {
		t.Fatalf("%+v, %v", link, err)
	}
	visit, err := at(1).Visit(link.Login, "film", time.Now().Add(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	for master, valid := range map[byte]bool{1: true, 2: false} {
		next := login.NewChecker(login.Config{Sites: true, VisitKey: at(master).visitKey})
		if who, err := next.Check(visit, wallet, time.Now()); (err == nil) != valid || valid && who.ID() != link.ID {
			t.Errorf("at an origin with master key %d: %+v, %v", master, who, err)
		}
	}
}
