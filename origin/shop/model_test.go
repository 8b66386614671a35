package shop_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var (
	firstSeed   = flag.Uint64("seed", 1, "of the model's first history")
	histories   = flag.Uint64("histories", 12, "how many the model runs; make test-shop-model runs 2,000")
	maxFailures = flag.Int64("failures", 3, "after how many the model stops; -failfast does not stop parallel tests")
)

const (
	historyDays = 730
	modelPoll   = 20 * time.Second
	// The origin limits the changes of a pass in a day, by its own clock. That catches up with Stripe's only at a restart.
	restartDays = 120
	// Each action has its own time of day, and the daily check comes after them all. A deadline is whole days, or an hour more,
	// after an action. So none passes while the shop settles, when either answer would be right.
	actionSlot = 13 * time.Minute
	maxActions = 95
	dailyCheck = 23 * time.Hour
)

// history is two years of a shop in which buyers, the owner, banks and the machine act at random.
type history struct {
	*world
	seed     uint64
	random   *rand.Rand // chooses the actions
	luck     *rand.Rand // chooses the fate of events, and the moment of a crash
	plans    []modelPlan
	orders   []*ledgerOrder
	tokens   []*ledgerPass
	accounts []passes.Recipient
	videos   []modelVideo
	gaps     []interval // in which the pass opened no video; the last may be open

	playedAt, playedAtBackup time.Time // when the last published video went; zero if there is one
	startedAt, restoredAt    time.Time // the origin, last
	mayRefundFrom            time.Time // the earliest playedAt that a restored origin may still believe

	downUntil      time.Time    // zero while the origin runs
	writesLeft     atomic.Int64 // until it crashes
	backup         [4]*rows
	ordersInBackup int
	delayed        []fakestripe.Event

	log    []string
	access []bool         // of each pass at each check
	rules  map[string]int // how often each action was taken, and each rule applied
}

func TestModel(t *testing.T) {
	var mu sync.Mutex // guards seenIn
	seenIn := map[string]int{}
	t.Cleanup(func() {
		for _, rule := range slices.Sorted(maps.Keys(seenIn)) {
			t.Logf("%5d histories: %s", seenIn[rule], rule)
		}
	})

	var failures atomic.Int64
	for seed := *firstSeed; seed < *firstSeed+*histories; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			if failures.Load() >= *maxFailures {
				t.Skip("enough histories have failed")
			}
			defer func() {
				if t.Failed() {
					failures.Add(1)
				}
			}()

			h := runHistory(t, seed, 1)
			if seed%10 == 0 {
				h.compareWith(t, runHistory(t, seed, 2))
			}

			mu.Lock()
			defer mu.Unlock()
			for rule := range h.rules {
				seenIn[rule]++
			}
		})
	}
}

// compareWith takes a history with the same actions, and other luck.
func (h *history) compareWith(t *testing.T, other *history) {
	if !slices.Equal(h.access, other.access) {
		t.Errorf("seed %d breaks %s\n%s\n\nand with other luck:\n%s", h.seed, repeatable, strings.Join(h.log, "\n"), strings.Join(other.log, "\n"))
	}
}

func runHistory(t *testing.T, seed, luck uint64) *history {
	h := &history{seed: seed, random: rand.New(rand.NewPCG(seed, 0)), luck: rand.New(rand.NewPCG(seed, luck)), rules: map[string]int{}}
	simulate(t, setup{poll: modelPoll, holdsEvents: true, followsVideos: true, supply: oneOf[uint64](h, 0, 0, 0, 5)}, func(w *world) {
		h.world = w
		defer h.report()

		h.accounts = []passes.Recipient{h.signIn(ida), h.signIn("bo@yard.example")}
		h.videos = []modelVideo{{isPublished: true}}
		h.openSales()
		h.takeBackup()
		h.run()
	})
	return h
}

func (h *history) run() {
	actions := h.chooseActions()
	today, taken := h.stripe.Now().Truncate(day), 0
	for n := range historyDays {
		today = today.Add(day)
		if n%restartDays == 0 && !h.isDown() {
			h.restart()
		}

		// One action often leads to another on the same day.
		for odds := 18; taken < maxActions && h.random.IntN(odds) == 0; odds = 4 {
			h.advanceTo(today.Add(time.Duration(taken) * actionSlot))
			h.act(actions)
			taken++
		}
		h.advanceTo(today.Add(dailyCheck))
	}
}

func (h *history) advanceTo(at time.Time) {
	h.must(h.stripe.Advance(at.Sub(h.stripe.Now())))
	if h.isDown() && at.After(h.downUntil) {
		h.note("the origin starts")
		h.restart()
	}
	h.settleAndCheck()
}

func (h *history) settleAndCheck() {
	h.settle()
	if !h.isDown() {
		h.check()
	}
}

func oneOf[T any](h *history, all ...T) T { return all[h.random.IntN(len(all))] }

func (h *history) addPass(p ledgerPass) *ledgerPass {
	h.tokens = append(h.tokens, &p)
	return &p
}

func (h *history) nameOf(p *ledgerPass) string {
	if p == nil {
		return "no pass"
	}
	return fmt.Sprint("pass ", slices.Index(h.tokens, p)+1)
}

func (h *history) note(format string, args ...any) {
	h.log = append(h.log, h.stripe.Now().Format("2006-01-02 15:04 ")+fmt.Sprintf(format, args...))
}

func (h *history) fail(invariant, format string, args ...any) {
	h.t.Helper()
	h.t.Fatalf("seed %d breaks %s: %s", h.seed, invariant, fmt.Sprintf(format, args...))
}

// report prints the history of a failure, and how Stripe and the shop see each order.
func (h *history) report() {
	if !h.t.Failed() {
		return
	}

	for _, o := range h.orders {
		got := h.orderOf(o.purchase)
		_, rule := o.cover(h.stripe.Now())
		h.note("%s of %s: %s, paid until %s; the shop says %s %q %v", o.name, h.nameOf(o.pass), rule,
			o.paidUntil().Format(time.DateOnly), got.State, got.Detail, got.Attention)
	}
	h.t.Logf("repeat with: go test ./origin/shop -run 'TestModel$' -histories 1 -seed %d\n%s", h.seed, strings.Join(h.log, "\n"))
}

// modelPlan is a sale. lasts is 0 for a membership.
type modelPlan struct {
	name, sale string
	lasts      time.Duration
}

func (h *history) openSales() {
	sell := func(name, every string, amount int64, lasts time.Duration) modelPlan {
		terms := cards.Terms{Price: cards.Money{Amount: amount, Currency: "EUR"}, Every: every, Lasts: int64(lasts.Seconds())}
		terms.TrialDays = map[string]int{"month": 14, "year": 30}[every]
		sale, err := h.cards.Sell(h.t.Context(), course, terms)
		h.must(err)
		return modelPlan{name, sale.ID, lasts}
	}

	monthly, yearly := sell("monthly", "month", 900, 0), sell("yearly", "year", 9000, 0)
	h.plans = append(slices.Repeat([]modelPlan{monthly}, 8), yearly, yearly, sell("60 days", "", 2000, 60*day), sell("a century", "", 30000, 36500*day))
}
