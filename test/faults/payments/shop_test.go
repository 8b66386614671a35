package payments

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// order is what the API says about a claim link.
type order struct {
	ID     string `json:"order_id"`
	Token  string `json:"token_id"`
	State  string
	Detail string
	URL    string
}

// call calls the origin's API once.
func (w *world) call(ctx context.Context, method, path string, in, out any) error {
	var answer json.RawMessage
	err := w.api.Call(ctx, method, path, in, &answer)
	w.checkForKey("the answer to "+path, fmt.Sprint(string(answer), err))
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal(answer, out)
}

// post repeats a request until it succeeds, as a shop or a buyer does.
func (w *world) post(path string, in, out any) error {
	return wait.Within(w.t.Context(), w.outage+wait.HangBound, "POST "+path, func(ctx context.Context) error {
		return w.call(ctx, http.MethodPost, path, in, out)
	})
}

// awaitState waits until a state is the wanted one. "failed" ends the wait.
func (w *world) awaitState(what, want string, read func(context.Context) (state, detail string, err error)) {
	w.t.Helper()
	wait.Eventually(w.t, what+" is "+want, func(ctx context.Context) error {
		state, detail, err := read(ctx)
		switch {
		case err != nil || state == want:
			return err
		case state == "failed":
			return fmt.Errorf("%w: %s", wait.ErrPermanent, detail)
		}
		return fmt.Errorf("it is %s: %s", state, detail)
	})
}

// createCollection begins to deploy the collection that the other methods use.
func (w *world) createCollection(name string) {
	w.t.Helper()
	var made struct{ Contract string }
	w.must(w.post("/v1/passes", map[string]any{"name": name, "lasts_seconds": 30 * 24 * 60 * 60}, &made))
	w.pass = made.Contract
}

func (w *world) awaitCollection(state string) {
	w.t.Helper()
	w.awaitState("the collection", state, func(ctx context.Context) (string, string, error) {
		var out struct {
			Collection struct{ State, Detail string }
		}
		err := w.call(ctx, http.MethodGet, "/v1/passes/"+w.pass, nil, &out)
		return out.Collection.State, out.Collection.Detail, err
	})
}

// useLink gets a link with a verb of claim_links, and uses it for a wallet.
func (w *world) useLink(verb, id string, to common.Address) (order, error) {
	var o order
	if err := w.post("/v1/passes/"+w.pass+"/claim_links"+verb, map[string]string{"order_id": id}, &o); err != nil {
		return o, err
	}
	return o, w.post("/v1/claims", map[string]string{"secret": o.secret(), "wallet": to.Hex()}, nil)
}

func (o order) secret() string {
	_, secret, _ := strings.Cut(o.URL, "#")
	return secret
}

// inBackground makes a request whose answer waits for a block.
func (w *world) inBackground(request func() error) {
	w.requests.Go(func() {
		if err := request(); err != nil && w.t.Context().Err() == nil {
			w.t.Error(err)
		}
	})
}

// claim begins to give the pass of an order to a wallet.
func (w *world) claim(id string, to common.Address) (o order) {
	w.t.Helper()
	w.must(w.post("/v1/passes/"+w.pass+"/claim_links", map[string]string{"order_id": id}, &o))
	w.inBackground(func() error {
		return w.post("/v1/claims", map[string]string{"secret": o.secret(), "wallet": to.Hex()}, nil)
	})
	return o
}

// links makes the links of so many orders.
func (w *world) links(prefix string, n int) []order {
	w.t.Helper()
	all := make([]order, n)
	for i := range all {
		w.must(w.post("/v1/passes/"+w.pass+"/claim_links", map[string]string{"order_id": fmt.Sprint(prefix, i)}, &all[i]))
	}
	return all
}

// wallet returns an address that belongs to the order alone.
func (o order) wallet() common.Address { return common.BigToAddress(o.tokenID()) }

// rush claims orders all at once, and returns when the origin has accepted them.
func (w *world) rush(orders []order) {
	w.t.Helper()
	for _, o := range orders {
		w.inBackground(func() error {
			return w.post("/v1/claims", map[string]string{"secret": o.secret(), "wallet": o.wallet().Hex()}, nil)
		})
	}
	w.awaitOrders(orders, "claiming", "claimed")
}

// awaitOrders waits until each order is in one of some states.
func (w *world) awaitOrders(orders []order, states ...string) {
	w.t.Helper()
	wait.Eventually(w.t, fmt.Sprint(len(orders), " orders are ", states), func(ctx context.Context) error {
		all, err := w.orders(ctx)
		for _, o := range orders {
			if now := all[o.ID]; err == nil && !slices.Contains(states, now.State) {
				return fmt.Errorf("order %s is %s: %s", o.ID, now.State, now.Detail)
			}
		}
		return err
	})
}

