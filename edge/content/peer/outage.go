package peer

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	maxBodyBytes = 1 << 20
	bodyTimeout  = 10 * time.Second
)

// Outage is what edges do for each other while no origin answers. All fields are required.
type Outage struct {
	// Silent reports whether origins have stopped answering this edge.
	Silent   func() bool
	SignOuts func([]model.Closing) error
	Vouchers Vouchers
	UseCode  func(id string) error
	Leased   func() []model.VideoID
}

// Vouchers has this edge's copies of vouchers.
type Vouchers interface {
	Put(v model.VoucherCopy) error
	Get(id model.VoucherID) (model.VoucherCopy, error)
}

func (o *Outage) addRoutes(mux *http.ServeMux) {
	mux.HandleFunc("POST /closings", forEdges(o.signOuts))
	mux.HandleFunc("PUT /vouchers/{voucher}", forEdges(o.putVoucher))
	mux.HandleFunc("GET /vouchers/{voucher}", forEdges(o.getVoucher))
	mux.HandleFunc("POST /codes/{code}", forEdges(func(r *http.Request) (any, error) { return nil, o.UseCode(r.PathValue("code")) }))
	mux.HandleFunc("GET /leased", forEdges(func(*http.Request) (any, error) { return o.Leased(), nil }))
}

// forEdges sends an edge the result of answer as JSON, or 204 for nil. It refuses all other nodes.
func forEdges(answer func(*http.Request) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.TLS == nil || !tlsutil.IsEdge(r.TLS) {
			fault.WriteProblem(w, fault.ProblemOf(fault.New("edge/content/peer", fault.Forbidden, "only edges may make this request")))
			return
		}
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(bodyTimeout)) // both protocols support it
		r.Body = http.MaxBytesReader(w, r.Body, maxBodyBytes)

		switch out, err := answer(r); {
		case err != nil:
			fault.WriteProblem(w, fault.ProblemOf(err))
		case out == nil:
			w.WriteHeader(http.StatusNoContent)
		default:
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(out) // fails only if the other edge is gone
		}
	}
}

func (o *Outage) signOuts(r *http.Request) (any, error) {
	var in struct{ Closings []model.Closing }
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		return nil, fault.As("edge/content/peer.signOuts", fault.Invalid, err)
	}
	return nil, o.SignOuts(in.Closings)
}

// putVoucher stores a voucher under its hash, whatever the path says.
func (o *Outage) putVoucher(r *http.Request) (any, error) {
	var in model.VoucherCopy
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		return nil, fault.As("edge/content/peer.putVoucher", fault.Invalid, err)
	}
	return nil, o.Vouchers.Put(in)
}

func (o *Outage) getVoucher(r *http.Request) (any, error) {
	var id model.VoucherID
	if err := id.UnmarshalText([]byte(r.PathValue("voucher"))); err != nil {
		return nil, fault.As("edge/content/peer.getVoucher", fault.Invalid, err)
	}
	return o.Vouchers.Get(id)
}
