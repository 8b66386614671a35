package upstream_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestVoucherIsFoundAtAnyOrigin(t *testing.T) {
	v := model.Voucher{Chain: 1, Wallet: model.Wallet{1}, Hash: model.Hash{2}, Signature: []byte("signature")}
	raw, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	sends := func(b []byte) http.HandlerFunc {
		return func(rw http.ResponseWriter, _ *http.Request) { _, _ = rw.Write(b) }
	}
	for name, c := range map[string]struct {
		first, second http.HandlerFunc
		want          fault.Kind // of the error; Internal for success
	}{
		"the first has it":            {sends(raw), refuses(fault.NotFound), fault.Internal},
		"the second has it":           {refuses(fault.NotFound), sends(raw), fault.Internal},
		"the first is down":           {refuses(fault.Unavailable), sends(raw), fault.Internal},
		"no origin has it":            {refuses(fault.NotFound), refuses(fault.NotFound), fault.NotFound},
		"the first may have it":       {refuses(fault.Unavailable), refuses(fault.NotFound), fault.Unavailable},
		"the second may have it":      {refuses(fault.NotFound), refuses(fault.Unavailable), fault.Unavailable},
		"the first sends another one": {sends(bytes.Replace(raw, []byte(`"chain":1`), []byte(`"chain":2`), 1)), refuses(fault.NotFound), fault.Unavailable},
	} {
		cluster := newCluster(t)
		cluster.origin("origin-1", c.first)
		cluster.origin("origin-2", c.second)
		got, err := cluster.client().Voucher(t.Context(), v.ID())
		if c.want == fault.Internal && (err != nil || got.ID() != v.ID()) || c.want != fault.Internal && fault.KindOf(err) != c.want {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
}

func TestKnownVoucherOutlastsAnOutageButNotItsEnd(t *testing.T) {
	v := model.Voucher{Chain: 1, Wallet: model.Wallet{1}, Hash: model.Hash{2}, Signature: []byte("signature")}
	var respond atomic.Value
	cluster := newCluster(t)
	cluster.origin("origin-1", func(rw http.ResponseWriter, r *http.Request) { respond.Load().(http.HandlerFunc)(rw, r) })
	client := cluster.client()
	for _, step := range []struct {
		name    string
		origin  http.HandlerFunc
		wantErr bool
	}{
		{"outage before the edge has seen it", refuses(fault.Unavailable), true},
		{"the origin sends it", func(rw http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(rw).Encode(v) }, false},
		{"outage", refuses(fault.Unavailable), false},
		{"the login has ended", refuses(fault.NotFound), true},
		{"outage after its end", refuses(fault.Unavailable), true},
	} {
		respond.Store(step.origin)
		if got, err := client.Voucher(t.Context(), v.ID()); (err != nil) != step.wantErr || err == nil && got.ID() != v.ID() {
			t.Errorf("%s: %+v, %v", step.name, got, err)
		}
	}
}
