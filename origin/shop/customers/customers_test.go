package customers_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/viewing"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var (
	course, club, outside = model.Address{0xc1}, model.Address{0xc2}, model.Address{0xc3}
	ada, bob, cyd         = model.Wallet{0xaa}, model.Wallet{0xbb}, model.Wallet{0xcc}
)

const day = 24 * time.Hour

type token struct {
	contract model.Address
	id       string
}

// shop is an origin's records, a chain and its index.
type shop struct {
	*customers.Directory
	t        *testing.T
	labels   map[model.Wallet]string
	promises map[model.Address][]passes.Promise
	chain    map[token]model.PassState
	index    map[token]model.Wallet
	down     bool // neither watchers nor providers answer
	read     int  // passes that the provider was asked for

	decisions decisions
}

var errDown = errors.New("down")

// List gives the course a sale, although no gate names it.
func (s *shop) List() []passes.Collection {
	return []passes.Collection{{Contract: course, Name: "Course", State: passes.Done, HasSales: true}, {Contract: club, Name: "Club", State: passes.Done}}
}

func (s *shop) Promises(contract model.Address) []passes.Promise {
	return slices.Clone(s.promises[contract])
}

func (s *shop) Read(_ context.Context, contract model.Address, _ uint64, ids []string) (out []model.PassState, _ error) {
	if s.down {
		return nil, errDown
	}
	s.read += len(ids)
	for _, id := range ids {
		out = append(out, s.chain[token{contract, id}])
	}
	return out, nil
}

func (s *shop) Index(_ context.Context, q model.IndexQuery) (page model.IndexPage, _ error) {
	if s.down {
		return page, errDown
	}
	page.State.State = model.IndexComplete
	for at, owner := range s.index {
		if at.contract == q.Contract {
			page.Holdings = append(page.Holdings, model.Holding{Token: at.id, Wallet: owner})
		}
	}
	return page, nil
}

func (s *shop) Track(context.Context, model.TokenRef) error { return nil }

func (s *shop) Names(...model.Wallet) (map[model.Wallet]string, error) {
	return maps.Clone(s.labels), nil
}

type untraced struct{}

func (untraced) NoteViewers(model.VideoID, []model.Wallet) error { return nil }

// inShop runs a test with a clock of its own.
func inShop(t *testing.T, test func(*shop)) {
	db, err := kv.Open(kv.Config{})
	must(t, err)
	defer db.Close()
	events, err := event.Open(event.Config{DB: db, Title: noTitle})
	must(t, err)
	viewings, err := viewing.Open(db, events, untraced{}, nil)
	must(t, err)
	synctest.Test(t, func(t *testing.T) {
		s := &shop{t: t, promises: map[model.Address][]passes.Promise{}, chain: map[token]model.PassState{}, index: map[token]model.Wallet{}}
		s.labels = map[model.Wallet]string{}
		s.Directory, err = customers.New(customers.Config{Collections: s, Index: s, Names: s, Viewings: viewings, Events: &s.decisions,
			StrandedAt: func(model.Wallet) string { return "old.example" },
			Gated: func(context.Context) ([]model.TokenRef, bool) {
				return []model.TokenRef{{Contract: club}, {Contract: outside}}, !s.down
			},
			Title: func(model.VideoID) (string, error) { return "", nil }, Log: zap.NewNop()})
		must(t, err)
		go func() { _ = s.Run(t.Context()) }()
		test(s)
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// mint puts a token on the chain and into the index. A validity of 0 is for ever.
func (s *shop) mint(contract model.Address, id string, to model.Wallet, lasts time.Duration) {
	state := model.PassState{Owner: to}
	if lasts != 0 {
		state.Expires = time.Now().Add(lasts)
	}
	s.chain[token{contract, id}], s.index[token{contract, id}] = state, to
}

// order adds an order, which is claimed unless the wallet is zero.
func (s *shop) order(contract model.Address, id, name, email string, by model.Wallet, lasts time.Duration) {
	time.Sleep(time.Second)
	r := passes.Promise{Token: id, Ordered: true, Order: "order-" + id, Name: name, Email: email, State: passes.Unclaimed, Since: time.Now()}
	if !by.IsZero() {
		r.Wallet, r.State, r.Permanent = by, passes.Held, lasts == 0
		s.mint(contract, id, by, lasts)
	}
	s.promises[contract] = append(s.promises[contract], r)
}

// later returns the customers as they are a few minutes from now.
func (s *shop) later() customers.List {
	time.Sleep(2 * time.Minute)
	all, err := s.All(s.t.Context(), time.Second)
	must(s.t, err)
	synctest.Wait()
	return all
}

// want compares the customers that a query finds: their name or first wallet, and their passes.
func (s *shop) want(all customers.List, q customers.Query, want ...string) {
	s.t.Helper()
	matches, _ := all.Select(q)
	slices.SortFunc(matches, func(a, b customers.Match) int { return cmp.Compare(a.Key, b.Key) })
	var got []string
	for _, c := range matches {
		line := cmp.Or(c.Name, c.ID[:4]) + ":"
		for _, h := range c.Passes {
			line += strings.TrimRight(fmt.Sprint(" ", h.Token, " ", h.State, " ", h.Reason), " ")
		}
		got = append(got, line)
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("%+v:\n got %q\nwant %q", q, got, want)
	}
}

func TestOnePersonIsOneCustomerAcrossPasses(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order(course, "1", "Ada", "Ada@Yard.example", ada, 0)
		s.order(club, "2", "Ada Löwe", "ada@yard.example", model.Wallet{}, 0)
		s.mint(outside, "3", ada, 0)
		// Ada has claimed Bob's link. He is still somebody else.
		s.order(course, "4", "Bob", "bob+yoga@yard.example", ada, 0)
		s.order(club, "5", "", "", model.Wallet{}, 0)
		s.order(club, "6", "", "", model.Wallet{}, 0)
		all := s.later()
		s.want(all, customers.Query{}, "Ada Löwe: 3 held 1 held 2 unclaimed", "Bob: 4 held", "0xc2: 5 unclaimed", "0xc2: 6 unclaimed")
		const adas = "Ada Löwe: 3 held 1 held 2 unclaimed"
		s.want(all, customers.Query{Text: " LOWE ada ", State: passes.Unclaimed}, adas)
		s.want(all, customers.Query{Text: "bob+yoga@"}, "Bob: 4 held")
		s.want(all, customers.Query{Text: "order-2"}, adas)
		s.want(all, customers.Query{Text: "0xAA", Pass: outside}, adas)
		s.want(all, customers.Query{Pass: course, State: passes.Unclaimed})
		s.want(all, customers.Query{Watched: "yes"})
		for _, id := range []string{ada.String(), club.String() + "-2"} {
			if c, err := all.Find(id); err != nil || c.Name != "Ada Löwe" {
				t.Errorf("%s: %+v, %v", id, c, err)
			}
		}
	})
}

func TestPassesThatChangeHandsChangeCustomers(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order(course, "1", "Ada", "", ada, 0)
		s.order(course, "2", "Bob", "", bob, 0)
		s.want(s.later(), customers.Query{}, "Ada: 1 held", "Bob: 2 held")
		if s.read != 0 {
			t.Errorf("%d permanent passes were read, although the index agrees", s.read)
		}
		s.mint(course, "1", cyd, 0)
		delete(s.chain, token{course, "2"})
		delete(s.index, token{course, "2"})
		s.want(s.later(), customers.Query{}, "Ada: 1 ended passed_on", "Bob: 2 ended burnt", "0xcc: 1 held")
	})
}

