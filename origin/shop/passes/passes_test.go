package passes_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestPassesAreGivenOnceWithinTheBudget(t *testing.T) {
	db := &rows{all: map[string][]byte{}}
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, db, 60) // the collection and 14 passes at 4, as long as 10 are left
		made, err := s.Collections.Create(passes.NewCollection{Name: " Yard  Crew 2026", Supply: 30, By: "ann"})
		if err != nil || made.Name != "Yard Crew 2026" || made.Symbol != "YC" || made.Contract.IsZero() {
			t.Fatalf("%+v, %v", made, err)
		}
		if n, err := s.Holders.Give(made.Contract, append(crowd(0, 20), crowd(5, 10)...), 0); n != 20 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		if _, err := s.Holders.Give(made.Contract, crowd(20, 31), 0); fault.KindOf(err) != fault.Conflict {
			t.Errorf("more than the supply: %v", err)
		}
		time.Sleep(10 * time.Minute)
		if now := s.Collections.List()[0]; now.State != passes.Done || now.Given.Done >= 20 || now.Given.Done < 5 || now.Given.Failed != 0 {
			t.Errorf("on the first day: %+v", now)
		}
		stop()
		s, stop = run(t, c, db, 60)
		defer func() { stop() }()
		time.Sleep(48 * time.Hour)
		now, gifts, err := s.Holders.Gifts(made.Contract)
		if err != nil || now.Given.Done != 20 || c.deployed != 1 || len(c.owners) != 20 {
			t.Fatalf("two days later: %+v, %d deployed, %v", now, c.deployed, err)
		}
		for i, g := range gifts {
			if g.Wallet != (model.Wallet{1, byte(i)}) || c.owners[fmt.Sprint(g.Number)] != g.Wallet || g.Transaction != "0xaa" {
				t.Errorf("%+v", g)
			}
		}
	})
}

func TestTransactionsOfAnEarlierProcessCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := &chain{owners: map[string]model.Wallet{}, late: true}, &rows{all: map[string][]byte{}}
		s, stop := run(t, c, db, 1000)
		made, err := s.Collections.Create(passes.NewCollection{Name: "Late"})
		if err != nil {
			t.Fatal(err)
		}
		if n, err := s.Holders.Give(made.Contract, crowd(0, 1), 0); n != 1 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		for range 2 { // the deployment, and the gift
			time.Sleep(time.Hour)
			stop()
			s, stop = run(t, c, db, 1000)
			synctest.Wait()
			c.mineLate()
		}
		defer stop()
		synctest.Wait()
		if now := s.Collections.List()[0]; now.State != passes.Done || now.Given.Done != 1 || c.deployed != 1 || c.sent != 2 {
			t.Errorf("%+v, %d deployed", now, c.deployed)
		}
	})
}

func TestNewWorkDoesNotWaitForWhatIsPendingOrPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 1000)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew"})
		synctest.Wait()
		c.down = true
		_, _ = s.Holders.Give(made.Contract, crowd(0, 40), 0)
		time.Sleep(time.Hour + time.Second)
		c.mu.Lock()
		c.down, c.late = false, true
		c.mu.Unlock()
		for i := 1; i <= 2; i++ {
			_, _ = s.Holders.Give(made.Contract, crowd(40+i, 41+i), 0)
			if synctest.Wait(); c.sent != 1+i {
				t.Errorf("%d transactions after new gift %d", c.sent, i)
			}
		}
	})
}

func TestFailedCollectionIsAnEventAndCanBeRetriedAtItsAddress(t *testing.T) {
	wanted := passes.NewCollection{Name: "Never", By: "ann"}
	for name, retry := range map[string]func(*passes.Service, model.Address) (passes.Collection, error){
		"by its address": func(s *passes.Service, at model.Address) (passes.Collection, error) { return s.Collections.Retry(at) },
		"by creating it again": func(s *passes.Service, _ model.Address) (passes.Collection, error) {
			return s.Collections.Create(wanted)
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := &chain{refuses: true}
			s, stop := run(t, c, &rows{all: map[string][]byte{}}, 60)
			defer stop()
			made, _ := s.Collections.Create(wanted)
			time.Sleep(time.Hour)
			if n, err := s.Holders.Give(made.Contract, crowd(0, 1), 0); n != 0 || fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "no deployer") {
				t.Errorf("giving %d, %v", n, err)
			}
			want := fmt.Sprintf(`{"chain_id":5,"contract":%q,"step":"deploy","reason":"no deployer"}`, made.Contract)
			if len(c.events) != 1 || c.events[0].Type != model.PassFailed || string(c.events[0].Data) != want {
				t.Errorf("events: %+v", c.events)
			}
			c.refuses = false
			again, err := retry(s, made.Contract)
			synctest.Wait()
			if all := s.Collections.List(); err != nil || again.Contract != made.Contract || len(all) != 1 || all[0].State != passes.Done {
				t.Errorf("%s: %+v, %v", name, all, err)
			}
		})
	}
}

