package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
)

const (
	// customersAim is the p95 of a request about customers.
	customersAim = 200 * time.Millisecond
	// claimsAtOnce keeps the origin's batches full.
	claimsAtOnce = 200
	giftsAtOnce  = 1_000
	// arrivalTime bounds how long the chain may take to mint all passes.
	arrivalTime = 20 * time.Minute
)

// walletOf returns one of the wallets that the stored events name, so most customers have watched.
func walletOf(n int) (w model.Wallet) {
	binary.BigEndian.PutUint32(w[:], uint32(n)+1)
	return w
}

// makeCustomers gives the origin n customers through its API. 60 % have ordered a course, and a sixth of those have not
// claimed it. The others, and 10 % more who also have the course, were given a membership that expires.
func makeCustomers(ctx context.Context, api *client.Client, n int) (course string, err error) {
	var made [2]struct{ Contract string }
	for i, pass := range []map[string]any{{"name": "Boat Course"}, {"name": "Membership", "lasts_seconds": 30 * 86_400}} {
		if err := api.Call(ctx, http.MethodPost, "/v1/passes", pass, &made[i]); err != nil {
			return "", err
		}
	}
	course = made[0].Contract
	g, gctx := errgroup.WithContext(ctx)
	g.SetLimit(claimsAtOnce)
	for i := range n * 6 / 10 {
		g.Go(func() error {
			var link struct{ URL string }
			order := map[string]string{"order_id": fmt.Sprint(1000 + i), "name": fmt.Sprint("Zoë Müller ", i), "email": fmt.Sprintf("buyer%d@yard.example", i)}
			if err := api.Call(gctx, http.MethodPost, "/v1/passes/"+course+"/claim_links", order, &link); err != nil || i < n/10 {
				return err
			}
			_, secret, _ := strings.Cut(link.URL, "#")
			return api.Call(gctx, http.MethodPost, "/v1/claims", map[string]any{"secret": secret, "wallet": walletOf(i)}, nil)
		})
	}
	if err := g.Wait(); err != nil {
		return "", err
	}
	for first := n / 2; first < n; first += giftsAtOnce {
		var wallets []model.Wallet
		names := map[string]string{}
		for i := first; i < min(n, first+giftsAtOnce); i++ {
			wallets = append(wallets, walletOf(i))
			names[walletOf(i).String()] = fmt.Sprint("Member ", i)
		}
		if err := api.Call(ctx, http.MethodPost, "/v1/passes/"+made[1].Contract+":give", map[string]any{"wallets": wallets, "names": names}, nil); err != nil {
			return "", err
		}
	}
	return course, awaitPasses(ctx, api)
}

// awaitPasses waits until all passes are minted and read.
func awaitPasses(ctx context.Context, api *client.Client) error {
	ctx, cancel := context.WithTimeout(ctx, arrivalTime)
	defer cancel()
	for {
		var list struct {
			Total    int
			Counts   map[string]int
			Complete bool
		}
		if err := api.Call(ctx, http.MethodGet, "/v1/customers?page_size=1", nil, &list); err != nil {
			return err
		}
		say("%d customers: %v", list.Total, list.Counts)
		if list.Counts["failed"] > 0 {
			return errors.New("some passes have failed")
		}
		if list.Complete && list.Counts["arriving"] == 0 {
			return nil
		}
		select {
		case <-time.After(10 * time.Second):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// customers measures what the page Customers asks for. Its origin is not kept, because its passes need their chain.
func customers(ctx context.Context, o options) (err error) {
	dir, err := os.MkdirTemp("", "streamgate-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	stored := filepath.Join(dir, "origin-1")
	if err := seed(ctx, stored, options{videos: 200, events: 200_000, plays: 1_000}); err != nil {
		return err
	}
	demo, err := startDemo(filepath.Join(dir, "demo"), stored)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, demo.Stop()) }()
	if err := makeCollections(ctx, demo); err != nil {
		return err
	}
	api, err := client.New(client.Config{Base: demo.Origin, Token: demo.AdminToken, CAFile: demo.CA})
	if err != nil {
		return err
	}
	course, err := makeCustomers(ctx, api, o.customers)
	if err != nil {
		return err
	}
	fmt.Printf("\n%-34s %9s %8s %8s\n", fmt.Sprint(o.customers, " customers"), "KB", "p50", "p95")
	for _, q := range []struct {
		name, path string
		hasAim     bool
	}{
		{"the list", "?order=recent", true},
		{"by name", "?order=name", true},
		{"by end date", "?order=end", true},
		{"a search", "?order=recent&q=" + url.QueryEscape("muller 17"), true},
		{"not claimed", "?order=recent&state=unclaimed&pass=" + course, true},
		{"have watched", "?order=recent&watched=yes", true},
		{"one customer", "/" + walletOf(o.customers/2).String(), true},
		{"CSV of all", ":export", false},
	} {
		var took []time.Duration
		var size int64
		for range o.visits {
			begun, e := time.Now(), error(nil)
			if size, e = ask(ctx, demo, call{Method: http.MethodGet, Path: "/v1/customers" + q.path, Status: http.StatusOK}); e != nil {
				return e
			}
			took = append(took, time.Since(begun))
		}
		slices.Sort(took)
		p95 := took[len(took)*95/100]
		fmt.Printf("%-34s %9d %8.1f %8.1f\n", q.name, size/1000, stats.Millis(took[len(took)/2]), stats.Millis(p95))
		if q.hasAim && p95 > customersAim {
			err = errors.Join(err, fmt.Errorf("customers, %s: %v (p95), more than %v", q.name, p95.Round(time.Millisecond), customersAim))
		}
	}
	return err
}
