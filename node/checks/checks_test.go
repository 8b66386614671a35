package checks

import (
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/internal/net/egress"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

const base = model.ChainID(8453)

var now = time.Date(2027, 1, 3, 12, 0, 0, 0, time.UTC)

// The positions of the nodes in a healthy site.
const origin, edge1, edge2 = 0, 1, 2

func wei(n int64) paystatus.Wei { return paystatus.Wei{N: big.NewInt(n * 1e12)} }

// healthy returns a site whose origin also watches, with two edges.
func healthy() facts {
	node := func(name model.NodeName, roles ...model.Role) api.NodeFacts {
		return api.NodeFacts{Node: model.Node{Name: name, Roles: roles, Chains: []model.ChainID{base}}, Status: &model.NodeStatus{Ready: true}}
	}
	nodes := []api.NodeFacts{node("origin-1", model.OriginRole, model.WatcherRole), node("edge-1", model.EdgeRole), node("edge-2", model.EdgeRole)}
	nodes[origin].Status.Chains = []model.ChainStatus{{Chain: base, Age: time.Second, Providers: []model.ProviderStatus{{Host: "rpc.example.net"}}}}

	account := paystatus.Status{Chain: base, Account: "0xPayer",
		Funds:  paystatus.Funds{Balance: wei(5000), Reserve: wei(100), PassCost: wei(1), ReadAt: now},
		Budget: paystatus.Budget{DailyLimit: wei(1000), ClaimsShare: wei(800), ClaimsLeft: wei(800)}}

	return facts{now: now, uptime: time.Hour, self: "origin-1", chains: []chains.Chain{{ID: base, Name: "Base"}}, nodes: nodes, hadEdges: true,
		stock:    &stock{stored: 1},
		payments: &paystatus.Report{Chains: []paystatus.Status{account}},
		cards:    &cards.Health{Status: cards.Status{Account: &cards.Account{Live: true}}},
		mail:     &mail.Health{LastSent: now},
		backups:  &backup.Health{Status: backup.Status{Last: &backup.Summary{Ended: now}}, Every: 24 * time.Hour}}
}

func reason(code string) model.NotReady {
	return model.NotReady{Part: code, Reason: "it has " + code + ". Mend " + code + ".", Remedy: "Mend " + code}
}

func (f *facts) unready(code string, nodes ...int) {
	for _, i := range nodes {
		s := f.nodes[i].Status
		s.Ready, s.Reasons = false, append(s.Reasons, reason(code))
		f.nodes[i].Steering = &model.EdgeSteering{State: "down"}
	}
}

func (f *facts) warn(code string, nodes ...int) {
	for _, i := range nodes {
		f.nodes[i].Status.Warnings = append(f.nodes[i].Status.Warnings, reason(code))
	}
}

func (f *facts) lose(ago time.Duration, nodes ...int) {
	for _, i := range nodes {
		f.nodes[i].Status, f.nodes[i].Error, f.nodes[i].AwaySince = nil, "away", new(now.Add(-ago))
	}
}

func (f *facts) account() *paystatus.Status { return &f.payments.Chains[0] }

// refuseKey has all the effects of a provider that has refused the key for ten minutes.
func refuseKey(f *facts) {
	seen := &f.nodes[origin].Status.Chains[0]
	seen.Age, seen.Providers[0].LastError = 10*time.Minute, "Must be authenticated!"
	f.unready("chain-not-seen", origin)
	f.unready("chain-stale", edge1, edge2)

	f.account().Problem, f.account().FailingSince = "refused", now.Add(-10*time.Minute)
	f.account().OldestBuyer = paystatus.Wait{Since: now.Add(-10 * time.Minute), Step: "claim", Detail: "refused"}
	f.cards.Unfulfilled = 1
}

func (f *facts) enterChainInStudio() {
	f.settings.Chains = []conf.Chain{{ID: base, Guard: &egress.Guard{}}}
}

func refuseReads(f *facts) {
	f.nodes[origin].Status.Warnings = []model.NotReady{{Part: "provider-reads-failing",
		Reason: fmt.Sprintf("provider rpc.example.net of %v sends blocks, but cannot read contracts", f.chains[0])}}
}

func TestAClosedChainIsNamedAsTheCause(t *testing.T) {
	scroll, err := chains.New(chains.Config{ID: 534352})
	if err != nil {
		t.Fatal(err)
	}
	f := healthy()
	f.chains = append(f.chains, scroll)

	f.nodes[origin].Chains = append(f.nodes[origin].Chains, scroll.ID)
	if got := f.checkChain(); got.State != check.Warning || !strings.Contains(got.Detail, "Scroll has closed") {
		t.Errorf("while no video needs it: %+v", got)
	}

	f.stock.lacking = map[model.ChainID]string{scroll.ID: "Film"}
	got := f.checkChain()
	if got.State != check.Failing || !strings.Contains(got.Detail, "Scroll has closed") || !strings.Contains(got.Remedy, "another chain") {
		t.Errorf("%+v", got)
	}
	if why := f.pauses()[base]; why != "" {
		t.Errorf("sales on Base are paused: %s", why)
	}
}

func TestFailedReadsAreRepeatedWithoutAViewer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, reads := healthy(), 0
		site := Site{Chains: f.chains, Settings: conf.Default, Nodes: func(context.Context) ([]api.NodeFacts, error) { return f.nodes, nil },
			Admitted: func() []api.AdmittedNode { return nil }, ReadContract: func(context.Context, model.ChainID) { reads++ }}
		lookForAMinute := func() {
			for range 12 {
				site.Look(t.Context())
				time.Sleep(5 * time.Second)
			}
		}

		if lookForAMinute(); reads != 0 || site.WhyPaused(base) != "" {
			t.Errorf("while all is well: %d reads, paused for %q", reads, site.WhyPaused(base))
		}
		refuseReads(&f)
		if lookForAMinute(); reads != 3 || site.WhyPaused(base) == "" {
			t.Errorf("while reads fail: %d reads, paused for %q", reads, site.WhyPaused(base))
		}
	})
}

