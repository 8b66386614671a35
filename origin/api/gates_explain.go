package api

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxExplainedBlocks is more than the number of chains that a gate can name.
const maxExplainedBlocks = 16

// explain answers POST /v1/gates:explain {gate | video, wallet, block | blocks}.
func (s *Server) explain(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.explain"
	var in struct {
		Gate   json.RawMessage            `json:"gate"`
		Video  model.VideoID              `json:"video"`
		Wallet string                     `json:"wallet"`
		Block  json.RawMessage            `json:"block"`
		Blocks map[string]json.RawMessage `json:"blocks"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	wallet, err := evm.ParseAddress(in.Wallet)
	if err != nil {
		return fault.At(op, fault.Invalid, "/wallet", "%s", fault.Detail(err))
	}
	at, err := blocksOf(in.Block, in.Blocks)
	if err != nil {
		return err
	}
	if in.Gate, err = s.gateIn(r, in.Gate, in.Video); err != nil {
		return err
	}
	e, err := s.Cluster.Explain(r.Context(), in.Gate, wallet, at)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, explained(e))
}

// explanationBody is the JSON of an explanation.
type explanationBody struct {
	Allowed bool             `json:"allowed"`
	Pending bool             `json:"pending"`
	Rule    string           `json:"rule"`
	Reason  string           `json:"reason"`
	Satisfy string           `json:"satisfy,omitempty"`
	Blocks  []model.BlockRef `json:"blocks"`
	Tokens  []model.TokenRef `json:"tokens"`
	Until   *time.Time       `json:"until,omitempty"`
	// Holder is the vault that delegated its right to the wallet.
	Holder *model.Wallet `json:"holder,omitempty"`
	// Rules is the gate's rule tree, with the answer of each rule.
	Rules   model.RuleAnswer `json:"rules"`
	Reads   []readRow        `json:"reads"`
	Omitted int              `json:"reads_omitted,omitempty"`
	Ends    []model.Ending   `json:"ends"`
	// Recheck is how soon the loss of a right is noticed if no event reports it.
	Recheck string `json:"recheck,omitempty"`
}

// readRow is one read from a chain.
type readRow struct {
	Chain    model.ChainID `json:"chain_id"`
	Number   uint64        `json:"block_number"`
	Hash     model.Hash    `json:"block_hash"`
	Contract model.Address `json:"contract"`
	Call     string        `json:"call"`
	Answer   string        `json:"answer"`
	Data     string        `json:"data"`
	Confirms bool          `json:"confirms"`
}

// explained makes the JSON of an explanation.
func explained(e model.Explanation) explanationBody {
	v := e.Verdict
	out := explanationBody{Allowed: v.Allowed, Pending: v.Pending, Rule: v.Rule, Reason: v.Reason, Satisfy: v.Satisfy, Rules: e.Rules, Omitted: e.Omitted,
		Blocks: append([]model.BlockRef{}, v.Blocks...), Tokens: append([]model.TokenRef{}, v.Tokens...), Reads: []readRow{}, Ends: append([]model.Ending{}, e.Endings...)}
	if !v.Until.IsZero() {
		out.Until = &v.Until
	}
	if !v.Holder.IsZero() {
		out.Holder = &v.Holder
	}
	if e.Recheck > 0 {
		out.Recheck = e.Recheck.String()
	}
	for _, r := range e.Reads {
		out.Reads = append(out.Reads, readRow{Chain: r.Block.Chain, Number: r.Block.Number, Hash: r.Block.Hash, Contract: r.Contract,
			Call: r.Call, Answer: r.Answer, Data: "0x" + hex.EncodeToString(r.Data), Confirms: r.Confirms})
	}
	return out
}

// blocksOf reads the blocks of a request: a single block if the gate names one chain, or a block
// for each chain id.
func blocksOf(one json.RawMessage, several map[string]json.RawMessage) (out []model.BlockRef, err error) {
	const op = "origin/api.blocksOf"
	if one != nil && several != nil {
		return nil, fault.At(op, fault.Invalid, "/block", "give block or blocks, not both")
	}
	if len(several) > maxExplainedBlocks {
		return nil, fault.At(op, fault.TooLarge, "/blocks", "%d blocks, limit %d", len(several), maxExplainedBlocks)
	}
	if one != nil {
		b, err := blockOf(one, "/block")
		return []model.BlockRef{b}, err
	}
	for key, raw := range several {
		at := "/blocks/" + key
		id, err := strconv.ParseUint(key, 10, 64)
		if err != nil || id == 0 || strconv.FormatUint(id, 10) != key {
			return nil, fault.At(op, fault.Invalid, "/blocks", "%.40q is not a chain id", key)
		}
		b, err := blockOf(raw, at)
		if err != nil {
			return nil, err
		}
		b.Chain = model.ChainID(id)
		out = append(out, b)
	}
	return out, nil
}

// blockOf reads a block: a number, also as text, or a hash.
func blockOf(raw json.RawMessage, at string) (b model.BlockRef, err error) {
	if digits := bytes.Trim(raw, `"`); len(digits) > 0 && len(bytes.Trim(digits, "0123456789")) == 0 {
		raw = digits
	}
	if json.Unmarshal(raw, &b.Number) == nil && string(raw) != "null" {
		return b, nil
	}
	if json.Unmarshal(raw, &b.Hash) == nil && !b.Hash.IsZero() {
		return b, nil
	}
	return b, fault.At("origin/api.blockOf", fault.Invalid, at, "want a block number, or a block hash as a string: 0x and 64 hex digits")
}
