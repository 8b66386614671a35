package gatebuilder

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// Count counts the wallets that a gate lets in. If the gate only has lists of wallets, it asks no watcher.
func (f *Finder) Count(ctx context.Context, raw json.RawMessage) (model.GateCount, error) {
	g, err := f.cfg.Gate(raw)
	if err != nil {
		return model.GateCount{}, fault.Wrap("origin/access/gatebuilder.Count", err)
	}
	if g.Public || len(g.Chains()) > 0 {
		return f.cfg.Reader.Count(ctx, raw)
	}
	out := model.GateCount{Exact: true, Progress: 1}
	out.Wallets = uint64(len(listed(g.Rule, "", &out.Rules)))
	return out, nil
}

// listed returns the wallets that satisfy a rule made of lists, and adds the number of each list.
func listed(r model.Rule, at string, counts *[]model.RuleCount) map[model.Wallet]bool {
	rules, needed, name := r.Any, 1, "any"
	if r.All != nil {
		rules, needed, name = r.All, len(r.All), "all"
	}
	out := map[model.Wallet]bool{}
	if rules == nil {
		for _, w := range r.Allow {
			out[w] = true
		}
		*counts = append(*counts, model.RuleCount{Pointer: at + "/allow", Wallets: uint64(len(out))})
		return out
	}
	satisfied := map[model.Wallet]int{}
	for i, sub := range rules {
		for w := range listed(sub, fmt.Sprintf("%s/%s/%d", at, name, i), counts) {
			if satisfied[w]++; satisfied[w] >= needed {
				out[w] = true
			}
		}
	}
	return out
}

// Widens reports whether replacing a gate can let more people watch. It says yes if it cannot read one of them.
func (f *Finder) Widens(old, next json.RawMessage) bool {
	before, err := f.cfg.Gate(old)
	after, bad := f.cfg.Gate(next)
	return err != nil || bad != nil || gate.Widens(before, after)
}
