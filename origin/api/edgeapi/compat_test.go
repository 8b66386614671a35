package edgeapi_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// Edges may run a later release than their origin, so it must ignore fields that it does not know.
func TestFieldsOfLaterReleasesAreIgnored(t *testing.T) {
	o := start(t)
	o.publish()
	certs := o.certs("edge-1", model.EdgeRole)
	watcher, err := receipt.NewSigner("watcher-1", o.certs("watcher-1", model.WatcherRole).Current)
	must(t, err)
	who := signIn(t, "watch.example")
	right, err := watcher.Prove(json.RawMessage(theGate), who.wallet, model.Hash{}, model.Verdict{Allowed: true}, time.Minute)
	must(t, err)
	proof, err := json.Marshal(map[string]any{"session": "s1", "wallet": who.wallet, "login": who.login, "proof": right})
	must(t, err)
	wish := strings.Replace(string(proof), "{", `{"video":"v1","window":3,`, 1)
	v := model.Voucher{Chain: 1, Wallet: wallet, Hash: model.Hash{2}, Signature: []byte("s")}
	kept, err := json.Marshal(map[string]any{"voucher": v, "until": time.Now().Add(time.Hour)})
	must(t, err)
	edge := o.client(certs)
	for _, c := range []struct {
		name, method, path, body string
		status                   int
		want                     string
	}{
		{"key", "POST", "/keys/v1/3", string(proof), 200, "0123456789abcdef"},
		{"keys", "POST", "/keys", `{"keys":[` + wish + `]}`, 200, `{"keys":[{"key":"MDEyMzQ1Njc4OWFiY2RlZg=="}]}`},
		{"nonce", "POST", "/nonces/abcdef0123456789", fmt.Sprintf(`{"expires_at":%q}`, time.Now().Add(time.Minute).Format(time.RFC3339)), 204, ""},
		{"voucher", "PUT", "/vouchers/" + v.ID().String(), string(kept), 204, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			// Add an unknown field to every object, nested ones included.
			body := strings.ReplaceAll(c.body, "{", `{"later":{"a":[1]},`)
			a := resttest.Send(t, edge, c.method, o.url+c.path, body)
			if a.StatusCode != c.status || strings.TrimSpace(string(a.Bytes)) != c.want {
				t.Errorf("%s %s, want %d %s", a.Status, a.Bytes, c.status, c.want)
			}
		})
	}
}
