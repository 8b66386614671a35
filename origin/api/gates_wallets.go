package api

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/rest"
)

// walletVerdict is a gate's answer for one of many wallets.
type walletVerdict struct {
	Wallet  model.Wallet `json:"wallet"`
	Allowed bool         `json:"allowed"`
	Pending bool         `json:"pending"`
	Rule    string       `json:"rule"`
	Reason  string       `json:"reason"`
	Until   *time.Time   `json:"until,omitempty"`
}

// decideMany answers POST /v1/gates:decide {gate | video, wallets, block | blocks}: which of the wallets may watch. All
// answers are read at the same block of each chain.
func (s *Server) decideMany(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Gate    json.RawMessage            `json:"gate"`
		Video   model.VideoID              `json:"video"`
		Wallets []string                   `json:"wallets"`
		Block   json.RawMessage            `json:"block"`
		Blocks  map[string]json.RawMessage `json:"blocks"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	wallets, err := rest.WalletsOf(in.Wallets)
	if err != nil {
		return err
	}
	at, err := blocksOf(in.Block, in.Blocks)
	if err != nil {
		return err
	}
	if in.Gate, err = s.gateIn(r, in.Gate, in.Video); err != nil {
		return err
	}
	all, err := s.Cluster.DecideMany(r.Context(), in.Gate, wallets, at)
	if err != nil {
		return err
	}
	body := struct {
		Blocks   []model.BlockRef `json:"blocks"`
		Allowed  int              `json:"allowed"`
		Verdicts []walletVerdict  `json:"verdicts"`
	}{Blocks: []model.BlockRef{}}
	for i, v := range all {
		row := walletVerdict{Wallet: wallets[i], Allowed: v.Allowed, Pending: v.Pending, Rule: v.Rule, Reason: v.Reason}
		if !v.Until.IsZero() {
			row.Until = &v.Until
		}
		if v.Allowed {
			body.Allowed++
		}
		body.Blocks, body.Verdicts = append([]model.BlockRef{}, v.Blocks...), append(body.Verdicts, row)
	}
	return rest.Send(w, http.StatusOK, body)
}

// estimate answers POST /v1/gates:estimate {gate | video, wallets, blocks}. The answers are guesses, because they come
// from the index and not from the chain.
func (s *Server) estimate(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Gate    json.RawMessage          `json:"gate"`
		Video   model.VideoID            `json:"video"`
		Wallets []string                 `json:"wallets"`
		Blocks  map[model.ChainID]uint64 `json:"blocks"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	wallets, err := rest.WalletsOf(in.Wallets)
	if err != nil {
		return err
	}
	if in.Gate, err = s.gateIn(r, in.Gate, in.Video); err != nil {
		return err
	}
	var blocks []model.BlockRef
	for c, n := range in.Blocks {
		blocks = append(blocks, model.BlockRef{Chain: c, Number: n})
	}
	guesses, at, err := s.Cluster.Estimate(r.Context(), in.Gate, wallets, blocks)
	if err != nil {
		return err
	}
	body := []blockBody{}
	for _, b := range at {
		body = append(body, bodyOf(b))
	}
	return rest.Send(w, http.StatusOK, map[string]any{"guesses": guesses, "blocks": body})
}

// readWalletList answers POST /v1/wallets:read?column=. The body is a text or a CSV file. Nothing is stored.
func (s *Server) readWalletList(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadList(w, r)
	if err != nil {
		return err
	}
	text, err := textfile.TableText(raw)
	if err != nil {
		return err
	}
	list, err := walletlist.Read(string(text), r.URL.Query().Get("column"), rest.MaxListedWallets)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, list)
}
