package catalog_test

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
)

// countdown is a context that ends after it was asked some times.
type countdown struct {
	context.Context
	left int
}

func (c *countdown) Err() error {
	if c.left--; c.left < 0 {
		return context.DeadlineExceeded
	}
	return nil
}

func TestErasureContinuesAndLeavesTheWalletInNoRow(t *testing.T) {
	db := database(t, "")
	defer db.Close()
	c, ctx := over(t, catalog.Config{}, db), t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	wallet, other := model.Wallet{0xab, 0xcd}, model.Wallet{0xef}
	upper := "0x" + strings.ToUpper(wallet.String()[2:])
	own := catalog.Line{Action: "key.release", Wallet: wallet.String(), Session: "s1"}
	for range 5 { // three pages
		check(c.Append(ctx, append(slices.Repeat([]catalog.Line{{Action: "key.release", Wallet: other.String()}}, 899), own)...))
	}
	check(c.Append(ctx, catalog.Line{Action: "viewerLink.create", Detail: json.RawMessage(`{"external_id":"ada@example","site":"club","wallet":"` + upper + `"}`)}))
	check(c.KeepVoucher(ctx, model.Voucher{Chain: 1, Wallet: wallet, Signature: []byte{1}}, time.Now().Add(time.Hour)))
	check(c.KeepClosings(ctx, []model.Closing{{ID: "s1", Wallet: wallet, Until: time.Now().Add(time.Hour)},
		{ID: string(model.LoginIDOf([]byte("old"))), Wallet: wallet, Until: time.Now().Add(-time.Hour)}}))
	check(c.Settle(ctx, "k", [32]byte{}, catalog.Reply{Status: 201, Body: []byte(`{"wallet":"` + upper + `"}`)}))
	check(c.Settle(ctx, "link-"+upper, [32]byte{}, catalog.Reply{Status: 204}))

	var at catalog.Erasure
	lines, calls := 0, 0
	for done := false; !done && calls < 10; calls++ {
		n, err := c.EraseWallet(&countdown{ctx, 6}, wallet, &at) // enough for the small buckets and two pages
		if lines, done = lines+n, err == nil; !done {
			check(c.Append(ctx, own))
		}
	}
	if calls != 2 || lines != 7 {
		t.Errorf("%d lines in %d calls, want 7 in 2", lines, calls)
	}
	kept := 0
	check(db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		text := bytes.ToLower(slices.Concat(r.Key, r.Value))
		if bytes.Contains(text, []byte(wallet.String())) || bytes.Contains(text, []byte("ada@example")) || r.Bucket() == "catalog_replies" && r.Expires.IsZero() {
			t.Errorf("%q: %s", r.Key, r.Value)
		}
		kept += bytes.Count(text, []byte(other.String()))
		return nil
	}))
	reply, err := c.Reserve(ctx, "k", [32]byte{})
	check(err)
	if closed, _ := c.Closed("s1"); !closed || kept != 5*899 || string(reply.Body) != `{"wallet":"`+(model.Wallet{}).String()+`"}` {
		t.Errorf("closed %v, %d lines of another wallet, reply %s", closed, kept, reply.Body)
	}
}
