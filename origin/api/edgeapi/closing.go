package edgeapi

import (
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// closingWait is how long a request for new closings waits for one. Edges give an origin 2 s to answer.
const closingWait = time.Second

// postClosings answers POST /closings: an edge reports closed sessions and ended logins.
func (s *Server) postClosings(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var in struct {
		Closings []model.Closing `json:"closings"`
	}
	// Plain Unmarshal ignores the fields that edges of a later release add.
	if err := json.Unmarshal(raw, &in); err != nil {
		return fault.As("origin/api/edgeapi.postClosings", fault.Invalid, err)
	}
	if err := s.Closings.KeepClosings(r.Context(), in.Closings); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// getClosings answers GET /closings?generation=&seq=&from= with the closings after this cursor. If there are
// none yet, it waits for closingWait.
func (s *Server) getClosings(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/edgeapi.getClosings"
	q := r.URL.Query()
	after := model.ClosingCursor{From: q.Get("from")}
	for name, to := range map[string]*uint64{"generation": &after.Generation, "seq": &after.Seq} {
		n, err := strconv.ParseUint(q.Get(name), 10, 64)
		if err != nil {
			return fault.At(op, fault.Invalid, name, "%.40q is not a number", q.Get(name))
		}
		*to = n
	}
	s.Closings.AwaitClosings(r.Context(), after, closingWait)
	page, err := s.Closings.Closings(r.Context(), after)
	if err != nil {
		return err
	}
	page.LoginSeconds = int64(s.cfg.LoginTTL.Seconds())
	return rest.Send(w, http.StatusOK, page)
}
