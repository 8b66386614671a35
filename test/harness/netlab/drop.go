package netlab

import (
	"fmt"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Rule selects packets that a host drops.
type Rule struct {
	host         Host
	chain, match string
}

// From selects the packets that arrive from another host. The sender is not told.
func (h Host) From(other Host) Rule { return Rule{h, "in", "ip saddr " + other.Addr} }

// To selects the packets that leave for another host.
func (h Host) To(other Host) Rule { return Rule{h, "out", "ip daddr " + other.Addr} }

// UDP selects a random share of the arriving datagrams, which carry gossip and HTTP/3. It spares those from Driver.
func (h Host) UDP(percent int) Rule {
	return Rule{h, "in", fmt.Sprintf("meta l4proto udp ip saddr != %s numgen random mod 100 < %d", Driver, percent)}
}

// drops numbers the calls of Drop. Each has its own nftables table, so that faults can overlap.
var drops atomic.Int64

// Drop drops the selected packets until undo is called. It is safe for concurrent use.
func Drop(rules ...Rule) (undo func() error, err error) {
	table := fmt.Sprint("drop", drops.Add(1))
	byHost := map[Host][]Rule{}
	for _, r := range rules {
		byHost[r.host] = append(byHost[r.host], r)
	}
	onAll := func(change func(Host) error) error {
		var group errgroup.Group
		for h := range byHost {
			group.Go(func() error { return change(h) })
		}
		return group.Wait()
	}
	undo = func() error { return onAll(func(h Host) error { return h.removeTable(table) }) }
	return undo, onAll(func(h Host) error { return h.addRules(table, byHost[h]) })
}

// Cut drops all packets between the host and the given ones, or the whole network if there are none.
func (h Host) Cut(from ...Host) error {
	var rules []Rule
	for _, other := range from {
		rules = append(rules, h.From(other), h.To(other))
	}
	if len(from) == 0 {
		rules = []Rule{{h, "in", "iifname eth0"}, {h, "out", "oifname eth0"}}
	}
	return h.addRules("cut", rules)
}

// Mend ends all cuts of the host.
func (h Host) Mend() error { return h.removeTable("cut") }

// Unplug takes the host's link down, so that not even ARP gets through.
func (h Host) Unplug() error { return Loopback.ip("link set v-" + h.Name + " down") }

// Plug ends Unplug.
func (h Host) Plug() error { return Loopback.ip("link set v-" + h.Name + " up") }

func (h Host) addRules(table string, rules []Rule) error {
	lines := []string{"table inet " + table + " { chain in { type filter hook input priority 0; }; chain out { type filter hook output priority 0; }; }"}
	for _, r := range rules {
		lines = append(lines, fmt.Sprintf("add rule inet %s %s %s drop", table, r.chain, r.match))
	}
	return h.nft(lines...)
}

// removeTable also succeeds if the table does not exist.
func (h Host) removeTable(table string) error {
	return h.nft("add table inet "+table, "delete table inet "+table)
}
