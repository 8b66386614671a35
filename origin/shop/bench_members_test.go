package shop_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var benchMembers = flag.Int("members", 50_000, "members of the larger shop in BenchmarkMembers; the smaller one has a tenth")

const (
	timedMembers = 500 // of each shop
	maxSlowdown  = 1.5
)

// BenchmarkMembers is `make bench-members`. docs/benchmarks.md has its method.
func BenchmarkMembers(b *testing.B) {
	small, large := newClub(b), newClub(b)
	small.seed(*benchMembers / 10)
	large.seed(*benchMembers)
	clubs := [2]*club{small, large}
	b.Logf("%d members against %d", large.members, small.members)

	// The shops take turns in random order, so that other work on the machine slows both.
	var joined [2][timedMembers]clubMember
	var checkouts, renewals [2][timedMembers]time.Duration
	for n := range timedMembers {
		for _, i := range rand.Perm(len(clubs)) {
			joined[i][n], checkouts[i][n] = clubs[i].timeCheckout()
		}
	}
	for n := range timedMembers {
		for _, i := range rand.Perm(len(clubs)) {
			renewals[i][n] = clubs[i].timeRenewal(joined[i][n])
		}
	}

	compareTimes(b, "checkout", checkouts[0][:], checkouts[1][:])
	compareTimes(b, "renewal", renewals[0][:], renewals[1][:])
	small.reportStart()
	large.reportStart()
}

func compareTimes(b *testing.B, what string, small, large []time.Duration) {
	slices.Sort(small)
	slices.Sort(large)
	median, p90 := len(small)/2, len(small)*9/10
	ratio := float64(large[median]) / float64(small[median])

	b.Logf("%s: median %v against %v (%.2f times); p90 %v against %v", what, large[median], small[median], ratio, large[p90], small[p90])
	if ratio > maxSlowdown {
		b.Errorf("a %s takes %.2f times as long, limit %v", what, ratio, maxSlowdown)
	}
}

type clubMember struct {
	wallet model.Wallet
	secret string     // of her checkout
	stripe *simulator // that has her subscription
}

// idStart matches the first characters of an order's id, and of Stripe's ids.
var idStart = regexp.MustCompile(`\b(card-|(?:cs_test|sub|in|pi)_)[a-z0-9]{6}`)

// seed has one member join, and copies her stored order for the others, which is far quicker. Their passes are minted.
func (c *club) seed(members int) {
	c.awaitPaidMonth(c.join())
	c.awaitEvents()
	first := c.cards.Orders(cards.Filter{})[0]
	bucket := c.db.Bucket("cards")
	row, err := bucket.Get([]byte("order/" + first.ID))
	c.must(err)

	for c.members < members {
		buyer, to := c.nextBuyer()
		numbered := fmt.Sprintf("${1}%06d", c.members)
		n := passes.NewOrder{ID: idStart.ReplaceAllString(first.ID, numbered), Name: buyer.Name, Email: buyer.Email, PaidUntil: time.Now().Add(month)}
		pass, err := c.passes.Checkouts.Fulfil(course, passes.Paid{NewOrder: n, To: to})
		c.must(err)

		copied := strings.ReplaceAll(idStart.ReplaceAllString(string(row), numbered), first.Token, pass.Token)
		c.must(bucket.Put([]byte("order/"+n.ID), []byte(copied)))
		if c.members%100 == 0 || c.members == members {
			c.await("the mintings", func() bool { return c.passes.Collections.List()[0].Given.Done == c.members })
		}
	}

	c.stop()
	c.start()
	c.await("the first poll", func() bool { return !c.cards.Status().PolledAt.IsZero() })
	c.awaitEvents()
	if n := len(c.cards.Orders(cards.Filter{State: cards.Fulfilled})); n != members {
		c.b.Fatalf("%d fulfilled orders, want %d", n, members)
	}
}

func (c *club) nextBuyer() (_ fakestripe.Buyer, to passes.Recipient) {
	c.members++
	name := fmt.Sprint("member", c.members)
	copy(to.Wallet[:], name)
	return fakestripe.Buyer{Name: name, Email: name + "@yard.example"}, to
}

func (c *club) timeCheckout() (clubMember, time.Duration) {
	c.replaceStripe()
	defer c.awaitEvents()

	start := time.Now()
	m := c.join()
	c.awaitPaidMonth(m)
	return m, time.Since(start)
}

func (c *club) timeRenewal(m clubMember) time.Duration {
	c.must(m.stripe.Advance(month))
	c.stripe.Store(m.stripe)
	defer c.awaitEvents()

	start := time.Now()
	c.deliverEvents()
	c.awaitPaidMonth(m)
	return time.Since(start)
}

// join starts a checkout for a new wallet, and pays.
func (c *club) join() clubMember {
	buyer, to := c.nextBuyer()
	checkout, err := c.cards.Checkout(c.b.Context(), cards.NewCheckout{Sale: c.sale, To: to})
	c.must(err)

	c.must(c.stripe.Load().Pay(checkout.URL, buyer))
	c.deliverEvents()
	return clubMember{to.Wallet, checkout.Secret, c.stripe.Load()}
}

func (c *club) deliverEvents() {
	for queued := c.stripe.Load().Queued(); len(queued) > 0; {
		e := <-queued
		c.must(c.cards.Webhook(fakestripe.Signature(c.webhookSecret, time.Now(), e.Body), e.Body))
	}
}

// awaitPaidMonth waits until both the chain and the receipt show what a member has just paid for.
func (c *club) awaitPaidMonth(m clubMember) {
	c.await("a paid month", func() bool {
		if c.chain.timeLeft(m.wallet) < month/2 {
			return false
		}
		receipt, err := c.cards.Receipt(c.b.Context(), m.secret)
		c.must(err)
		return receipt.State == cards.Fulfilled
	})
}

// awaitEvents waits until the shop has nothing more to ask the present simulator.
func (c *club) awaitEvents() {
	c.await("the last events", func() bool { return c.cards.Status().Behind <= 0 })
}

// reportStart stops the shop, and loads it again. Its heap is what dropping it frees, which leaves out the database's cache.
func (c *club) reportStart() {
	c.stop()
	start := time.Now()
	_, loaded := c.load()
	took := time.Since(start)

	with := liveHeapBytes()
	runtime.KeepAlive(loaded)
	heap := with - liveHeapBytes()
	c.b.Logf("start with %d members: %v, %d MB of heap, %d bytes a member", c.members, took.Round(time.Millisecond), heap/1e6, heap/c.members)
}

func liveHeapBytes() int {
	runtime.GC()
	runtime.GC() // pools are emptied by the second one
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}
