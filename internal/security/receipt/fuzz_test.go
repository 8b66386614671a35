package receipt_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// FuzzVerify checks that only the signed receipt verifies.
func FuzzVerify(f *testing.F) {
	c := certs(f, "edge-1")
	ours := signed(f, c)
	good, err := json.Marshal(ours)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(good)
	f.Add([]byte(`{"decision":"grant","certificate":"AAAA","signature":"AAAA"}`))
	f.Add(bytes.Replace(good, []byte(`"revocation"`), []byte(`"grant"`), 1))
	f.Add(bytes.Replace(good, []byte(`{`), []byte(`{"new":{"x":[1,2]},`), 1))
	f.Fuzz(func(t *testing.T, raw []byte) {
		var r model.Receipt
		if json.Unmarshal(raw, &r) != nil || receipt.Verify(r, c.Pool()) != nil {
			return
		}
		// The signature may differ, because ECDSA signatures are not unique. Unknown members may
		// be added.
		r.Signature, r.More = ours.Signature, ""
		if got, err := json.Marshal(r); err != nil || !bytes.Equal(got, good) {
			t.Fatalf("verified, but was never signed: %s, %v", got, err)
		}
	})
}
