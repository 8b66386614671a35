package receipt_test

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func certs(t testing.TB, node model.NodeName) *tlsutil.Certs {
	t.Helper()
	a, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	f, err := a.Node(node, []model.Role{model.EdgeRole})
	if err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(f)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func signed(t testing.TB, c *tlsutil.Certs) model.Receipt {
	t.Helper()
	s, err := receipt.NewSigner("edge-1", c.Current)
	if err != nil {
		t.Fatal(err)
	}
	index := uint32(3)
	r, err := s.Sign(model.Receipt{Decision: model.Revoked, Rule: "erc721", Video: "v", ChainID: 31337,
		BlockNumber: 7, LogIndex: &index, DecidedAt: time.Now()})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestReceiptVerifiesAfterJSONRoundTrip(t *testing.T) {
	c := certs(t, "edge-1")
	b, err := json.Marshal(signed(t, c))
	if err != nil {
		t.Fatal(err)
	}
	var back model.Receipt
	if err := json.Unmarshal(b, &back); err != nil {
		t.Fatal(err)
	}
	if err := receipt.Verify(back, c.Pool()); err != nil {
		t.Fatal(err)
	}
}

func TestChangedReceiptIsRejected(t *testing.T) {
	c := certs(t, "edge-1")
	changes := map[string]func(*model.Receipt){
		"decision":  func(r *model.Receipt) { r.Decision = model.Granted },
		"block":     func(r *model.Receipt) { r.BlockNumber++ },
		"log index": func(r *model.Receipt) { r.LogIndex = nil },
		"wallet":    func(r *model.Receipt) { r.Wallet[0] = 1 },
		"node":      func(r *model.Receipt) { r.Node = "edge-2" },
		"time":      func(r *model.Receipt) { r.DecidedAt = r.DecidedAt.Add(time.Nanosecond) },
		"signature": func(r *model.Receipt) { r.Signature = "AAAA" },
	}
	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			r := signed(t, c)
			change(&r)
			if err := receipt.Verify(r, c.Pool()); fault.KindOf(err) != fault.Corrupt {
				t.Fatalf("got %v, want corrupt", err)
			}
		})
	}
}

func TestReceiptOfAnotherClusterIsRejected(t *testing.T) {
	if err := receipt.Verify(signed(t, certs(t, "edge-1")), certs(t, "edge-1").Pool()); err == nil {
		t.Fatal("accepted")
	}
}

func TestVerifierCachesOnlyValidReceipts(t *testing.T) {
	c, other := certs(t, "edge-1"), certs(t, "edge-1")
	pool := c.Pool()
	v := receipt.NewVerifier(func() *x509.CertPool { return pool })
	good := signed(t, c)
	changed := good
	changed.BlockNumber++
	for range 2 {
		if _, err := v.Signer(good); err != nil {
			t.Error(err)
		}
		if _, err := v.Signer(changed); fault.KindOf(err) != fault.Corrupt {
			t.Errorf("a changed receipt: %v", err)
		}
		if _, err := v.Signer(signed(t, other)); fault.KindOf(err) != fault.Corrupt {
			t.Errorf("of another cluster: %v", err)
		}
	}
	pool = other.Pool()
	if _, err := v.Signer(good); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("its CA is not trusted any longer: %v", err)
	}
}

func TestKnownCertificateSignsNothingOutsideItsValidity(t *testing.T) {
	c := certs(t, "edge-1")
	v := receipt.NewVerifier(c.Pool)
	if _, err := v.Signer(signed(t, c)); err != nil {
		t.Fatal(err)
	}

	signer, err := receipt.NewSigner("edge-1", c.Current)
	if err != nil {
		t.Fatal(err)
	}
	for _, years := range []int{-20, 20} {
		r, err := signer.Sign(model.Receipt{Decision: model.Granted, DecidedAt: time.Now().AddDate(years, 0, 0)})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := v.Signer(r); fault.FieldOf(err) != "/certificate" {
			t.Errorf("%+d years: %v", years, err)
		}
	}
}

