package sponsor_test

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

func offer(log model.PaymentLog, maxCost int64, why model.Purpose) error {
	return log.Signed(model.SignedTransaction{Raw: []byte("signed"), MaxCost: big.NewInt(maxCost), Purpose: why})
}

// pend begins a payment that stays pending, and returns its log; nil if the budget refuses it.
func pend(l *sponsor.Ledger, job sponsor.Job, maxCost int64) (log model.PaymentLog) {
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	job.Chain = 5
	_, _ = l.Pay(ended, job, func(string) {}, func(own model.PaymentLog) error {
		err := offer(own, maxCost, model.FirstOffer)
		if err == nil {
			log = own
		}
		return err
	})
	return log
}

func TestReplacementIsChargedToTodayAndMayOverdrawOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := rows{}
		l := newLedger(t, &fakes{}, store, 100)
		first, second := pend(l, sponsor.Job{Key: "1", Claim: "1"}, 30), pend(l, sponsor.Job{Key: "2"}, 70)
		if err := offer(first, 90, model.Replacement); err != nil || store.spent() != 160 {
			t.Errorf("the first replacement: %v, %d booked", err, store.spent())
		}
		if err := offer(second, 80, model.Replacement); fault.KindOf(err) != fault.TooMany {
			t.Errorf("a replacement on an overdrawn day: %v", err)
		}
		if err := offer(second, 75, model.NonceFiller); err != nil || store.spent() != 165 {
			t.Errorf("an empty transfer in its place: %v, %d booked", err, store.spent())
		}
		yesterday := time.Now().UTC().Format(time.DateOnly) + "/5"
		time.Sleep(24 * time.Hour)
		if err := offer(second, 80, model.Replacement); err != nil || store.spent() != 80 || !slices.Equal(store[yesterday], []byte{0, 90}) {
			t.Errorf("the next day: %v, %d booked, and %v the day before", err, store.spent(), store[yesterday])
		}
	})
}

func TestOnlyUnlimitedJobsBeginBeyondTheBudget(t *testing.T) {
	store := rows{}
	l := newLedger(t, &fakes{}, store, 100)
	if pend(l, sponsor.Job{Key: "claim", Claim: "1"}, 76) != nil || pend(l, sponsor.Job{Key: "gift"}, 101) != nil {
		t.Error("a payment began that the budget does not cover")
	}
	gift := pend(l, sponsor.Job{Key: "gift"}, 100)
	if pend(l, sponsor.Job{Key: "burn", Unlimited: true}, 101) == nil || store.spent() != 201 {
		t.Errorf("the burn: %d booked", store.spent())
	}
	if err := offer(gift, 120, model.Replacement); err != nil {
		t.Errorf("the burn has used up the overdraft of the gift that it waits for: %v", err)
	}
}

func TestJobIsReopenedWheneverItsBlockChanges(t *testing.T) {
	inBlock := func(hash byte) model.Outcome {
		out := mined
		out.BlockHash = model.Hash{hash}
		return out
	}
	for name, c := range map[string]struct {
		afterRestart model.Outcome
		reopened     bool
		booked       int64
	}{
		"the same block":              {inBlock(1), false, 4},
		"another block of its number": {inBlock(2), true, 4},
		"no block":                    {model.Outcome{State: model.PaymentPending, Cost: big.NewInt(10)}, true, 10},
		"its nonce is taken":          {model.Outcome{}, true, 0},
	} {
		w, store, reopened := &fakes{}, rows{}, false
		if err := pend(newLedger(t, w, store, 100), sponsor.Job{Key: "burn"}, 10).Changed(inBlock(1)); err != nil {
			t.Fatal(err)
		}
		newLedger(t, w, store, 100).OnUndone(func(key string) error {
			if reopened = true; key != "burn" {
				return fmt.Errorf("job %q", key)
			}
			return nil
		})
		if err := w.resumed[0].Changed(c.afterRestart); err != nil || reopened != c.reopened || store.spent() != c.booked {
			t.Errorf("%s: reopened %t, %d booked, %v", name, reopened, store.spent(), err)
		}
	}
}

func TestReopenedJobDoesNotFindItsOldOutcome(t *testing.T) {
	l := newLedger(t, &fakes{}, rows{}, 100)
	log := pend(l, sponsor.Job{Key: "burn"}, 10)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	var found model.Outcome
	l.OnUndone(func(key string) error {
		found, _ = l.Await(ended, key, func(string) {})
		return nil
	})
	err := cmp.Or(log.Changed(mined), log.Changed(model.Outcome{State: model.PaymentPending, Cost: big.NewInt(10)}))
	if err != nil || found.State != model.PaymentPending {
		t.Errorf("%+v, %v", found, err)
	}
}
