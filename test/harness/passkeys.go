package harness

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
)

// Signer is an account that can sign in.
type Signer struct {
	Address string
	Passkey passkey.Key // zero for a wallet
	Sign    func(message string) string
}

// NewPasskey makes a passkey in software.
func NewPasskey() Signer {
	key := passkeytest.New()
	return Signer{evm.Checksum(key.Account()), key.Key, func(message string) string {
		return fmt.Sprintf("%#x", key.Assert("https://localhost", sig.Hash(message)).Signature())
	}}
}

// LoginAs signs in at an edge, and returns the token.
func (c *Cluster) LoginAs(t testing.TB, edge string, s Signer) string {
	t.Helper()
	message := c.Challenge(t, edge, Wallet{Address: s.Address}).Message
	var out struct{ Token string }
	in := map[string]string{"message": message, "signature": s.Sign(message)}
	if err := c.API(t, edge, "").Call(t.Context(), http.MethodPost, "/v1/auth/verify", in, &out); err != nil {
		t.Fatal(err)
	}
	return out.Token
}

// GiveNewPass makes a collection, gives each signer a pass, and returns its address once all have arrived.
func (c *Cluster) GiveNewPass(t testing.TB, to ...Signer) string {
	t.Helper()
	pass, given := c.Passes(t, "create", "Audience"), 0
	for some := range slices.Chunk(to, 100) {
		var wallets []string
		for _, s := range some {
			wallets = append(wallets, s.Address)
		}
		in := map[string]any{"wallets": wallets}
		if err := c.Creator(t).Call(t.Context(), http.MethodPost, "/v1/passes/"+pass+":give", in, nil); err != nil {
			t.Fatal(err)
		}
		given += len(some)
		c.AwaitPasses(t, fmt.Sprintf(`"done": ?%d\b`, given), "list", "--json", "--limit", "1")
	}
	return pass
}
