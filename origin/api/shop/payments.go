package shop

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/rest"
)

// getPayments answers GET /v1/payments. The field chains is empty if nobody pays for passes.
func (s *Handlers) getPayments(w http.ResponseWriter, _ *http.Request) error {
	report := paystatus.Report{Chains: []paystatus.Status{}}
	if s.Passes != nil {
		report = s.Passes.Payments.Status()
	}
	return rest.Send(w, http.StatusOK, report)
}
