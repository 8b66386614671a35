package main

import (
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// lossPercent is the share of gossip packets lost under udpLoss.
const lossPercent = 20

// chainHost is the name of the dev chain's host.
const chainHost = "chain"

// lab is the network: a host for each node and one for the chain, by name. This program is on the bridge
// itself, which is never cut.
type lab map[string]netlab.Host

func newLab() (lab, error) {
	err := netlab.Start()
	l := lab{}
	for i, name := range append(nodeNames(), chainHost) {
		if err == nil {
			l[name], err = netlab.New(name, 20+i)
		}
	}
	return l, err
}

// drop returns rules that block packets from some nodes to others, on arrival at the receiver or on
// departure from the sender.
func (l lab) drop(from, to []string, out bool) (rules []netlab.Rule) {
	for _, f := range from {
		for _, t := range to {
			if out {
				rules = append(rules, l[f].To(l[t]))
			} else {
				rules = append(rules, l[t].From(l[f]))
			}
		}
	}
	return rules
}

// lose drops a share of the datagrams between nodes.
func (l lab) lose(nodes []string) (rules []netlab.Rule) {
	for _, n := range nodes {
		rules = append(rules, l[n].UDP(lossPercent))
	}
	return rules
}

// hide blocks nodes from the chain.
func (l lab) hide(nodes []string, out bool) []netlab.Rule {
	if out {
		return l.drop(nodes, []string{chainHost}, true)
	}
	return l.drop([]string{chainHost}, nodes, false)
}
