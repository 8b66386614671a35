package shop_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// unwatched has no names or viewings.
type unwatched struct{}

// noIndex is enough for a directory that is not run.
type noIndex = customers.Index

func (unwatched) Names(...model.Wallet) (map[model.Wallet]string, error)         { return nil, nil }
func (unwatched) Latest([]model.Wallet) (map[model.Wallet]model.LastPlay, error) { return nil, nil }
func (unwatched) Of([]model.Wallet) ([]model.LastPlay, error)                    { return nil, nil }

// directoryOf lists customers from the origin's records alone.
func directoryOf(p *passes.Service, byCard *cards.Service) (*customers.Directory, error) {
	return customers.New(customers.Config{Collections: customers.CollectionsOf(p), Cards: byCard,
		Index: struct{ noIndex }{}, Names: unwatched{}, Viewings: unwatched{}, Log: zap.NewNop(),
		Gated: func(context.Context) ([]model.TokenRef, bool) { return nil, true },
		Title: func(model.VideoID) (string, error) { return "", nil }})
}

func (w *world) customers() (*customers.Directory, customers.List) {
	d, err := directoryOf(w.passes, w.cards)
	w.must(err)
	all, err := d.All(w.t.Context(), 0)
	w.must(err)
	return d, all
}

// wantMarked checks whom the filter and the export find.
func (w *world) wantMarked(mark cards.Mark, want ...string) {
	w.t.Helper()
	d, all := w.customers()
	q := customers.Query{Payment: mark}
	matches, _ := all.Select(q)
	exported := strings.Count(string(d.CSV(matches, q)), string(mark)+"\r\n")

	var got []string
	for _, m := range matches {
		got = append(got, m.Email)
	}
	if !slices.Equal(got, want) || all.ByPayment()[mark] != len(want) || exported != len(want) {
		w.t.Errorf("%s: %q, counted %v, exported %d; want %q", mark, got, all.ByPayment(), exported, want)
	}
}

// wantRecord checks the diagnosis of a purchase's customer, and their history with the days since the purchase.
func (w *world) wantRecord(p purchase, cause customers.Cause, history string) {
	w.t.Helper()
	d, all := w.customers()
	c, err := all.Find(p.wallet.String())
	w.must(err)
	record, err := d.RecordOf(w.t.Context(), c)
	w.must(err)

	var lines []string
	for _, e := range record.History {
		if e.Kind == customers.Received { // dated by the origin's clock, which does not skip
			continue
		}
		line := fmt.Sprint(int(e.Time.Sub(w.orderOf(p).CreatedAt).Round(day)/day), " ", e.Kind)
		if e.Amount != (cards.Money{}) {
			line += " " + e.Amount.String()
		}
		lines = append(lines, line)
	}
	if got := strings.Join(lines, ", "); record.Diagnosis.Cause != cause || got != history {
		w.t.Errorf("%s: %s\nwant %s: %s", record.Diagnosis.Cause, got, cause, history)
	}
}

func TestFailedPaymentIsMarkedAndExplainedUntilItIsPaid(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her, _ := w.member(ida), w.member("bo@yard.example")
		w.must(w.stripe.SetDeclines(her.URL, true))
		w.skip(month + 3*day)
		w.wantMarked(cards.MarkFailed, ida)
		w.wantMarked(cards.MarkCancelled)
		w.wantRecord(her, customers.CardFailed, "31 payment_failed, 0 paid 9 EUR")

		w.must(w.stripe.SetDeclines(her.URL, false))
		w.wait(time.Minute)
		w.wantMarked(cards.MarkFailed)
		w.wantRecord(her, customers.NoCause, "34 paid 9 EUR, 0 paid 9 EUR")
	})
}

func TestCancellationIsMarkedButAChangeOfPlanIsNot(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		inPortal, byForm := w.member("bo@yard.example"), w.member(ida)
		upgraded := w.member("cy@yard.example")
		w.skip(10 * day)
		w.must(w.stripe.SetEnding(inPortal.URL, true))
		w.ask(cards.Request{Email: ida})
		w.changed(upgraded, w.sell("year"))
		w.wait(time.Minute)

		w.wantMarked(cards.MarkCancelled, "bo@yard.example", ida)
		w.wantRecord(inPortal, customers.NoCause, "10 cancelled, 0 paid 9 EUR")

		w.undo(byForm, false, false)
		w.changed(inPortal, w.sell("year"))
		w.wait(time.Minute)
		w.wantMarked(cards.MarkCancelled)
	})
}

func TestDuplicateIsMarkedUntilItIsRefunded(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.member(ida)
		second := w.member(ida)
		w.wait(time.Minute)
		w.wantMarked(cards.MarkDuplicate, ida)

		w.act(w.cards.Refund, second)
		w.wantMarked(cards.MarkDuplicate)
		w.wantMarked(cards.MarkCancelled)
	})
}

func TestRefundExplainsWhyAPassHasEnded(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell(""))
		w.skip(2 * day)
		w.act(w.cards.Refund, p)
		w.wantRecord(p, customers.PassRefunded, "2 refunded -9 EUR, 0 paid 9 EUR")
	})
}
