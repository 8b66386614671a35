package paymonitor_test

import (
	"context"
	"math/big"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

type source func() paystatus.Status

func (s source) Status() paystatus.Report { return paystatus.Report{Chains: []paystatus.Status{s()}} }

func (source) Roles(model.ChainID) paystatus.Roles { return paystatus.Roles{} }

func scrape(t *testing.T, reg *prometheus.Registry) map[string]float64 {
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	values := map[string]float64{}
	for _, f := range families {
		values[f.GetName()] = f.GetMetric()[0].GetGauge().GetValue()
	}
	return values
}

func TestBalanceIsMissingUntilReadAndThenAges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const balance, age = "streamgate_payments_balance_coins", "streamgate_payments_balance_age_seconds"
		status, reg := paystatus.Status{Chain: 1, StartedAt: time.Now()}, prometheus.NewRegistry()
		paymonitor.NewMetrics(reg, source(func() paystatus.Status { return status }))
		time.Sleep(time.Minute)
		got := scrape(t, reg)
		if _, has := got[balance]; has || got[age] != 60 {
			t.Errorf("before the first read: %v", got)
		}

		status.Balance.N = new(big.Int).Mul(big.NewInt(200), big.NewInt(1e18)) // over 64 bits
		status.ReadAt = time.Now()
		time.Sleep(time.Hour)
		if got := scrape(t, reg); got[balance] != 200 || got[age] != 3600 {
			t.Errorf("an hour after the last read: %v", got)
		}
	})
}

func TestAWarningIsLoggedOnceAndLeavesTheNodeReady(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var empty atomic.Bool
		core, logged := observer.New(zap.WarnLevel)
		m := paymonitor.New(source(func() (s paystatus.Status) {
			if empty.Load() {
				s.Warnings = []paystatus.Warning{{Code: paystatus.AccountEmpty, Urgent: true}}
			}
			return s
		}), zap.New(core))
		var checks health.Registry
		checks.Add(m.Check)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go func() { _ = m.Run(ctx) }()
		for i, step := range []struct {
			empty bool
			lasts time.Duration
			lines int
		}{
			{false, time.Minute, 0}, {true, 3 * time.Hour, 1},
			{false, time.Minute, 1}, {true, time.Minute, 1}, // the fees move back and forth
			{false, 2 * time.Hour, 1}, {true, time.Minute, 2},
		} {
			empty.Store(step.empty)
			time.Sleep(step.lasts)
			synctest.Wait()
			if logged.Len() != step.lines || (len(checks.Reasons()) == 1) != step.empty || checks.Ready() != nil {
				t.Errorf("step %d: %d lines, want %d; %v", i, logged.Len(), step.lines, checks.Reasons())
			}
		}
	})
}
