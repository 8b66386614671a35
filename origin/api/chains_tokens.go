package api

import (
	"encoding/base64"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/rest"
)

// blockBody is the block at which a list is valid. The index keeps hash and
// time of recent blocks only, so both may be missing.
type blockBody struct {
	Chain  model.ChainID `json:"chain_id"`
	Number uint64        `json:"block_number"`
	Hash   *model.Hash   `json:"block_hash,omitempty"`
	Time   *time.Time    `json:"block_time,omitempty"`
}

func bodyOf(b model.BlockRef) blockBody {
	out := blockBody{Chain: b.Chain, Number: b.Number}
	if !b.Hash.IsZero() {
		out.Hash = &b.Hash
	}
	if !b.Time.IsZero() {
		out.Time = &b.Time
	}
	return out
}

// indexQuery reads the parameters that all index routes have: chain, contract, block and page. The contract is in the
// path or a parameter.
func indexQuery(r *http.Request, list string, params ...string) (model.IndexQuery, error) {
	const op = "origin/api.indexQuery"
	q := model.IndexQuery{List: list}
	size, page, err := rest.PageQuery(r, append(params, "chain", "block")...)
	if err != nil {
		return q, err
	}
	q.Limit = size
	if q.After, err = base64.RawURLEncoding.DecodeString(page); err != nil {
		return q, fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
	}
	in := r.URL.Query()
	chain, err := strconv.ParseUint(in.Get("chain"), 10, 64)
	if err != nil || chain == 0 {
		return q, fault.At(op, fault.Invalid, "chain", "want a chain id")
	}
	q.Chain = model.ChainID(chain)
	contract := r.PathValue("contract")
	if contract == "" {
		contract = in.Get("contract")
	}
	if q.Contract, err = evm.ParseAddress(contract); err != nil {
		return q, fault.At(op, fault.Invalid, "contract", "%s", fault.Detail(err))
	}
	if b := in.Get("block"); b != "" {
		n, err := strconv.ParseUint(b, 10, 63)
		if err != nil {
			return q, fault.At(op, fault.Invalid, "block", "want a block number")
		}
		q.Block = &n
	}
	return q, nil
}

// tokenID checks a token id from the path or a parameter.
func tokenID(field, s string) (string, error) {
	const most = 78 // digits of 2^256-1
	ok := s != "" && len(s) <= most
	for _, c := range []byte(s) {
		ok = ok && c >= '0' && c <= '9'
	}
	if !ok {
		return "", fault.At("origin/api.tokenID", fault.Invalid, field, "want a token id in decimal")
	}
	return s, nil
}

// indexed answers with a page of the index: the rows, the block at which they are valid, and the
// index's progress.
func (s *Server) indexed(w http.ResponseWriter, r *http.Request, q model.IndexQuery, name string, rows func(model.IndexPage) any) error {
	page, err := s.Cluster.Index(r.Context(), q)
	if err != nil {
		return err
	}
	body := map[string]any{name: rows(page), "at": bodyOf(page.At), "index": page.State}
	if len(page.Next) > 0 {
		body["next_page_token"] = base64.RawURLEncoding.EncodeToString(page.Next)
	}
	return rest.Send(w, http.StatusOK, body)
}

func movements(p model.IndexPage) any { return append([]model.Movement{}, p.Movements...) }

// holders answers GET /v1/contracts/{contract}/holders?chain=&token_id=&block=.
func (s *Server) holders(w http.ResponseWriter, r *http.Request) error {
	q, err := indexQuery(r, model.ListHolders, "token_id")
	if err == nil && r.URL.Query().Has("token_id") {
		q.Token, err = tokenID("token_id", r.URL.Query().Get("token_id"))
	}
	if err != nil {
		return err
	}
	return s.indexed(w, r, q, "holders", func(page model.IndexPage) any { return append([]model.Holding{}, page.Holdings...) })
}

// holderHistory answers GET /v1/contracts/{contract}/holders/{wallet}/history?chain=&block=.
func (s *Server) holderHistory(w http.ResponseWriter, r *http.Request) error {
	q, err := indexQuery(r, model.ListHistory)
	if err == nil {
		q.Wallet, err = rest.WalletOf("wallet", r.PathValue("wallet"))
	}
	if err != nil {
		return err
	}
	if q.Wallet.IsZero() {
		return fault.At("origin/api.holderHistory", fault.Invalid, "wallet", "the zero address has no history")
	}
	return s.indexed(w, r, q, "history", movements)
}

// transfers answers GET /v1/contracts/{contract}/transfers?chain=&block=.
func (s *Server) transfers(w http.ResponseWriter, r *http.Request) error {
	q, err := indexQuery(r, model.ListTransfers)
	if err != nil {
		return err
	}
	return s.indexed(w, r, q, "transfers", movements)
}

// tokens answers GET /v1/tokens?chain=&contract=&owner=&block=.
func (s *Server) tokens(w http.ResponseWriter, r *http.Request) error {
	q, err := indexQuery(r, model.ListTokens, "contract", "owner")
	if owner := r.URL.Query().Get("owner"); err == nil && owner != "" {
		q.Wallet, err = rest.WalletOf("owner", owner)
	}
	if err != nil {
		return err
	}
	return s.indexed(w, r, q, "tokens", func(page model.IndexPage) any {
		out := []Token{}
		for _, h := range page.Holdings {
			out = append(out, Token{TokenRef: model.TokenRef{Chain: q.Chain, Contract: q.Contract, ID: h.Token}, Owner: h.Wallet, Block: page.At.Number})
		}
		return out
	})
}

// tokenHistory answers GET /v1/tokens/{token}/history?chain=&contract=&block=.
func (s *Server) tokenHistory(w http.ResponseWriter, r *http.Request) error {
	q, err := indexQuery(r, model.ListHistory, "contract")
	if err == nil {
		q.Token, err = tokenID("token", r.PathValue("token"))
	}
	if err != nil {
		return err
	}
	return s.indexed(w, r, q, "history", movements)
}

// Token is a token and its holder at a block.
type Token struct {
	model.TokenRef
	Owner model.Wallet `json:"owner"`
	Block uint64       `json:"block_number"`
}
