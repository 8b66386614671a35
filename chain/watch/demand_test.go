package watch

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestLogsAreSubscribedToWhileInUseAndBelowTheRate(t *testing.T) {
	pass, coin := model.Address{1}, model.Address{2}
	d, now := newDemand(defaultLinger, 2), time.Now()
	if got := d.subscribed(now); got != nil {
		t.Errorf("without viewers: %v", got)
	}
	logs := map[model.Address]int{}
	for range 1800 { // an hour of blocks
		now = now.Add(2 * time.Second)
		d.note(now, []model.Address{pass, coin})
		for _, c := range d.subscribed(now) {
			for range map[model.Address]int{pass: 3, coin: 50}[c] {
				d.count(now, model.TokenRef{Contract: c}, false)
				logs[c]++
			}
		}
	}
	if logs[pass] != 3*1800 || logs[coin] == 0 || logs[coin] > 2*3600 {
		t.Errorf("%d logs of the pass and %d of the coin", logs[pass], logs[coin])
	}
	if got := d.subscribed(now.Add(defaultLinger)); got != nil {
		t.Errorf("after the last viewer: %v", got)
	}
}

func TestMintingAWholeCollectionKeepsItsSubscriptionOnceADay(t *testing.T) {
	pass, d, now := model.Address{1}, newDemand(defaultLinger, 2), time.Now()
	d.note(now, []model.Address{pass})
	minted := 0
	for ; minted < 20_000 && len(d.subscribed(now)) == 1; minted++ {
		token := model.TokenRef{Contract: pass, ID: strconv.Itoa(minted)}
		d.count(now, token, true)
		d.count(now, token, false) // its expiry
	}
	if minted != 10_000+logBurst+1 {
		t.Errorf("the subscription ended after %d passes", minted)
	}
}

func TestOnlyAContractWithoutGateAndViewersIsNeedless(t *testing.T) {
	named, used, idle := model.Address{1}, model.Address{2}, model.Address{3}
	watched := map[model.Address]bool{named: true, used: true, idle: true}
	d, later := newDemand(defaultLinger, 2), time.Now().Add(time.Hour)
	d.note(later, []model.Address{used})
	if got := d.dropNeedless(later, watched); got != nil {
		t.Errorf("before the origins have named theirs: %v", got)
	}
	d.setNamed(map[model.Address]bool{named: true})
	if got := d.dropNeedless(d.started, watched); got != nil {
		t.Errorf("before the edges have reported: %v", got)
	}
	if got := d.dropNeedless(later, watched); !slices.Equal(got, []model.Address{idle}) {
		t.Errorf("dropped %v", got)
	}
}
