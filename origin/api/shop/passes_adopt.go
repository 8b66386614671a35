package shop

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

// adoptPasses answers POST /v1/passes:adopt {contract, transaction, lasts_seconds, supply}.
func (s *Handlers) adoptPasses(w http.ResponseWriter, r *http.Request) (err error) {
	const op = "origin/api/shop.adoptPasses"
	if err := s.whoPays(); err != nil {
		return err
	}

	var in struct {
		Contract    string  `json:"contract"`
		Transaction string  `json:"transaction"`
		Lasts       *int64  `json:"lasts_seconds"`
		Supply      *uint64 `json:"supply"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	request := adoption.Request{By: account.CallerOf(r.Context()).Actor()}
	if in.Contract != "" {
		if request.Contract, err = evm.ParseAddress(in.Contract); err != nil {
			return fault.At(op, fault.Invalid, "/contract", "%s", fault.Detail(err))
		}
	}
	if in.Transaction != "" && request.Transaction.UnmarshalText([]byte(in.Transaction)) != nil {
		return fault.At(op, fault.Invalid, "/transaction", "%.80q: want 0x and 64 hex digits", in.Transaction)
	}

	c, err := s.Passes.Collections.Adopt(r.Context(), request, in.Lasts, in.Supply)
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"contract": c.Contract.String()})
	return rest.Send(w, http.StatusOK, s.collectionOf(c))
}
