package paymonitor

import (
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model/paystatus"
)

// Metrics are read from a Source at each scrape. Amounts are in whole coins, such as ETH.
type Metrics struct {
	source Source

	balance, reserve, passCost, balanceAge     *prometheus.Desc
	dailyLimit, spent, claimsShare, claimsLeft *prometheus.Desc
	waiting, stepAge, buyerAge, burnAge        *prometheus.Desc
}

// NewMetrics registers the metrics of a Source.
func NewMetrics(reg prometheus.Registerer, source Source) *Metrics {
	gauge := func(name, help string) *prometheus.Desc {
		return prometheus.NewDesc(name, help, []string{"chain"}, nil)
	}
	m := &Metrics{
		source:      source,
		balance:     gauge("streamgate_payments_balance_coins", "Balance of the paying account, as last read."),
		reserve:     gauge("streamgate_payments_reserve_coins", "What is kept for 100 burns. Other payments stop above it."),
		passCost:    gauge("streamgate_payments_pass_cost_coins", "About what one pass costs at the present fees."),
		balanceAge:  gauge("streamgate_payments_balance_age_seconds", "Time since the balance was read, or since the start."),
		dailyLimit:  gauge("streamgate_payments_daily_limit_coins", "What may be spent in a day (UTC)."),
		spent:       gauge("streamgate_payments_spent_coins", "What is spent or reserved today."),
		claimsShare: gauge("streamgate_payments_claims_share_coins", "The part of the daily limit that claims may use."),
		claimsLeft:  gauge("streamgate_payments_claims_left_coins", "What claims may still use today."),
		waiting:     gauge("streamgate_payments_waiting_steps", "Steps whose transactions are not mined yet."),
		stepAge:     gauge("streamgate_payments_oldest_step_age_seconds", "Wait of the oldest step; 0 if none waits."),
		buyerAge:    gauge("streamgate_payments_oldest_buyer_age_seconds", "The same for claims, moves and renewals."),
		burnAge:     gauge("streamgate_payments_oldest_burn_age_seconds", "The same for steps that take a pass back."),
	}
	reg.MustRegister(m)
	return m
}

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{m.balance, m.reserve, m.passCost, m.balanceAge, m.dailyLimit, m.spent,
		m.claimsShare, m.claimsLeft, m.waiting, m.stepAge, m.buyerAge, m.burnAge} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(to chan<- prometheus.Metric) {
	for _, s := range m.source.Status().Chains {
		m.collectChain(to, s, time.Now())
	}
}

func (m *Metrics) collectChain(to chan<- prometheus.Metric, s paystatus.Status, now time.Time) {
	set := func(d *prometheus.Desc, value float64) {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, strconv.FormatUint(uint64(s.Chain), 10))
	}
	if s.Known() { // a 0 would report an empty account after each restart
		set(m.balance, s.Balance.Coins())
		set(m.reserve, s.Reserve.Coins())
		set(m.passCost, s.PassCost.Coins())
	}
	set(m.balanceAge, s.BalanceAge(now).Seconds())
	set(m.dailyLimit, s.DailyLimit.Coins())
	set(m.spent, s.Spent.Coins())
	set(m.claimsShare, s.ClaimsShare.Coins())
	set(m.claimsLeft, s.ClaimsLeft.Coins())
	set(m.waiting, float64(s.Waiting))
	set(m.stepAge, s.Oldest.Age(now).Seconds())
	set(m.buyerAge, s.OldestBuyer.Age(now).Seconds())
	set(m.burnAge, s.OldestBurn.Age(now).Seconds())
}

// RegisterFullest registers the gauge of the fullest collection, which calls share at each scrape.
func RegisterFullest(reg prometheus.Registerer, share func() float64) {
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_passes_fullest_collection_ratio",
		Help: "The largest share of the limit on passes, or on records, that a collection uses."}, share))
}