func TestNamesOfPassesAreChecked(t *testing.T) {
	s, stop := run(t, &chain{owners: map[string]model.Wallet{}, down: true}, &rows{all: map[string][]byte{}}, 60)
	defer stop()
	for field, n := range map[string]passes.NewCollection{"/name": {Name: " "}, "/symbol": {Name: "A", Symbol: "no way"}, "/supply": {Name: "A", Supply: 1 << 40}, "/chain": {Name: "A", Chain: 7}} {
		if _, err := s.Collections.Create(n); fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != field {
			t.Errorf("%+v: %v", n, err)
		}
	}
	if _, err := s.Holders.Give(model.Address{9}, crowd(0, 1), 0); fault.KindOf(err) != fault.NotFound {
		t.Errorf("another contract: %v", err)
	}
}

func TestGiftLooksWhoHasItsNumberBeforeItFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wallets, db := crowd(0, 2), &rows{all: map[string][]byte{}}
		c := &chain{owners: map[string]model.Wallet{"1": wallets[0], "2": {9}}}
		s, stop := run(t, c, db, 1000)
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew"})
		_, _ = s.Holders.Give(made.Contract, wallets, 0)
		synctest.Wait()
		if _, gifts, _ := s.Holders.Gifts(made.Contract); gifts[0].State != passes.Done || gifts[1].State != passes.Failed {
			t.Errorf("%+v", gifts)
		}
		stop()
		s, stop = run(t, c, db, 1000)
		defer stop()
		if n, err := s.Holders.Give(made.Contract, wallets, 0); n != 0 || err != nil { // the second wallet got another number
			t.Errorf("giving again: %d, %v", n, err)
		}
		synctest.Wait()
		if len(c.owners) != 3 || !slices.Contains(slices.Collect(maps.Values(c.owners)), wallets[1]) {
			t.Errorf("%v", c.owners)
		}
	})
}

func TestFailedGiftIsRetriedUnderItsNumber(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 1000)
		defer stop()
		made, _ := s.Collections.Create(passes.NewCollection{Name: "Crew", Supply: 1})
		for _, refuses := range []bool{true, false} {
			synctest.Wait()
			c.refuses = refuses
			if n, err := s.Holders.Give(made.Contract, crowd(0, 1), 0); n != 1 || err != nil {
				t.Errorf("giving %d, %v", n, err)
			}
		}
		synctest.Wait()
		if got := s.Collections.List()[0].Given; got != (passes.Given{Done: 1}) || len(c.owners) != 1 {
			t.Errorf("%+v, %v", got, c.owners)
		}
	})
}

func TestGiftThatAnOlderReleaseMarkedAsFailedIsFound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		contract, wallet := model.Address{7}, model.Wallet{1}
		db := &rows{all: map[string][]byte{
			string(contract[:]):                      fmt.Appendf(nil, `{"contract":%q,"chain":5,"state":"done"}`, contract),
			string(contract[:]) + "\x00\x00\x00\x01": fmt.Appendf(nil, `{"wallet":%q,"token_id":1,"state":"failed","detail":"the token exists already (ERC721InvalidSender(sender 0x0))"}`, wallet),
		}}
		c := &chain{owners: map[string]model.Wallet{"1": wallet}}
		s, stop := run(t, c, db, 1000)
		defer stop()
		synctest.Wait()
		if n, _ := s.Holders.Give(contract, []model.Wallet{wallet}, 0); n != 0 || s.Collections.List()[0].Given != (passes.Given{Done: 1}) || c.sent != 0 {
			t.Errorf("giving %d; %+v", n, s.Collections.List())
		}
	})
}

func TestRetriedRequestDeploysOneCollection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := &chain{owners: map[string]model.Wallet{}}, &rows{all: map[string][]byte{}}
		create := func(key string) model.Address { // each in a new process
			s, stop := run(t, c, db, 1000)
			defer stop()
			made, err := s.Collections.Create(passes.NewCollection{Name: "Crew", By: "ann", Key: key})
			if err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			return made.Contract
		}
		plain, keyed := create(""), create("a")
		if create("") != plain || create("a") != keyed || create("b") == keyed || c.deployed != 3 {
			t.Errorf("%d collections for three different requests", c.deployed)
		}
		time.Sleep(time.Hour)
		if create("a") != keyed || create("") == plain {
			t.Error("after an hour, only a request with the same key is a retry")
		}
	})
}

func TestWhatAnOlderReleaseGaveUpOnIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		contract, refused := model.Address{7}, model.Address{8}
		collection := `{"contract":%q,"salt":"%s000000000000000000000000","chain":5,"state":"failed","detail":%q}`
		db := &rows{all: map[string][]byte{
			string(contract[:]): fmt.Appendf(nil, collection, contract, contract, "the transaction needs 15901905 gas, limit 6000000"),
			string(refused[:]):  fmt.Appendf(nil, collection, refused, refused, "chain 5 has no CREATE2 deployer"),
			string(contract[:]) + "\x00\x00\x00\x01": fmt.Appendf(nil,
				`{"wallet":%q,"token_id":1,"state":"failed","detail":"the transaction needs 628000 gas, limit 500000"}`, model.Wallet{1}),
		}}
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, db, 1000)
		defer stop()
		synctest.Wait()
		if got, _ := s.Collections.Get(contract); got.State != passes.Done || got.Given != (passes.Given{Done: 1}) || c.deployed != 1 {
			t.Errorf("%+v, %d deployed", got, c.deployed)
		}
	})
}
