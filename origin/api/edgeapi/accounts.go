package edgeapi

import (
	"encoding/json"
	"io"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// accounts answers POST /accounts: another origin sends members and keys that have changed, and gets
// all that this origin knows.
func (s *Server) accounts(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/edgeapi.accounts"
	if !tlsutil.PeerHas(r.TLS, model.OriginRole) {
		return fault.New(op, fault.Forbidden, "only origins may request this")
	}
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, account.MaxRecords))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	var in account.Records
	// Plain Unmarshal ignores the fields that origins of a later release add.
	if err := json.Unmarshal(raw, &in); err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	out, err := s.Accounts.Exchange(in)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}
