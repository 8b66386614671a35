package playback

import (
	"net/http"

	"github.com/streamgate/streamgate/edge/reply"
)

// TurnAway answers a player's request without serving it: with a redirect to another edge or, if edge is empty, with the
// error. It counts the request as ServeHTTP does.
func (h *Handler) TurnAway(w http.ResponseWriter, r *http.Request, edge string, err error) {
	ticket, o, _ := parsePath(r.URL.Path) // the other edge refuses a wrong path
	a := &answer{Handler: h, w: w, r: r, object: o}
	r.Pattern = o.route()
	if edge == "" {
		a.finish("", err)
		return
	}
	reply.Redirect(w, a.withNewestTicket(ticket), edge)
	a.finish("moved", nil)
}
