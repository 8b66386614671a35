package shop

import (
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// stopRenewals answers POST /v1/passes/{contract}:stopRenewals.
func (s *Handlers) stopRenewals(w http.ResponseWriter, r *http.Request, c passes.Collection) error {
	members, err := s.Cards.StopRenewals(c.Contract)
	if err != nil {
		return err
	}

	notePass(r, c.Contract, "members", strconv.Itoa(members))
	return rest.Send(w, http.StatusAccepted, map[string]int{"stopping": members})
}
