package api

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/gatebuilder"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxContractText bounds what people paste into a search for a contract.
const maxContractText = 2_000

// Builder helps people who build a gate. A *gatebuilder.Finder is one.
type Builder interface {
	// Find finds the contracts that an address, a link or a name means.
	Find(ctx context.Context, text string, chain model.ChainID) (gatebuilder.Answer, error)
	// Names says what contracts of a chain are called.
	Names(ctx context.Context, chain model.ChainID, contracts []model.Address) ([]gatebuilder.Found, error)
	// Describe says in words whom a gate lets in. Here and in Count, the gate must have passed Config.ReadGate.
	Describe(ctx context.Context, gate json.RawMessage) (gatebuilder.Description, error)
	// Count counts the wallets that a gate lets in.
	Count(ctx context.Context, gate json.RawMessage) (model.GateCount, error)
	// Widens reports whether replacing a stored gate can let more people watch.
	Widens(old, next json.RawMessage) bool
}

// lookUpContract answers GET /v1/contracts:lookup?q=&chain=, and the names of contracts for ?contract=&contract=&chain=.
func (s *Server) lookUpContract(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.lookUpContract"
	q := r.URL.Query()
	if n := len(q.Get("q")); !q.Has("contract") && n == 0 || n > maxContractText {
		return fault.At(op, fault.Invalid, "q", "want an address, a link or a name of at most %d bytes", maxContractText)
	}
	var chain uint64
	if text := q.Get("chain"); text != "" {
		var err error
		if chain, err = strconv.ParseUint(text, 10, 64); err != nil {
			return fault.At(op, fault.Invalid, "chain", "%.40q: want a chain id", text)
		}
	}
	if q.Has("contract") {
		return s.nameContracts(w, r, model.ChainID(chain), q["contract"])
	}
	found, err := s.Builder.Find(r.Context(), q.Get("q"), model.ChainID(chain))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, found)
}

func (s *Server) nameContracts(w http.ResponseWriter, r *http.Request, chain model.ChainID, texts []string) error {
	contracts := make([]model.Address, len(texts))
	for i, text := range texts {
		if err := contracts[i].UnmarshalText([]byte(text)); err != nil {
			return fault.At("origin/api.nameContracts", fault.Invalid, "contract", "%.60q: want 0x and 40 hex digits", text)
		}
	}
	found, err := s.Builder.Names(r.Context(), chain, contracts)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, gatebuilder.Answer{Found: found})
}

// gateOfBody reads the gate of a request {gate | video}.
func (s *Server) gateOfBody(w http.ResponseWriter, r *http.Request) (json.RawMessage, error) {
	var in struct {
		Gate  json.RawMessage `json:"gate"`
		Video model.VideoID   `json:"video"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	return s.gateIn(r, in.Gate, in.Video)
}

// describeGate answers POST /v1/gates:describe {gate | video}.
func (s *Server) describeGate(w http.ResponseWriter, r *http.Request) error {
	gate, err := s.gateOfBody(w, r)
	if err != nil {
		return err
	}
	said, err := s.Builder.Describe(r.Context(), gate)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, said)
}

// gateCount is the JSON of a count.
type gateCount struct {
	Wallets    uint64            `json:"wallets"`
	Everybody  bool              `json:"everybody,omitempty"` // the gate is public, so there is nobody to count
	Exact      bool              `json:"exact"`
	Reason     string            `json:"reason,omitempty"` // why it is not exact
	Blocks     []blockBody       `json:"blocks"`
	Counting   bool              `json:"counting"`
	Progress   float64           `json:"progress"`
	ETASeconds int64             `json:"eta_seconds,omitempty"`
	Rules      []model.RuleCount `json:"rules"`
	Sentence   string            `json:"sentence"`
}

// countGate answers POST /v1/gates:count {gate | video} with the number of wallets that would pass now.
func (s *Server) countGate(w http.ResponseWriter, r *http.Request) error {
	gate, err := s.gateOfBody(w, r)
	if err != nil {
		return err
	}
	said, err := s.Builder.Describe(r.Context(), gate)
	if err != nil {
		return err
	}
	out := gateCount{Blocks: []blockBody{}, Rules: []model.RuleCount{}, Sentence: said.Sentence, Progress: 1, Exact: true}
	if out.Everybody = len(said.Parts) == 0; out.Everybody {
		return rest.Send(w, http.StatusOK, out)
	}
	n, err := s.Builder.Count(r.Context(), gate)
	if err != nil {
		return err
	}
	out.Wallets, out.Exact, out.Reason, out.Counting, out.Progress, out.ETASeconds = n.Wallets, n.Exact, n.Reason, n.Counting, n.Progress, n.ETASeconds
	for _, b := range n.Blocks {
		out.Blocks = append(out.Blocks, bodyOf(b))
	}
	out.Rules = append(out.Rules, n.Rules...)
	return rest.Send(w, http.StatusOK, out)
}
