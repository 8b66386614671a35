package payments

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/conf"
)

var idleFor = flag.Duration("idle", chains.RoutineAtRest, "how long BenchmarkIdle counts; less than the default misses the rare reads")

const (
	// The aims: calls a minute at rest, and how long the first viewer may wait.
	idleAim, wakeAim = 5.1, 1150 * time.Millisecond
	wakings          = 3
	watchFor         = 2 * time.Minute
)

// idleRun is a site whose calls are counted.
type idleRun struct {
	*quietSite
	idle, watched callRate
	waits         []time.Duration // for a session, after a long pause
}

// callRate holds calls per minute.
type callRate struct{ all, logs float64 }

// BenchmarkIdle runs quiet sites on a chain like Base.
func BenchmarkIdle(b *testing.B) {
	providers := []struct {
		name  string
		fault rpctest.Fault
	}{
		{"subscriptions", rpctest.Fault{}},
		{"polling", rpctest.Fault{NoSockets: true}},
		{"polling, ranges of 10, full blooms", rpctest.Fault{NoSockets: true, LogRange: 10, FullBlooms: true}},
	}

	var runs []*idleRun
	for _, p := range providers {
		runs = append(runs, startIdleRun(b, p.fault))
	}

	time.Sleep(2 * conf.UsualChainRest)
	countCalls(runs, *idleFor, func(r *idleRun) *callRate { return &r.idle })
	measureWakings(runs)
	for _, r := range runs {
		session, _ := r.decision()
		r.cluster.Events(b, session)
	}
	countCalls(runs, watchFor, func(r *idleRun) *callRate { return &r.watched })

	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\ncalls a minute (of them eth_getLogs)\tidle\tone viewer\tfirst viewer")
	for i, p := range providers {
		r := runs[i]
		fmt.Fprintf(table, "%s\t%v\t%v\t%v\n", p.name, r.idle, r.watched, r.waits)

		if r.idle.all > idleAim && p.fault.LogRange == 0 { // short ranges set a higher floor
			b.Errorf("%s: %.1f calls a minute, aim %v", p.name, r.idle.all, idleAim)
		}
		if longest := slices.Max(r.waits); longest > wakeAim {
			b.Errorf("%s: the first viewer waits %v, aim %v", p.name, longest, wakeAim)
		}
	}
	table.Flush()
}

func (r callRate) String() string { return fmt.Sprintf("%.1f (%.1f)", r.all, r.logs) }

func startIdleRun(b *testing.B, fault rpctest.Fault) *idleRun {
	s := setup{rest: conf.UsualChainRest, blockTime: 2 * time.Second, roundTrip: 150 * time.Millisecond, oneProvider: true}
	r := &idleRun{quietSite: newQuietSite(startWorld(b, s))}
	r.setFault(fault)
	r.providers[0].Cut()
	return r
}

// countCalls counts what the provider receives over HTTP, each call of a batch by itself.
func countCalls(runs []*idleRun, d time.Duration, rateOf func(*idleRun) *callRate) {
	add := func(sign float64) {
		for _, r := range runs {
			rateOf(r).all += sign * float64(r.saw(`"method"`)) / d.Minutes()
			rateOf(r).logs += sign * float64(r.saw("eth_getLogs")) / d.Minutes()
		}
	}

	add(-1)
	time.Sleep(d)
	add(+1)
}

// measureWakings opens sessions without a sign-in, which would wake the chain beforehand. All but the first come shortly
// before a poll, when the gap is longest.
func measureWakings(runs []*idleRun) {
	for i := range wakings {
		if i > 0 {
			time.Sleep(2*conf.UsualChainRest - 5*time.Second)
		}

		for _, r := range runs {
			r.awaitRest()
			began := time.Now()
			session, _ := r.decision()
			r.must(r.cluster.Served(r.t.Context(), session.URL("key/0")))
			r.waits = append(r.waits, time.Since(began).Round(10*time.Millisecond))
			r.leave(session)
		}
	}
}
