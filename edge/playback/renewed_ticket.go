package playback

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// newest returns the ticket with which the session of t can continue at another edge.
func (h *Handler) newest(t model.Ticket) model.Ticket {
	if h.NewestTicket == nil {
		return t
	}
	return h.NewestTicket(t)
}

// withNewestTicket returns the request as another edge must get it.
func (a *answer) withNewestTicket(t model.Ticket) *http.Request {
	newest := a.newest(t)
	if newest == t {
		return a.r
	}
	r := a.r.Clone(a.r.Context())
	r.URL.Path, r.URL.RawPath = strings.Replace(r.URL.Path, Prefix+string(t), Prefix+string(newest), 1), ""
	return r
}
