package edgeapi

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/rest"
)

// nonce answers POST /nonces/{nonce}: 204 to exactly one caller, 409 to all others.
func (s *Server) nonce(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		ExpiresAt time.Time `json:"expires_at"`
	}
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	if err := textfile.DecodeNewer(raw, &in); err != nil {
		return err
	}
	if err := s.Nonces.Consume(r.Context(), r.PathValue("nonce"), in.ExpiresAt); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// putVoucher answers PUT /vouchers/{voucher}. The id is a hash of the voucher.
func (s *Server) putVoucher(w http.ResponseWriter, r *http.Request) error {
	id, err := voucherID(r)
	if err != nil {
		return err
	}
	var in struct {
		Voucher model.Voucher `json:"voucher"`
		Until   time.Time     `json:"until"`
	}
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	if err := textfile.DecodeNewer(raw, &in); err != nil {
		return err
	}
	if in.Voucher.ID() != id {
		return fault.At("origin/api/edgeapi.putVoucher", fault.Invalid, "/voucher", "the voucher does not match the id in the path")
	}
	if err := s.Vouchers.KeepVoucher(r.Context(), in.Voucher, in.Until); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// getVoucher answers GET /vouchers/{voucher}.
func (s *Server) getVoucher(w http.ResponseWriter, r *http.Request) error {
	id, err := voucherID(r)
	if err != nil {
		return err
	}
	v, err := s.Vouchers.Voucher(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

func voucherID(r *http.Request) (id model.VoucherID, err error) {
	if id.UnmarshalText([]byte(r.PathValue("voucher"))) != nil || id.IsZero() {
		return id, fault.New("origin/api/edgeapi.voucherID", fault.NotFound, "no such voucher")
	}
	return id, nil
}