// arrived waits until each order of a rush has given its wallet one pass.
func (w *world) arrived(orders []order) {
	w.t.Helper()
	w.awaitOrders(orders, "claimed")
	for _, o := range orders {
		if w.wantOwner(o, o.wallet()); w.passesOf(o.wallet()) != 1 || w.expiryOf(o) == 0 {
			w.t.Errorf("order %s has given %d passes, until %d", o.ID, w.passesOf(o.wallet()), w.expiryOf(o))
		}
	}
}

// claimed is claim, and waits for the pass.
func (w *world) claimed(id string, to common.Address) order {
	w.t.Helper()
	o := w.claim(id, to)
	w.awaitOrder(id, "claimed")
	w.wantOwner(o, to)
	return o
}

// cancel begins to take the pass of an order back.
func (w *world) cancel(id string) error {
	return w.post("/v1/passes/"+w.pass+"/claim_links:cancel", map[string]string{"order_id": id}, nil)
}

// cancelled is cancel, and waits until the pass is gone.
func (w *world) cancelled(o order) {
	w.t.Helper()
	w.must(w.cancel(o.ID))
	w.awaitOrder(o.ID, "cancelled")
	w.wantOwner(o, common.Address{})
}

// orders returns the orders by their ids.
func (w *world) orders(ctx context.Context) (map[string]order, error) {
	all := map[string]order{}
	for token := ""; ; {
		var page struct {
			Orders []order `json:"claim_links"`
			Next   string  `json:"next_page_token"`
		}
		err := w.call(ctx, http.MethodGet, "/v1/passes/"+w.pass+"/claim_links?page_size=200&page_token="+url.QueryEscape(token), nil, &page)
		for _, o := range page.Orders {
			all[o.ID] = o
		}
		if token = page.Next; err != nil || token == "" {
			return all, err
		}
	}
}

func (w *world) awaitOrder(id, want string) {
	w.t.Helper()
	w.awaitState("order "+id, want, func(ctx context.Context) (string, string, error) {
		all, err := w.orders(ctx)
		return all[id].State, all[id].Detail, err
	})
}

// giveMany begins to give 80 passes, and returns their wallets.
func (w *world) giveMany() (wallets []string) {
	w.t.Helper()
	for range 80 {
		wallets = append(wallets, w.newAccount().address.Hex())
	}
	w.must(w.post("/v1/passes/"+w.pass+":give", map[string]any{"wallets": wallets}, nil))
	return wallets
}

// awaitLimit waits until the daily limit has stopped the gifts for some wallets, and returns how many have arrived.
func (w *world) awaitLimit(wallets []string) (arrived int) {
	w.t.Helper()
	return w.awaitStop(wallets, "daily budget")
}

// awaitStop is awaitLimit for any reason.
func (w *world) awaitStop(wallets []string, reason string) (arrived int) {
	w.t.Helper()
	const quietBlocks = 20 // longer than the origin's first pauses between retries
	lastMoved := w.chain.Head()
	err := wait.Within(w.t.Context(), w.outage+wait.HangBound, "the gifts stop", func(ctx context.Context) error {
		var page struct {
			Wallets []struct{ Wallet, State, Detail string }
		}
		if err := w.call(ctx, http.MethodGet, "/v1/passes/"+w.pass+"/wallets?page_size=200", nil, &page); err != nil {
			return err
		}
		states, stopped := map[string]int{}, false
		for _, gift := range page.Wallets {
			if slices.Contains(wallets, common.HexToAddress(gift.Wallet).Hex()) {
				states[gift.State]++
				stopped = stopped || strings.Contains(gift.Detail, reason)
			}
		}
		if states["done"] != arrived || states["sent"] > 0 {
			arrived, lastMoved = states["done"], w.chain.Head()
		}
		if arrived == len(wallets) || (stopped && w.chain.Head() > lastMoved+quietBlocks) {
			return nil
		}
		return fmt.Errorf("they are %v", states)
	})
	w.must(err)
	if time.Now().UTC().Day() != w.day {
		w.t.Skip("the daily limit began anew at midnight")
	}
	return arrived
}

// awaitEvent waits for an event of a type, and returns its data.
func (w *world) awaitEvent(of model.EventType) (data model.PassData) {
	w.t.Helper()
	wait.Eventually(w.t, "the event "+string(of), func(ctx context.Context) error {
		var page struct{ Events []model.Event }
		if err := w.call(ctx, http.MethodGet, "/v1/events?page_size=200", nil, &page); err != nil {
			return err
		}
		for _, e := range page.Events {
			if e.Type == of {
				return json.Unmarshal(e.Data, &data)
			}
		}
		return fmt.Errorf("none among %d", len(page.Events))
	})
	return data
}
