package origin

import (
	"bytes"
	"crypto/sha256"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/accounts"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestStudioMessageWorksOnceAtItsOrigin(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	books, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		t.Fatal(err)
	}
	at := func(key byte) wallets {
		issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(bytes.Repeat([]byte{key}, 32)), Domains: []string{"origin.example"}, Statement: studioStatement})
		if err != nil {
			t.Fatal(err)
		}
		return wallets{&role{catalog: books}, issuer, make(chan struct{}, 1)}
	}
	w := at(1)
	key, err := crypto.GenerateKey()
	if err != nil {
		t.Fatal(err)
	}
	address := model.Wallet(crypto.PubkeyToAddress(key.PublicKey))
	if _, err := w.Issue("evil.example", address, 1, false); fault.KindOf(err) != fault.Invalid {
		t.Errorf("message for a page of another site: %v", err)
	}
	c, err := w.Issue("origin.example", address, 1, false)
	if err != nil || !strings.Contains(c.Message, studioStatement) || time.Until(c.ExpiresAt) > 5*time.Minute {
		t.Fatalf("%+v, %v", c, err)
	}
	raw, err := crypto.Sign(accounts.TextHash([]byte(c.Message)), key)
	if err != nil {
		t.Fatal(err)
	}
	raw[64] += 27
	signature := hexutil.Encode(raw)
	other := at(2) // another origin, or an edge
	if _, err := other.Confirm(t.Context(), c.Message, signature, ""); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("at another origin: %v", err)
	}
	if who, err := w.Confirm(t.Context(), c.Message, signature, ""); err != nil || who != address {
		t.Errorf("%v, %v", who, err)
	}
	if _, err := w.Confirm(t.Context(), c.Message, signature, ""); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("second use: %v", err)
	}
}

func TestStudioHostsAreThoseInTheAddressBar(t *testing.T) {
	c := conf.Config{Roles: []model.Role{model.OriginRole}}
	c.Node.Name, c.Cluster.Zone, c.Origin.Addr, c.Origin.PublicURL = "origin-1", "v.example", ":443", "https://studio.example:8443"
	got := strings.Join((&role{Base: &node.Base{Conf: c}}).studioHosts(), " ")
	if want := "localhost 127.0.0.1 [::1] origin-1.v.example studio.example:8443"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	if _, err := siwe.New(siwe.Config{Keys: secret.Fixed(make([]byte, 32)), Domains: strings.Fields(got)}); err != nil {
		t.Error(err)
	}
}

// An edge's page can have a viewer's passkey sign any hash, also that of a message for the studio.
func TestViewersPasskeyIsNoMembersWallet(t *testing.T) {
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(make([]byte, 32)), Domains: []string{"origin.yard.example"}})
	if err != nil {
		t.Fatal(err)
	}
	r := &role{Base: &node.Base{}}
	r.Conf.Cluster.Zone = "yard.example"
	w, viewer := wallets{r, issuer, make(chan struct{}, 1)}, passkeytest.New()
	c, err := w.Issue("origin.yard.example", viewer.Account(), 1, false)
	if err != nil {
		t.Fatal(err)
	}
	zone := sha256.Sum256([]byte("yard.example"))
	inZone := func(a *passkey.Assertion) { copy(a.AuthenticatorData, zone[:]) }
	hash := sig.Hash(c.Message)
	wrapped := viewer.Assert("https://watch.yard.example", hash, inZone).Signature()
	for name, signature := range map[string][]byte{
		"of any domain":         viewer.Assert("https://watch.other.example", hash).Signature(),
		"of a deployed account": wrapped[8*32 : len(wrapped)-32], // without the call of the factory, and the suffix
	} {
		if _, err := w.Confirm(t.Context(), c.Message, hexutil.Encode(signature), ""); fault.KindOf(err) != fault.Forbidden {
			t.Errorf("%s: %v", name, err)
		}
	}
}
