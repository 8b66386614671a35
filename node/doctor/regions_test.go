package doctor

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestDoctorSaysWhatTheLossOfARegionStops(t *testing.T) {
	in := func(region string, chains []model.ChainID, roles ...model.Role) model.Node {
		return model.Node{Region: region, Chains: chains, Roles: roles}
	}
	const edge, watcher, dns = model.EdgeRole, model.WatcherRole, model.DNSRole
	both := []model.ChainID{1, 8453}
	first := in("eu", both, model.OriginRole, edge, watcher, dns)

	for name, c := range map[string]struct {
		second    model.Node
		says, fix string
	}{
		"the worked example":  {in("us", both, edge, watcher, dns), "losing eu would stop uploads", ""},
		"no second watcher":   {in("us", nil, edge, dns), "losing eu would stop gated videos", "a watcher"},
		"it lacks a chain":    {in("us", both[:1], edge, watcher, dns), "losing eu would stop gated videos", "a watcher"},
		"only a watcher":      {in("us", both, watcher), "all playback at once", "an edge"},
		"one DNS server":      {in("us", both, edge, watcher), "the zone's DNS", "a DNS server"},
		"independent origins": {in("us", both, first.Roles...), "of its origins", ""},
		"only a worker":       {in("us", nil, model.WorkerRole), "in one region", ""},
	} {
		got := describeLosses(model.RegionLosses([]model.Node{c.second, first}))[0]
		if !got.OK || !strings.Contains(got.Says, c.says) || got.Warning != (c.fix != "") || !strings.Contains(got.Fix, c.fix) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
