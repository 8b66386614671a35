package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

const (
	// overviewAim is the p95 of the time until all calls of the overview are answered.
	overviewAim = 200 * time.Millisecond
	// memberMonths is how long each member has paid. Members have made half of all payments.
	memberMonths = 10
	ordersAtOnce = 500
)

// overview measures the page on which a site that sells opens.
func overview(ctx context.Context, o options) (err error) {
	dir, err := os.MkdirTemp("", "streamgate-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	o.videos = 200
	o.events = 1_000
	o.plays = 1_000
	stored := filepath.Join(dir, "origin-1")
	if err := errors.Join(seed(ctx, stored, o), putOrders(stored, o.payments)); err != nil {
		return err
	}
	demo, err := startDemo(filepath.Join(dir, "demo"), stored)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, demo.Stop()) }()

	api, err := client.New(client.Config{Base: demo.Origin, Token: demo.AdminToken, CAFile: demo.CA})
	if err != nil {
		return err
	}
	if err := checkPayments(ctx, api, o.payments); err != nil {
		return err
	}

	found, err := look(ctx, demo, o, "overview")
	if err != nil {
		return err
	}
	fmt.Printf("\n%-34s %5s %9s %8s %8s\n", fmt.Sprint(o.payments, " payments"), "calls", "KB", "p50", "p95")
	return measure(ctx, demo, found[0], o, overviewAim)
}

// checkPayments fails unless the origin has understood the stored orders.
func checkPayments(ctx context.Context, api *client.Client, want int) error {
	var got struct{ Months []earnings.Month }
	if err := api.Call(ctx, "GET", "/v1/earnings", nil, &got); err != nil {
		return err
	}

	payments := 0
	for _, m := range got.Months {
		payments += m.Payments
	}
	if payments != want {
		return fmt.Errorf("the origin counts %d payments, want %d", payments, want)
	}
	return nil
}

// putOrders stores orders as the shop does. Buying them all would take hours of minting.
func putOrders(dir string, payments int) (err error) {
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db")})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	var keys, values [][]byte
	members := payments / 2 / memberMonths
	orders := members + payments - members*memberMonths
	for n := range orders {
		id := fmt.Sprintf("card-%020d", n)
		row, _ := json.Marshal(storedOrder(id, n, n < members)) // cannot fail
		keys, values = append(keys, []byte("order/"+id)), append(values, row)
		if len(keys) < ordersAtOnce && n < orders-1 {
			continue
		}

		if err := db.Bucket("cards").PutAll(keys, values); err != nil {
			return err
		}
		keys, values = nil, nil
	}
	return nil
}

// storedOrder spreads purchases over three years, 20 passes and three currencies. One in 50 is partly refunded.
func storedOrder(id string, n int, isMember bool) map[string]any {
	now := time.Now().UTC()
	price := money.Of(7900, []string{"EUR", "EUR", "USD", "GBP"}[n%4])
	entries := []earnings.Entry{{Time: now.Add(-time.Duration(n*31%(3*365*24)) * time.Hour), Kind: earnings.Purchase, Amount: price}}
	if n%50 == 0 {
		entries = append(entries, earnings.Entry{Time: entries[0].Time, Kind: earnings.Refund, Amount: price.Part(-900)})
	}
	row := map[string]any{"id": id, "pass_order": id, "contract": contract(n % collections), "session": "cs_" + id, "payment": "pi_" + id,
		"state": "fulfilled", "price": price, "amount": price, "has_facts": true, "has_entries": true}

	if isMember {
		entries = nil
		for ago := memberMonths - 1; ago >= 0; ago-- {
			entries = append(entries, earnings.Entry{Time: now.AddDate(0, -ago, -n%28), Kind: earnings.Membership, Amount: price})
		}
		row["every"] = "month"
		row["subscription"] = map[string]any{"id": "sub_" + id, "status": "active", "paid_until": now.AddDate(0, 1, -n%28)}
	}
	row["entries"], row["paid_at"] = entries, entries[0].Time
	return row
}
