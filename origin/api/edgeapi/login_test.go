package edgeapi_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

func TestOnlyEdgesStoreAndReadVouchers(t *testing.T) {
	o := start(t)
	edge, watcher := o.client(o.certs("edge-1", model.EdgeRole)), o.client(o.certs("watcher-1", model.WatcherRole))
	v := model.Voucher{Chain: 1, Wallet: model.Wallet{1}, Hash: model.Hash{2}, Signature: []byte(strings.Repeat("s", model.MaxSignatureBytes))}
	body := func(v model.Voucher, until time.Time) string {
		raw, err := json.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprintf(`{"voucher":%s,"until":%q}`, raw, until.Format(time.RFC3339))
	}
	long := v
	long.Signature = append(long.Signature, 0)
	at := o.url + "/vouchers/" + v.ID().String()
	tomorrow := time.Now().Add(24 * time.Hour)
	if a := resttest.Send(t, edge, "GET", at, ""); a.StatusCode != 404 {
		t.Errorf("before it is stored: %s", a.Status)
	}
	for name, c := range map[string]struct {
		at, body string
		status   int
	}{
		"other id":           {o.url + "/vouchers/" + long.ID().String(), body(v, tomorrow), 400},
		"malformed id":       {o.url + "/vouchers/x", body(v, tomorrow), 404},
		"signature too long": {o.url + "/vouchers/" + long.ID().String(), body(long, tomorrow), 400},
		"expires in a year":  {at, body(v, time.Now().Add(365*24*time.Hour)), 400},
		"expired":            {at, body(v, time.Now().Add(-time.Hour)), 400},
		"empty body":         {at, "", 400},
	} {
		if a := resttest.Send(t, edge, "PUT", c.at, c.body); a.StatusCode != c.status {
			t.Errorf("%s: %s %s", name, a.Status, a.Bytes)
		}
	}
	for range 2 {
		if a := resttest.Send(t, edge, "PUT", at, body(v, tomorrow)); a.StatusCode != 204 {
			t.Fatalf("%s %s", a.Status, a.Bytes)
		}
	}
	var got model.Voucher
	if a := resttest.Send(t, edge, "GET", at, ""); a.StatusCode != 200 || json.Unmarshal(a.Bytes, &got) != nil || got.ID() != v.ID() {
		t.Errorf("%s %s", a.Status, a.Bytes)
	}
	for _, method := range []string{"GET", "PUT"} {
		if a := resttest.Send(t, watcher, method, at, body(v, tomorrow)); a.StatusCode != 403 {
			t.Errorf("%s by a watcher: %s", method, a.Status)
		}
	}
}
