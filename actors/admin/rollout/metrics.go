package rollout

import (
	"cmp"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics describe the latest rollout.
type Metrics struct {
	state, nodes *prometheus.GaugeVec
}

// NewMetrics registers the metrics of rollouts.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		state: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_rollout_state",
			Help: "1 for the state of this origin's latest rollout. One that is being committed counts as running."}, []string{"state"}),
		nodes: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_rollout_nodes",
			Help: "Nodes of this origin's latest rollout, by state."}, []string{"state"}),
	}
	reg.MustRegister(m.state, m.nodes)
	m.show(&Plan{})
	return m
}

func (m *Metrics) show(p *Plan) {
	for _, s := range []State{Running, Paused, Done, Undoing, Undone, Committed} {
		value := 0.0
		if p.State == s || p.State == Committing && s == Running {
			value = 1
		}
		m.state.WithLabelValues(string(s)).Set(value)
	}
	countsAs := map[NodeState]NodeState{NodeRetired: NodeDone, NodeCommitted: NodeDone, NodeUndoing: NodeSwitching}
	count := map[NodeState]float64{}
	for _, n := range p.Nodes {
		count[cmp.Or(countsAs[n.State], n.State)]++
	}
	for _, s := range []NodeState{NodePending, NodeSwitching, NodeTrial, NodeSoaking, NodeDone, NodeUndone} {
		m.nodes.WithLabelValues(string(s)).Set(count[s])
	}
}