func TestEachCauseFailsOneCheckAndNamesItsRemedy(t *testing.T) {
	for name, c := range map[string]struct {
		cause    func(*facts)
		notOK    string // the other checks are ok
		says     string // in a detail or a remedy
		isPaused bool
	}{
		"all is well": {cause: func(*facts) {}, says: "enough for about 4900 passes"},
		"nothing is set up": {cause: func(f *facts) {
			f.chains, f.payments, f.cards, f.mail, f.backups = nil, nil, nil, nil, nil
			f.choice = backup.Awaited
		}, notOK: "chain off, paying_account off, cards off, mail off, backups off"},

		"refused provider key": {cause: refuseKey, isPaused: true,
			notOK: "chain failing, paying_account warning, cards warning, nodes warning", says: "rpc.example.net: Must be authenticated!"},
		"refused key from the studio": {cause: func(f *facts) { f.enterChainInStudio(); refuseKey(f) }, isPaused: true,
			notOK: "chain failing, paying_account warning, cards warning, nodes warning", says: "under Setup in the studio"},
		"no money yet on the first day": {cause: func(f *facts) { f.enterChainInStudio(); f.account().Balance = wei(0) },
			notOK: "paying_account warning", says: "before the first pass"},
		"no money left for a pass from the studio": {notOK: "paying_account failing", says: "buyers get no passes",
			cause: func(f *facts) { f.enterChainInStudio(); f.account().Balance = wei(0); f.account().Roles.Read = 1 }},
		"the chain of a published video is gone": {cause: func(f *facts) { f.stock.lacking = map[model.ChainID]string{137: "Film"} },
			notOK: "chain failing", says: `"Film" needs chain 137`},
		"only a watcher has the chain": {cause: func(f *facts) { f.stock.lacking = map[model.ChainID]string{base: "Film"} }},
		"one of two providers fails":   {cause: func(f *facts) { f.warn("provider-down", origin) }, notOK: "chain warning", says: "mend provider-down"},
		"slow chain":                   {cause: func(f *facts) { f.nodes[origin].Status.Chains[0].Age = time.Minute }},
		"provider reads no contract":   {cause: refuseReads, isPaused: true, notOK: "chain failing, cards warning, nodes warning", says: "eth_call"},
		"no watcher": {cause: func(f *facts) { f.nodes[origin].Roles = []model.Role{model.OriginRole} }, isPaused: true,
			notOK: "chain failing, cards warning, nodes warning", says: "no watcher of"},
		"just started": {cause: func(f *facts) { f.uptime, f.nodes[origin].Status.Chains[0].Age = 0, -1 },
			notOK: "chain warning, nodes warning"},

		"empty account": {cause: func(f *facts) { f.account().Balance, f.cards.NotSelling = wei(0), "too little" },
			notOK: "paying_account failing, cards warning", says: "to 0xPayer on chain 8453"},
		"low account": {cause: func(f *facts) { f.account().Balance = wei(500) }, notOK: "paying_account warning"},
		"only the payer's provider fails": {cause: func(f *facts) { f.account().Problem, f.account().FailingSince = "refused", now.Add(-time.Minute) },
			isPaused: true, notOK: "paying_account failing, cards warning", says: "(refused)"},
		"provider rejects transactions": {isPaused: true, notOK: "paying_account failing, cards warning", says: "method not allowed",
			cause: func(f *facts) {
				f.account().OldestBuyer = paystatus.Wait{Since: now.Add(-70 * time.Second), Step: "claim", Detail: "method not allowed"}
			}},
		"the chain is just back": {isPaused: true, notOK: "paying_account warning, cards warning",
			cause: func(f *facts) {
				f.account().OldestBuyer = paystatus.Wait{Since: now.Add(-time.Hour), Step: "claim", Detail: "refused"}
				f.isCatchingUp, f.cards.Unfulfilled = true, 1
			}},
		"long queue": {cause: func(f *facts) {
			f.account().OldestBuyer = paystatus.Wait{Since: now.Add(-6 * time.Minute), Step: "claim"}
		},
			notOK: "paying_account failing"},

		"Stripe refuses": {cause: func(f *facts) { f.cards.StripeFails, f.cards.Problem = true, "key expired" },
			notOK: "cards failing", says: "streamgate cards connect"},
		"order without a pass":        {cause: func(f *facts) { f.cards.Unfulfilled = 2 }, notOK: "cards failing", says: "2 paid orders"},
		"sale that nobody can buy":    {cause: func(f *facts) { f.cards.NotSelling = "a test key" }, notOK: "cards failing", says: "a test key"},
		"no webhook":                  {cause: func(f *facts) { f.cards.Account.NoWebhook = "disabled" }, notOK: "cards warning"},
		"Stripe not asked since then": {cause: func(f *facts) { f.cards.Untried = true }, notOK: "cards warning"},

		"refused sender": {cause: func(f *facts) { f.mail.Problem, f.mail.Remedy, f.mail.Since = "554", "verify the sender", now },
			notOK: "mail failing", says: "verify the sender"},
		"brief throttling": {cause: func(f *facts) { f.mail.Problem, f.mail.Throttled, f.mail.Since = "454", true, now }, notOK: "mail warning"},
		"lasting throttling": {cause: func(f *facts) { f.mail.Problem, f.mail.Throttled, f.mail.Since = "454", true, now.Add(-time.Minute) },
			notOK: "mail failing"},
		"no email yet": {cause: func(f *facts) { f.mail.LastSent = time.Time{} }, notOK: "mail warning", says: "streamgate alerts test"},

		"failed backup, while the next runs": {cause: func(f *facts) { f.backups.Failure, f.backups.Running = "access denied", true },
			notOK: "backups failing", says: "access denied"},
		"the server was off for a week": {cause: func(f *facts) { f.backups.Last.Ended = now.AddDate(0, 0, -7) }, notOK: "backups warning"},
		"a backup hangs": {cause: func(f *facts) { f.backups.Last.Ended, f.uptime = now.AddDate(0, 0, -7), 48*time.Hour },
			notOK: "backups failing"},
		"no backup yet": {cause: func(f *facts) { f.backups.Last = nil }, notOK: "backups warning"},
		"not pruned":    {cause: func(f *facts) { f.backups.Error = "locked" }, notOK: "backups warning"},

		"emptied destination": {cause: func(f *facts) { f.backups.BeganAnew = true }, notOK: "backups failing", says: "mounted"},

		"lost video store": {cause: func(f *facts) { f.stock = &stock{missing: []string{"Oars"}} }, isPaused: true,
			notOK: "cards warning, backups warning, videos failing", says: `"Oars"`},
		"one lost video":             {cause: func(f *facts) { f.stock.missing = []string{"Oars"} }, notOK: "backups warning, videos failing"},
		"pass without videos":        {cause: func(f *facts) { f.unsold = []model.OfferPlan{{PassName: "Club"}} }, notOK: "cards warning"},
		"buyer's address is refused": {cause: func(f *facts) { f.mail.RefusedBuyers = 1 }, notOK: "mail warning"},

		"one edge is away":  {cause: func(f *facts) { f.lose(time.Minute, edge2) }, notOK: "nodes warning", says: "edge-2 does not answer"},
		"one edge has gone": {cause: func(f *facts) { f.lose(48*time.Hour, edge2) }},
		"one edge drains":   {cause: func(f *facts) { f.unready("draining", edge2); f.nodes[edge2].Draining = true }},
		"one edge is outdated": {notOK: "nodes warning", says: "edge-2 is refused, because it runs version 0.5.0",
			cause: func(f *facts) {
				f.lose(48*time.Hour, edge2)
				f.nodes[edge2].Outdated, f.nodes[edge2].Version = true, "0.5.0"
			}},
		"all edges are away": {cause: func(f *facts) { f.lose(time.Minute, edge1, edge2) }, isPaused: true,
			notOK: "cards warning, nodes failing"},
		"all edges left before a restart": {cause: func(f *facts) { f.nodes = f.nodes[:1] }, isPaused: true,
			notOK: "cards warning, nodes failing", says: "no edge is running"},
		"no edge yet": {cause: func(f *facts) { f.nodes, f.hadEdges = f.nodes[:1], false }, notOK: "nodes warning"},
		"edges are cut off from the watcher": {cause: func(f *facts) { f.unready("chain-stale", edge1, edge2) }, isPaused: true,
			notOK: "cards warning, nodes failing", says: "edge-1: it has chain-stale;"},
		"edges cannot be reached": {notOK: "nodes failing", says: "gets no viewers (timeout)",
			cause: func(f *facts) {
				f.nodes[edge1].Steering = &model.EdgeSteering{State: "down", Reason: "timeout"}
				f.nodes[edge2].Steering = f.nodes[edge1].Steering
			}},
		"one edge has a wrong clock": {cause: func(f *facts) { f.unready("clock-wrong", edge2); f.nodes[edge2].Draining = true },
			notOK: "nodes warning", says: "mend clock-wrong"},
		"the last edge is a spare": {notOK: "nodes failing", says: "cluster weight edge-1 100",
			cause: func(f *facts) {
				f.lose(time.Minute, edge2)
				f.nodes[edge1].Steering = &model.EdgeSteering{State: "weight-0"}
			}},
		"last edge has a wrong clock": {cause: func(f *facts) { f.lose(time.Minute, edge2); f.warn("clock-wrong", edge1) },
			notOK: "nodes failing", says: "mend clock-wrong"},
		"origin's disk is full": {cause: func(f *facts) { f.unready("disk-full", origin) }, notOK: "nodes failing", says: "mend disk-full"},
	} {
		t.Run(name, func(t *testing.T) {
			f := healthy()
			c.cause(&f)
			if f.payments != nil {
				f.account().Warnings = paymonitor.Rules{Status: *f.account()}.Check(now)
			}

			pause := f.pauses()[base]
			if (pause != "") != c.isPaused {
				t.Errorf("sales pause for %q, want a pause: %t", pause, c.isPaused)
			}
			if pause != "" {
				f.cards.NotSelling = pause
			}

			var notOK []string
			var said string
			for _, got := range f.judge() {
				said += got.Detail + "; " + got.Remedy + "\n"
				if got.State != check.OK {
					notOK = append(notOK, string(got.Name)+" "+string(got.State))
				}
				if got.Summary == "" || got.Detail == "" || (got.Remedy == "") != (got.State == check.OK) {
					t.Errorf("incomplete: %+v", got)
				}
			}
			if strings.Join(notOK, ", ") != c.notOK || !strings.Contains(said, c.says) {
				t.Errorf("got %q, want %q with %q in:\n%s", notOK, c.notOK, c.says, said)
			}
		})
	}
}

func TestBusyNodeKeepsItsLastStatusForAMoment(t *testing.T) {
	var recent answers
	recent.fill(healthy().nodes, now)

	isKnownAfter := func(d time.Duration) bool {
		nodes := healthy().nodes
		nodes[origin].Status = nil
		return !slices.ContainsFunc(recent.fill(nodes, now.Add(d)), func(n api.NodeFacts) bool { return n.Status == nil })
	}
	if !isKnownAfter(5*time.Second) || !isKnownAfter(10*time.Second) || isKnownAfter(15*time.Second) {
		t.Error("want a silent node's status for 15 s after its last answer")
	}
}

func TestTheWarningAboutAPassWithoutVideosLeadsToThatPass(t *testing.T) {
	f := facts{cards: &cards.Health{Account: &cards.Account{}}}
	f.unsold = []model.OfferPlan{{Chain: base, Pass: model.Address{1}, PassName: "Club"}}

	got := f.checkCards(nil)
	leadsThere := got.Pass == (model.Address{1}).String() && got.Chain == uint64(base)
	if !leadsThere || !strings.Contains(got.Detail, `"Club"`) || strings.Contains(got.Remedy, "streamgate") {
		t.Errorf("%+v", got)
	}
}
