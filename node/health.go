package node

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// ClockWrong is the code of an edge whose clock differs from the origins'.
const ClockWrong = "clock-wrong"

// watchMachine checks the disk, the clock and how many files are open.
func (b *Base) watchMachine(p *Parts) error {
	disk, clock, files := health.NewDisk(b.Conf.Node.DataDir, b.Conf.Node.MinFreeBytes), &health.Clock{}, &health.Files{}
	p.AddService("disk probe", disk.Run)
	p.AddService("clock", clock.Run)
	p.AddService("open files", files.Run)
	p.AddCheck(disk.Check)
	p.AddCheck(clock.Check)
	p.AddCheck(files.Check)
	if err := b.Metrics.Register(newProblems(b.Health)); err != nil {
		return err
	}
	return b.Metrics.Register(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "streamgate_node_ready", Help: "1 while the node is ready, 0 while it is not (see /readyz).",
	}, func() float64 {
		if b.Health.Ready() != nil {
			return 0
		}
		return 1
	}))
}

// problems is a metric: why the node is not ready, and its warnings.
type problems struct {
	checks *health.Registry
	desc   *prometheus.Desc
}

func newProblems(b *health.Registry) problems {
	return problems{b, prometheus.NewDesc("streamgate_node_problem", "1 for each problem of the node, by code and severity: not-ready or warning (see /readyz).", []string{"code", "severity"}, nil)}
}

// Describe implements prometheus.Collector.
func (p problems) Describe(to chan<- *prometheus.Desc) { to <- p.desc }

// Collect implements prometheus.Collector.
func (p problems) Collect(to chan<- prometheus.Metric) {
	seen := map[[2]string]bool{} // several chains or disks can have the same problem
	for _, r := range p.checks.Reasons() {
		severity := "not-ready"
		if r.Warning {
			severity = "warning"
		}
		if labels := [2]string{r.Code, severity}; !seen[labels] {
			seen[labels] = true
			to <- prometheus.MustNewConstMetric(p.desc, prometheus.GaugeValue, 1, labels[:]...)
		}
	}
}

// expiry is a metric: when a certificate expires.
func expiry(name string, c *tlsutil.Certs) prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "streamgate_node_certificate_expiry_seconds", Help: "Unix time at which the current certificate expires.",
		ConstLabels: prometheus.Labels{"certificate": strings.TrimSuffix(name, " certificate")},
	}, func() float64 { return float64(c.Expires().Unix()) })
}

// storeCheck reports a database whose last write failed.
func storeCheck(name string, db *kv.DB) health.Check {
	return func() []health.Reason {
		err := db.WriteError()
		if err == nil {
			return nil
		}
		return []health.Reason{{Code: "store-failing", Says: fmt.Sprintf("the last write to the database %q failed: %s", name, fault.Detail(err)),
			Fix: "Check the disk of node.data_dir. The node retries on its own"}}
	}
}

// clusterCheck reports that this node has not joined the cluster, or that it refuses other nodes.
func (b *Base) clusterCheck() []health.Reason {
	hasJoined := b.Members.View().Epoch > 0
	if outdated := b.Members.Outdated(); len(outdated) > 0 {
		return []health.Reason{outdatedReason(outdated, hasJoined)}
	}
	if hasJoined {
		return nil
	}
	return []health.Reason{{Code: "cluster", Says: "this node has not joined the cluster yet",
		Fix: "Check cluster.seeds and that UDP and TCP reach them. If gossip keys were rotated while the node was offline, copy the gossip key file of another node"}}
}

// outdatedReason names the nodes that are refused for their versions. It is only a warning for a node that has others.
func outdatedReason(versions map[model.NodeName]string, hasJoined bool) health.Reason {
	var nodes []string
	for _, name := range slices.Sorted(maps.Keys(versions)) {
		nodes = append(nodes, fmt.Sprintf("%s (%s)", name, versions[name]))
	}

	return health.Reason{Code: "outdated-nodes", Warning: hasJoined,
		Says: fmt.Sprintf("nodes older than release %s are refused: %s", membership.MinimumRelease, strings.Join(nodes, ", ")),
		Fix: fmt.Sprintf("Upgrade them to this release now. Or, to avoid an outage, put %s on all nodes first (docs/upgrading.md)",
			membership.MinimumRelease)}
}

// chainCauses returns the codes of a chain that is stale.
func chainCauses() []string { return []string{chainNotSeen, chainStale, noWatcher} }

// outsideCauses returns the codes of the problems that say nothing about the release that a node runs: they come from chains,
// other nodes, storage, the machine or an operator.
func outsideCauses() []string {
	return append(slices.Concat(chainCauses(), storageCauses()), "cluster", "outdated-nodes", "draining", "worker", "behind-origin",
		"no-origin", "disk-slow", "clock-jumped", ClockWrong, "files-near-limit", "certificate-expired", "certificate-temporary")
}

// storageCauses are the codes of storage that fails.
func storageCauses() []string {
	return []string{"database-failing", "database-replaced", "bucket-failing", "store-failing", "disk-full", "disk-failing"}
}

// reportRoles adds the readiness for probes that take a node out of a load balancer. A fault that all nodes of a role share
// must not do that, or nothing would be left to serve what still works.
func (b *Base) reportRoles(admin *obs.Admin) {
	for role, except := range map[model.Role][]string{model.EdgeRole: chainCauses(),
		model.OriginRole: outsideCauses(), model.WatcherRole: outsideCauses(), model.DNSRole: outsideCauses()} {
		admin.ReportRole(string(role), func() (bool, string) { return b.Health.ReportExcept(except) })
	}
}
