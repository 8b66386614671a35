package shop_test

import (
	"flag"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

var benchMembers = flag.Int("members", 50_000, "members of the larger shop in BenchmarkMembers; the smaller one has a tenth")

const (
	timedMembers = 500 // of each shop
	seededAtOnce = 10
	maxSlowdown  = 1.5
)

// BenchmarkMembers is `make bench-members`. docs/benchmarks.md has its method.
func BenchmarkMembers(b *testing.B) {
	small, large := newClub(b), newClub(b)
	small.seed(*benchMembers / 10)
	large.seed(*benchMembers)
	clubs := [2]*club{small, large}
	b.Logf("%d members against %d", large.members, small.members)

	// The shops take turns, so that other work on the machine slows both.
	var joined [2][timedMembers]clubMember
	var checkouts, renewals [2][timedMembers]time.Duration
	for n := range timedMembers {
		for i, c := range clubs {
			joined[i][n], checkouts[i][n] = c.timeCheckout()
		}
	}
	for n := range timedMembers {
		for i, c := range clubs {
			renewals[i][n] = c.timeRenewal(joined[i][n])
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

func (c *club) seed(members int) {
	for c.members < members {
		c.replaceStripe()
		var some []clubMember
		for range seededAtOnce {
			some = append(some, c.join())
		}

		for _, m := range some {
			c.awaitPaidMonth(m)
		}
		c.awaitEvents()
	}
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
	c.members++
	name := fmt.Sprint("member", c.members)
	n := cards.NewCheckout{Sale: c.sale}
	copy(n.To.Wallet[:], name)

	checkout, err := c.cards.Checkout(c.b.Context(), n)
	c.must(err)
	c.must(c.stripe.Load().Pay(checkout.URL, fakestripe.Buyer{Name: name, Email: name + "@yard.example"}))
	c.deliverEvents()
	return clubMember{n.To.Wallet, checkout.Secret, c.stripe.Load()}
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
