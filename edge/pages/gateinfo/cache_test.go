package gateinfo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// watcher names each contract by its first byte, and has one open sale.
type watcher struct {
	reads        atomic.Int32
	down, silent atomic.Bool // silent: it answers, but its chain does not
}

func (w *watcher) Describe(_ context.Context, raw json.RawMessage, _ model.Wallet, _ []model.BlockRef, sales []model.SaleRef) (d model.RefusalDetails, err error) {
	w.reads.Add(1)
	if w.down.Load() {
		return d, errors.New("down")
	}
	if raw == nil {
		return model.RefusalDetails{Sales: []model.Sale{{SaleRef: sales[0], Pass: model.Address{1}, Open: true}}}, nil
	}
	g, err := gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 0}})
	for _, c := range g.Rule.Contracts() {
		r := model.Requirement{Contract: c.Contract}
		if !w.silent.Load() {
			r.Name, r.Symbol, r.Decimals, r.Held = fmt.Sprintf("Pass %d", c.Contract[0]), "YH", 2, "0"
		}
		d.Rules = append(d.Rules, r)
	}
	return d, err
}

func withCache(t *testing.T, f func(*testing.T, *Cache, *watcher)) {
	synctest.Test(t, func(t *testing.T) {
		w := &watcher{}
		c := New(w)
		go func() { _ = c.Run(t.Context()) }()
		f(t, c, w)
	})
}

func passRule(n byte) model.Rule {
	return model.Rule{ERC721: &model.ERC721Rule{Chain: 1, Contract: model.Address{n}, Min: 1}}
}

// wantSentence looks a rule up, lets the cache read what is due, and checks the sentence then.
func wantSentence(t *testing.T, c *Cache, r model.Rule, want string) {
	t.Helper()
	c.Needs(model.Gate{Rule: r})
	c.Wait(t.Context())
	n, pending := c.Needs(model.Gate{Rule: r})
	if got := English.Sentence(n); got != want || pending {
		t.Errorf("%q, pending %v; want %q", got, pending, want)
	}
}

func TestEachKindOfRuleIsNamed(t *testing.T) {
	withCache(t, func(t *testing.T, c *Cache, _ *watcher) {
		a, b, at := passRule(1), passRule(2), model.Address{1}
		either, both := model.Rule{Any: []model.Rule{a, b}}, model.Rule{All: []model.Rule{a, b}}
		for want, r := range map[string]model.Rule{
			"the Pass 1":                       {Any: []model.Rule{a}},
			"the Pass 1 (selected numbers)":    {ERC721: &model.ERC721Rule{Chain: 1, Contract: at, TokenIDs: strings.Fields("1 2 3 4"), Min: 1}},
			"3 × Pass 1 (no. 5)":               {ERC1155: &model.ERC1155Rule{Chain: 1, Contract: at, TokenID: "5", Min: 3}},
			"at least 12.5 YH":                 {ERC20: &model.ERC20Rule{Chain: 1, Contract: at, Min: "1250"}},
			"the Pass 1 (rented)":              {User: &model.TimedRule{Chain: 1, Contract: at}},
			"the Pass 1 (active subscription)": {Subscription: &model.TimedRule{Chain: 1, Contract: at}},
			"the Pass 1 and an invitation":     {All: []model.Rule{a, {Allow: []model.Wallet{{9}}}}},

			"the Pass 1 or the Pass 2 or the Pass 3 or other passes": {Any: []model.Rule{either, passRule(3), passRule(4), passRule(5)}},
			"the Pass 3 and (the Pass 4 or other passes)":            {All: []model.Rule{passRule(3), {Any: []model.Rule{passRule(4), both}}}},
		} {
			wantSentence(t, c, r, "For holders of "+want)
		}
	})
}

func TestNamesAreReadOnceAndOutliveAnOutage(t *testing.T) {
	withCache(t, func(t *testing.T, c *Cache, w *watcher) {
		w.down.Store(true)
		wantSentence(t, c, passRule(1), "For pass holders")
		w.down.Store(false)
		time.Sleep(retryAfter)
		for range 100 {
			wantSentence(t, c, passRule(1), "For holders of the Pass 1")
		}
		if n := w.reads.Load(); n != attempts+1 {
			t.Errorf("%d reads", n)
		}
		for _, fault := range []*atomic.Bool{&w.silent, &w.down} {
			fault.Store(true)
			time.Sleep(nameTTL)
			wantSentence(t, c, passRule(1), "For holders of the Pass 1")
		}
	})
}

func TestAContractWithoutANameIsReadLessAndLessOften(t *testing.T) {
	withCache(t, func(t *testing.T, c *Cache, w *watcher) {
		w.silent.Store(true)
		for range time.Hour / unnamedTTL {
			wantSentence(t, c, passRule(1), "For pass holders")
			time.Sleep(unnamedTTL)
		}
		if n := w.reads.Load(); n != 8 {
			t.Errorf("%d reads in an hour, want 8", n)
		}
		w.silent.Store(false)
		time.Sleep(nameTTL)
		wantSentence(t, c, passRule(1), "For holders of the Pass 1")
	})
}

func TestAnOldSaleIsNotShown(t *testing.T) {
	withCache(t, func(t *testing.T, c *Cache, w *watcher) {
		refs := []model.SaleRef{{Chain: 1, Contract: model.Address{7}}}
		for _, want := range []int{1, 0} {
			if sales, pending := lookUp(c, refs); len(sales) != 0 || !pending {
				t.Errorf("before the read: %v, pending %v", sales, pending)
			}
			c.Wait(t.Context())
			if sales, pending := lookUp(c, refs); len(sales) != want || pending {
				t.Errorf("%v, pending %v; want %d", sales, pending, want)
			}
			w.down.Store(true)
			time.Sleep(saleMaxAge + time.Second)
		}
	})
}

func wantKnowledge(t *testing.T, c *Cache, ref model.SaleRef, want Knowledge) {
	t.Helper()
	if _, got := c.Sale(ref); got != want {
		t.Errorf("sale %s: knowledge %d, want %d", ref.Contract.Short(), got, want)
	}
}

func TestAnUnreadableSaleIsRetried(t *testing.T) {
	withCache(t, func(t *testing.T, c *Cache, w *watcher) {
		ref := model.SaleRef{Chain: 1, Contract: model.Address{7}}
		w.down.Store(true)
		wantKnowledge(t, c, ref, Reading)
		c.Wait(t.Context())
		wantKnowledge(t, c, ref, Unreadable)

		w.down.Store(false)
		time.Sleep(retryAfter)
		wantKnowledge(t, c, ref, Unreadable)
		c.Wait(t.Context())
		wantKnowledge(t, c, ref, Known)
	})
}

func TestQueueAndEntriesAreBounded(t *testing.T) {
	tab := newTable[int, string]()
	for key := range 2 * maxEntries {
		tab.get(key, nil)
		tab.put(-1-key, "name", time.Hour)
	}
	if len(tab.queue) != maxQueued || tab.entries.Len() != maxEntries {
		t.Errorf("%d queued, %d entries", len(tab.queue), tab.entries.Len())
	}
	if batches := take(&tab, namesPerRead, func(key int) int { return key % 2 }); len(batches) != maxQueued/namesPerRead {
		t.Errorf("%d batches", len(batches))
	}
}
