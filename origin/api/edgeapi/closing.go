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

// getClosings answers GET /closings?generation=&seq=&from=&last= with the closings after this cursor. If there are
// none yet, it waits for closingWait.
func (s *Server) getClosings(w http.ResponseWriter, r *http.Request) error {
	after, err := closingCursorOf(r)
	if err != nil {
		return err
	}

	s.Closings.AwaitClosings(r.Context(), after, closingWait)
	page, err := s.Closings.Closings(r.Context(), after)
	if err != nil {
		return err
	}
	return s.sendClosings(w, after, page)
}

// getLongList answers GET /facts/closings, with the same query, for an edge that is in the middle of the list.
func (s *Server) getLongList(w http.ResponseWriter, r *http.Request) error {
	at, err := closingCursorOf(r)
	if err != nil {
		return err
	}

	page, err := s.Closings.LongList(r.Context(), at)
	if err != nil {
		return err
	}
	return s.sendClosings(w, at, page)
}

// sendClosings packs the page for an edge that has a cursor. Every edge gets every closing, so
// at a million viewers their JSON would take half of a gigabit link.
func (s *Server) sendClosings(w http.ResponseWriter, after model.ClosingCursor, page model.ClosingPage) error {
	if after.Last != "" {
		for _, c := range page.Closings {
			page.Packed = page.Packed.Append(c)
		}
		page.Closings = nil
	}

	page.LoginSeconds = int64(s.cfg.LoginTTL.Seconds())
	return rest.Send(w, http.StatusOK, page)
}

func closingCursorOf(r *http.Request) (model.ClosingCursor, error) {
	q := r.URL.Query()
	at := model.ClosingCursor{From: q.Get("from"), Last: q.Get("last")}
	for name, to := range map[string]*uint64{"generation": &at.Generation, "seq": &at.Seq} {
		n, err := strconv.ParseUint(q.Get(name), 10, 64)
		if err != nil {
			return at, fault.At("origin/api/edgeapi.closingCursorOf", fault.Invalid, name, "%.40q is not a number", q.Get(name))
		}
		*to = n
	}
	return at, nil
}
