// Package gas monitors the fees of chains: base fee, tips, and what a rollup charges for data on L1,
// with a day of history and an alert threshold. It enforces nothing: chain/operator has its own caps.
//
// # What is read
//
// Once a minute, unless the chain rests, a watcher reads the next base fee, and the 10th, 50th and 90th percentile tips
// of the last 20 blocks (eth_gasPrice on chains without base fees). On rollups, it also reads the L1 fee of a pass
// transfer: getL1Fee on OP Mainnet, Base and Scroll, and ArbGasInfo.getPricesInWei on Arbitrum, where the fee is part
// of the gas used.
//
// The warning about high fees clears when the price is 10 % below the alert threshold.
package gas

import (
	"context"
	"fmt"
	"math"
	"math/big"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
)

const (
	// interval is how often a chain's fees are read. Fees change with every block, but operators
	// do not need more, and providers may count calls.
	interval = time.Minute
	// readTimeout bounds one reading, including the connection.
	readTimeout = 10 * time.Second
	// An alert ends below calmRatio of the limit, so that a price that fluctuates around the
	// limit causes only one.
	calmRatio = 0.9
)

// Source reads fees, like an rpc.Client.
type Source interface {
	Fees(ctx context.Context) (rpc.Fees, error)
	Close()
}

// Config of a Monitor.
type Config struct {
	Chain chains.Chain
	// Dial connects to one of the chain's providers.
	Dial func(ctx context.Context, p chains.Provider) (Source, error)
	// Resting reports whether the fees should be read rarely; nil for never.
	Resting func() bool
}

// Monitor monitors one chain's fees. Call Run once; the other methods are safe for concurrent
// use.
type Monitor struct {
	cfg     Config
	log     *zap.Logger
	metrics *Metrics
	next    int // provider to use next; used by Run only

	mu      sync.Mutex // guards everything below
	history history
	status  model.GasStatus
	readAt  time.Time // when status was read, zero for never
	triedAt time.Time
}

// New creates a monitor.
func New(cfg Config, log *zap.Logger, m *Metrics) (*Monitor, error) {
	if cfg.Chain.ID == 0 || len(cfg.Chain.Providers) == 0 || cfg.Dial == nil {
		return nil, fault.New("chain/rpc/gas.New", fault.Invalid, "chain %d has %d providers: need a chain id, a provider and Dial", cfg.Chain.ID, len(cfg.Chain.Providers))
	}
	return &Monitor{cfg: cfg, log: log.Named("gas").With(zap.Uint64("chain", uint64(cfg.Chain.ID))), metrics: m}, nil
}

// Run reads the fees until ctx ends. When a provider fails, Run uses the next one.
func (m *Monitor) Run(ctx context.Context) error {
	var s Source
	defer func() {
		if s != nil {
			s.Close()
		}
	}()
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		var err error
		if !m.repeatAtRest(time.Now()) {
			s, err = m.readFees(ctx, s)
		}
		if err != nil && ctx.Err() == nil {
			m.metrics.failures.WithLabelValues(label(m.cfg.Chain.ID)).Inc()
			m.log.Info("reading fees failed", zap.Error(err))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// repeatAtRest reports whether the last reading will do, and then repeats it in the history, which has a price for
// each minute.
func (m *Monitor) repeatAtRest(now time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.cfg.Resting == nil || !m.cfg.Resting() || now.Sub(m.triedAt) >= chains.RoutineAtRest {
		m.triedAt = now
		return false
	}
	if !m.readAt.IsZero() {
		m.history.add(now, m.status.Price)
	}
	return true
}

// readFees reads the fees once. It returns the source for the next reading, nil to connect again.
func (m *Monitor) readFees(ctx context.Context, s Source) (Source, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	if s == nil {
		p := m.cfg.Chain.Providers[m.next%len(m.cfg.Chain.Providers)]
		m.next++
		var err error
		if s, err = m.cfg.Dial(ctx, p); err != nil {
			return nil, err
		}
	}
	f, err := s.Fees(ctx)
	if err != nil {
		s.Close()
		return nil, err
	}
	m.record(time.Now(), f)
	return s, nil
}

// record keeps a reading, and logs when the limit is crossed.
func (m *Monitor) record(now time.Time, f rpc.Fees) {
	m.mu.Lock()
	defer m.mu.Unlock()
	before := m.status.Above
	s := model.GasStatus{Block: f.Block, Base: wei(f.Base), LowTip: wei(f.Low), Tip: wei(f.Usual), HighTip: wei(f.High), Limit: m.cfg.Chain.GasAlert}
	s.Price = wei(new(big.Int).Add(f.Base, f.Usual))
	if f.L1 != nil {
		l1 := wei(f.L1)
		s.L1Data = &l1
	}
	m.history.add(now, s.Price)
	s.DayMedian, s.Hours = m.history.median(), m.history.hours()
	calm := float64(s.Limit)
	if before {
		calm *= calmRatio
	}
	s.Above = s.Limit > 0 && float64(s.Price) > calm
	m.status, m.readAt = s, now
	m.metrics.show(m.cfg.Chain.ID, s)
	if s.Above == before {
		return
	}
	say := m.log.Info
	if s.Above {
		say = m.log.Warn
	}
	say("gas price crossed the alert threshold", zap.Bool("above", s.Above), zap.Float64("gwei", gwei(s.Price)),
		zap.Float64("limit_gwei", gwei(s.Limit)), zap.Float64("usual_today_gwei", gwei(s.DayMedian)))
}

// Status returns the newest reading, nil before the first.
func (m *Monitor) Status() *model.GasStatus {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.readAt.IsZero() {
		return nil
	}
	s := m.status // Hours and L1Data are created anew by each reading
	s.Age = time.Since(m.readAt)
	return &s
}

// Check warns while gas costs more than the limit.
func (m *Monitor) Check() []health.Reason {
	s := m.Status()
	if s == nil || !s.Above {
		return nil
	}
	return []health.Reason{{Code: "gas-dear", Warning: true,
		Says: fmt.Sprintf("gas costs %.4g gwei on %v; the limit is %.4g, the day's median %.4g", gwei(s.Price), m.cfg.Chain, gwei(s.Limit), gwei(s.DayMedian)),
		Fix:  "Postpone minting and deploying, or raise chains[].gas_alert_gwei; 'streamgate chain gas' shows the last hours"}}
}

// wei converts an amount, limited to what a uint64 can hold.
func wei(n *big.Int) uint64 {
	if !n.IsUint64() {
		return math.MaxUint64
	}
	return n.Uint64()
}

func gwei(wei uint64) float64 { return float64(wei) / 1e9 }