// later is a receipt of a later release, with one more field.
type later struct {
	Decision    model.Decision `json:"decision"`
	Rule        string         `json:"rule"`
	Wallet      model.Wallet   `json:"wallet"`
	Video       model.VideoID  `json:"video"`
	ChainID     model.ChainID  `json:"chain_id"`
	BlockNumber uint64         `json:"block_number"`
	BlockHash   model.Hash     `json:"block_hash"`
	DecidedAt   time.Time      `json:"decided_at"`
	Node        model.NodeName `json:"node"`
	Certificate string         `json:"certificate,omitempty"`
	GateVersion map[string]int `json:"gate_version"`
	Signature   string         `json:"signature,omitempty"`
}

func TestReceiptWithAnUnknownFieldVerifies(t *testing.T) {
	c := certs(t, "edge-1")
	now := time.Now().UTC().Round(0)
	in := later{Decision: model.Granted, Rule: "a < b", Video: "v", ChainID: 1, BlockNumber: 7, DecidedAt: now, Node: "edge-1",
		Certificate: base64.StdEncoding.EncodeToString(c.Current().Certificate[0]), GateVersion: map[string]int{"v": 7}}
	text, err := json.Marshal(in)
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(text)
	sig, err := c.Current().PrivateKey.(crypto.Signer).Sign(rand.Reader, sum[:], crypto.SHA256)
	if err != nil {
		t.Fatal(err)
	}
	in.Signature = base64.StdEncoding.EncodeToString(sig)
	if text, err = json.Marshal(in); err != nil {
		t.Fatal(err)
	}
	read := func(text []byte) (r model.Receipt) {
		if err := json.Unmarshal(text, &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	r := read(text)
	if err := receipt.Verify(r, c.Pool()); err != nil {
		t.Error(err)
	}
	again, err := json.Marshal(r)
	if err != nil || !bytes.Equal(again, text) {
		t.Errorf("encoded again as %s, %v, was %s", again, err, text)
	}
	for was, now := range map[string]string{`"v":7`: `"v":8`, `,"gate_version":{"v":7}`: ``, `"gate_version"`: `"other"`, `"block_number":7`: `"block_number":8`} {
		changed := bytes.Replace(text, []byte(was), []byte(now), 1)
		if err := receipt.Verify(read(changed), c.Pool()); fault.KindOf(err) != fault.Corrupt {
			t.Errorf("%s changed to %q: %v", was, now, err)
		}
	}
}

func TestUnsignedUnknownFieldIsIgnored(t *testing.T) {
	c := certs(t, "edge-1")
	text, err := json.Marshal(signed(t, c))
	if err != nil {
		t.Fatal(err)
	}
	var r model.Receipt
	if err := json.Unmarshal(bytes.Replace(text, []byte("{"), []byte(`{"note": "x",`), 1), &r); err != nil {
		t.Fatal(err)
	}
	if err := receipt.Verify(r, c.Pool()); err != nil {
		t.Error(err)
	}
}

func TestReceiptOfAnUnknownFormatIsUnsupported(t *testing.T) {
	c := certs(t, "edge-1")
	r := signed(t, c)
	r.Format = 2
	if err := receipt.Verify(r, c.Pool()); fault.KindOf(err) != fault.Unsupported || !strings.Contains(err.Error(), "newer") {
		t.Errorf("%v", err)
	}
	line, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	err = receipt.ReadLog(bytes.NewReader(line), func(int, model.Receipt) error { return nil })
	if fault.KindOf(err) != fault.Unsupported || !strings.Contains(err.Error(), "line 1") {
		t.Errorf("log: %v", err)
	}
}

func TestReceiptOfTheFirstReleaseVerifies(t *testing.T) {
	text, err := os.ReadFile("testdata/first_release.json")
	if err != nil {
		t.Fatal(err)
	}
	pem, err := os.ReadFile("testdata/first_release_ca.pem")
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		t.Fatal("no CA")
	}
	var r model.Receipt
	if err := json.Unmarshal(text, &r); err != nil {
		t.Fatal(err)
	}
	if err := receipt.Verify(r, pool); err != nil {
		t.Error(err)
	}
}

func TestNodesThatOnlyTranscodeSignNoReceipts(t *testing.T) {
	a, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	files, err := a.Node("worker-1", []model.Role{model.WorkerRole})
	if err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	s, err := receipt.NewSigner("worker-1", c.Current)
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Sign(model.Receipt{Decision: model.Granted, Node: "worker-1", DecidedAt: time.Now()})
	if err != nil {
		t.Fatal(err)
	}
	if err := receipt.Verify(r, c.Pool()); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("a worker's receipt: %v", err)
	}
}
