package receipt_test

import (
	"crypto/x509"
	"encoding/json"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// watcher makes the signer of a watcher, and its certificate.
func watcher(t *testing.T) (*receipt.Signer, *x509.Certificate) {
	t.Helper()
	a, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	f, err := a.Node("watcher-1", []model.Role{model.WatcherRole})
	if err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(f)
	if err != nil {
		t.Fatal(err)
	}
	s, err := receipt.NewSigner("watcher-1", c.Current)
	if err != nil {
		t.Fatal(err)
	}
	return s, c.Current().Leaf
}

func TestProofIsValidUntilTheRightIsReadAgainOrExpires(t *testing.T) {
	const recheck = time.Hour
	s, cert := watcher(t)
	gate, who := json.RawMessage(`{"allow":["0x0100000000000000000000000000000000000000"]}`), model.Wallet{1}
	digest, err := receipt.GateDigest(gate)
	if err != nil {
		t.Fatal(err)
	}
	read := []model.BlockRef{{Chain: 1, Number: 7}}
	chain := model.ChainTime{Chain: 1, Now: time.Now().Add(-24 * time.Hour)} // the chain's clock is a day behind
	for name, c := range map[string]struct {
		verdict model.Verdict
		good    time.Duration // at least this long, and less than a minute more
	}{
		"of a holder":                {model.Verdict{Blocks: read}, recheck},
		"of a renter":                {model.Verdict{Blocks: read, Clock: chain, Until: chain.Now.Add(10 * time.Minute)}, 10 * time.Minute},
		"of a renter for long":       {model.Verdict{Blocks: read, Clock: chain, Until: chain.Now.Add(48 * time.Hour)}, recheck},
		"of a wallet on the list":    {model.Verdict{}, 24 * time.Hour},
		"of a renter at the end":     {model.Verdict{Blocks: read, Clock: chain, Until: chain.Now}, 0},
		"without a chain's time":     {model.Verdict{Blocks: read, Until: time.Now().Add(20 * time.Minute)}, 20 * time.Minute},
		"of a renter, after its end": {model.Verdict{Blocks: read, Clock: chain, Until: chain.Now.Add(-time.Hour)}, 0},
	} {
		c.verdict.Allowed = true
		p, err := s.Prove(gate, who, model.Hash{}, c.verdict, recheck)
		if err != nil {
			t.Fatal(err)
		}
		if err := receipt.CheckProof(p, cert, who, digest, time.Now().Add(c.good)); err != nil {
			t.Errorf("%s, after %v: %v", name, c.good, err)
		}
		if err := receipt.CheckProof(p, cert, who, digest, time.Now().Add(c.good+time.Minute)); fault.KindOf(err) != fault.Stale || err == nil {
			t.Errorf("%s, a minute after %v: %v", name, c.good, err)
		}
	}
}
