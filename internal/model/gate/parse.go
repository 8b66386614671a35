// Package gate parses a creator's gate, the JSON rule for who may watch a video.
//
// Parse is strict: it rejects unknown and repeated keys, bad checksums, unknown chains and empty
// lists, with the JSON pointer (RFC 6901) of the mistake. Read accepts what people write and turns
// it into what Parse expects. Describe renders a gate in English. The package chain/entitlement
// decides whether a wallet passes a gate.
package gate

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Limits of a gate. They bound the cost of a decision.
const (
	maxBytes    = 64 << 10
	maxDepth    = 8
	maxRules    = 64  // in the whole tree
	maxTokenIDs = 256 // in one rule; each needs a read from the chain
	maxAllow    = 1024
	maxConfirm  = 10_000

	defaultStaleness = 30 * time.Second
	minStaleness     = time.Second
	maxStaleness     = time.Hour
	minRecheck       = time.Second
	maxRecheck       = 24 * time.Hour
)

// Parse reads and checks a gate.
func Parse(b []byte, known Known) (model.Gate, error) {
	if len(b) > maxBytes {
		return model.Gate{}, fault.At("internal/model/gate.Parse", fault.TooLarge, "", "gate is %d bytes, limit %d", len(b), maxBytes)
	}
	p := &parser{known: known}
	g := p.gate(b)
	if p.err != nil {
		return model.Gate{}, p.err
	}
	return g, nil
}

// parser keeps the first error and skips everything after it.
type parser struct {
	known Known
	rules int
	err   error
}

func (p *parser) fail(kind fault.Kind, at, format string, args ...any) {
	if p.err == nil {
		p.err = fault.At("internal/model/gate.Parse", kind, at, format, args...)
	}
}

func (p *parser) invalid(at, format string, args ...any) {
	p.fail(fault.Invalid, at, format, args...)
}

// maxSeats catches typing mistakes.
const maxSeats = 1_000_000

// settings are the keys of a gate that are not rules.
var settings = []string{"confirmations", "max_staleness", "recheck", "seats_per_token", "delegates", "token_bound", "public"}

func (p *parser) gate(b []byte) model.Gate {
	g := model.Gate{MaxStaleness: defaultStaleness}
	obj := p.object(b, "")
	rule := object{}
	for k, v := range obj {
		if !slices.Contains(settings, k) {
			rule[k] = v
		}
	}
	if raw, ok := obj["public"]; ok {
		g.Public = p.boolean(raw, "/public")
		if !g.Public {
			p.invalid("/public", "\"public\" can only be true: leave it out to gate the video")
		}
		for _, k := range obj.keys() {
			if k != "public" {
				p.invalid("/"+escape(k), "remove this key: a public video has no other rules or settings")
			}
		}
		return g
	}
	if p.err == nil {
		g.Rule = p.rule(rule, "", 1)
	}
	p.settings(obj, &g)
	g.Confirmations = p.confirmations(obj["confirmations"], g)
	return g
}

func (p *parser) settings(obj object, g *model.Gate) {
	if raw, ok := obj["max_staleness"]; ok {
		g.MaxStaleness = p.duration(raw, "/max_staleness", minStaleness, maxStaleness)
	}
	if raw, ok := obj["recheck"]; ok {
		g.Recheck = p.duration(raw, "/recheck", minRecheck, maxRecheck)
	}
	if raw, ok := obj["seats_per_token"]; ok {
		n := p.number(raw, "/seats_per_token")
		if n > maxSeats {
			p.invalid("/seats_per_token", "%d seats: want 1 to %d, or 0 for no limit", n, maxSeats)
		}
		g.SeatsPerToken = int(n)
	}
	if raw, ok := obj["delegates"]; ok {
		g.Delegates = p.delegates(raw, "/delegates", g.Rule)
	}
	if raw, ok := obj["token_bound"]; ok {
		g.Bound = p.bound(raw, "/token_bound", g.Rule)
	}
}

// confirmations reads the number of blocks by chain. The gate's other chains get their
// defaults.
func (p *parser) confirmations(raw json.RawMessage, g model.Gate) map[model.ChainID]uint64 {
	out := map[model.ChainID]uint64{}
	for _, c := range g.Chains() {
		out[c] = p.known.Chains[c]
	}
	if raw == nil {
		return out
	}
	given, chains := p.object(raw, "/confirmations"), g.Chains()
	for _, k := range given.keys() { // sorted, so that the first error is always the same
		at := "/confirmations/" + escape(k)
		id, err := strconv.ParseUint(k, 10, 64)
		if err != nil || strconv.FormatUint(id, 10) != k {
			p.invalid(at, "%q is not a chain id", k)
			continue
		}
		if !slices.Contains(chains, model.ChainID(id)) {
			p.invalid(at, "no rule of this gate uses chain %d", id)
			continue
		}
		n := p.number(given[k], at)
		if n > maxConfirm {
			p.invalid(at, "%d confirmations, limit %d", n, maxConfirm)
		}
		out[model.ChainID(id)] = n
	}
	return out
}

// Hash is the Keccak-256 of a gate's JSON without white space, as the VideoRegistry contract
// stores it.
func Hash(b []byte) (model.Hash, error) {
	var compact bytes.Buffer
	if err := json.Compact(&compact, b); err != nil {
		return model.Hash{}, fault.As("internal/model/gate.Hash", fault.Invalid, err)
	}
	return evm.Keccak256(compact.Bytes()), nil
}