func TestLaggingIndexDoesNotOverruleTheOrigin(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order(course, "1", "Ada", "", ada, 0)
		delete(s.index, token{course, "1"})
		s.order(course, "2", "Bob", "", bob, 0)
		delete(s.chain, token{course, "2"})
		taken := &s.promises[course][1]
		taken.State, taken.Reason, taken.Block = passes.Ended, "cancelled", 9
		s.want(s.later(), customers.Query{}, "Ada: 1 held", "Bob: 2 ended cancelled")
	})
}

func TestMembersExpireAndComeBack(t *testing.T) {
	inShop(t, func(s *shop) {
		s.order(club, "1", "Ada", "", ada, day)
		s.order(club, "2", "Bob", "", bob, 30*day)
		s.mint(club, "100001", cyd, time.Hour)
		s.want(s.later(), customers.Query{Order: "end"}, "0xcc: 100001 held", "Ada: 1 held", "Bob: 2 held")
		s.later()
		if s.read != 3 {
			t.Errorf("3 unchanged passes were read %d times", s.read)
		}
		time.Sleep(2 * day)
		s.want(s.later(), customers.Query{State: customers.Expired, Order: "end"}, "Ada: 1 expired", "0xcc: 100001 expired")

		s.mint(club, "1", ada, 30*day) // the origin renews it
		s.promises[club][0].Block++
		s.mint(club, "100002", cyd, 20*day) // she buys another
		all := s.later()
		s.want(all, customers.Query{State: customers.Expired})
		s.want(all, customers.Query{Order: "end"}, "0xcc: 100002 held 100001 expired", "Bob: 2 held", "Ada: 1 held")
		if counts := all.ByPass()[0].Counts; len(counts) != 1 || counts[passes.Held] != 3 {
			t.Errorf("%v", counts)
		}
	})
}

func TestOutageKeepsWhatWasKnownAndSaysSo(t *testing.T) {
	inShop(t, func(s *shop) {
		s.mint(club, "100001", ada, time.Hour)
		s.mint(outside, "7", bob, 0)
		if !s.later().Complete {
			t.Error("not complete")
		}
		s.down = true
		s.order(course, "1", "Cyd", "", model.Wallet{}, 0)
		time.Sleep(day)
		all := s.later()
		if all.Complete {
			t.Error("complete during an outage")
		}
		s.want(all, customers.Query{}, "Cyd: 1 unclaimed", "0xaa: 100001 expired", "0xbb: 7 held")
	})
}

func noTitle(context.Context, model.VideoID) (string, error) { return "", nil }

func TestNewMemberHasAnEndBeforeTheChainIsRead(t *testing.T) {
	inShop(t, func(s *shop) {
		s.later()
		s.order(club, "1", "Ada", "", ada, day)
		end := s.chain[token{club, "1"}].Expires
		s.promises[club][0].Expires = end
		all, err := s.All(s.t.Context(), 0)
		if err != nil || !all.Complete || !all.Customers[0].EndsAt.Equal(end) {
			t.Errorf("%+v, %v", all, err)
		}
	})
}
