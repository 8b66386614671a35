package node

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// load is a Load with fixed values.
type load struct {
	percent int
	full    bool
	changed chan struct{}
}

func (l *load) Percent() int             { return l.percent }
func (l *load) Full() bool               { return l.full }
func (l *load) Changed() <-chan struct{} { return l.changed }

func TestClusterIsToldOfEachChangeOfDrainingAndLoad(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		drain, l := operate.NewSwitch(), &load{changed: make(chan struct{})}
		type news struct {
			draining bool
			percent  int
		}
		var told []news
		tell := func(draining bool, percent int) error {
			told = append(told, news{draining, percent})
			if len(told) == 1 {
				drain.Set(false) // while the first announcement is on its way
			}
			return nil
		}
		done := make(chan error, 1)
		go func() { done <- announce(ctx, drain, l, tell, zap.NewNop()) }()
		synctest.Wait()
		if len(told) != 0 {
			t.Errorf("an idle node announced %v", told)
		}
		drain.Set(true)
		synctest.Wait()
		l.percent = 100
		close(l.changed)
		l.changed = make(chan struct{})
		synctest.Wait()
		if want := []news{{true, 0}, {false, 0}, {false, 100}}; !slices.Equal(told, want) {
			t.Errorf("the cluster was told %v, want %v", told, want)
		}
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

// All nodes learn of a lower load at the same time, so they choose the same edges.
func TestLowerLoadIsAnnouncedAfterAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		l := &load{changed: make(chan struct{})}
		var told []int
		var at time.Time // of the last announcement
		tell := func(_ bool, percent int) error {
			told, at = append(told, percent), time.Now()
			return nil
		}
		drain, done := operate.NewSwitch(), make(chan error, 1)
		go func() { done <- announce(ctx, drain, l, tell, zap.NewNop()) }()
		change := func(percent int) {
			synctest.Wait()
			l.percent = percent
			was := l.changed
			l.changed = make(chan struct{})
			close(was)
			synctest.Wait()
		}
		change(90)
		change(40)
		time.Sleep(holdLoad / 2)
		change(95) // the fall was short
		time.Sleep(holdLoad)
		change(60)
		fell := time.Now()
		time.Sleep(holdLoad / 2)
		change(30)
		drain.Set(true) // is announced at once
		synctest.Wait()
		time.Sleep(holdLoad)
		synctest.Wait()
		if want := []int{90, 95, 95, 30}; !slices.Equal(told, want) || at.Sub(fell) != holdLoad {
			t.Errorf("the cluster was told %v, the last one after %v; want %v after %v", told, at.Sub(fell), want, holdLoad)
		}
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func TestEdgeAtCapacityWarnsAndStaysReady(t *testing.T) {
	n := &node{parts: Parts{Viewers: &Viewers{Load: &load{full: true}}}}
	checks := &health.Registry{}
	checks.Add(n.loadCheck)
	if err := checks.Ready(); err != nil || len(checks.Reasons()) != 1 {
		t.Errorf("ready %v, reasons %v", err, checks.Reasons())
	}
	if n := (&node{}); n.loadCheck() != nil {
		t.Error("a node without viewers is at capacity")
	}
}
