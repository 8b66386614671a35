package api

import (
	"net/http"

	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/customers"
)

// traceBody is a trace with what the origin knows about the wallets that it names.
type traceBody struct {
	leaks.Trace
	Matches []traceMatch `json:"matches"`
}

type traceMatch struct {
	leaks.Match
	customers.Identity
}

// startTrace answers POST /v1/videos/{video}/traces {size_bytes}.
func (s *Server) startTrace(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	var in struct {
		Size int64 `json:"size_bytes"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	t, err := s.Traces.Start(r.Context(), id, in.Size, account.CallerOf(r.Context()).Actor())
	if err != nil {
		return err
	}
	rest.NoteDetail(r, map[string]string{"trace": t.ID})
	w.Header().Set("Location", "/v1/videos/"+string(id)+"/traces/"+t.ID)
	return s.sendTrace(w, r, http.StatusCreated, t)
}

// putTraceCopy answers PUT /v1/videos/{video}/traces/{trace}/copy?offset=, whose body is a piece of the copy.
func (s *Server) putTraceCopy(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	var offset int64
	if text := r.URL.Query().Get("offset"); text != "" {
		if offset, err = parseBytes("offset", text); err != nil {
			return err
		}
	}
	rc := http.NewResponseController(w)
	t, err := s.Traces.Receive(id, r.PathValue("trace"), offset, &stallReader{r.Body, rc})
	if err != nil {
		return err
	}
	return s.sendTrace(&stallWriter{w, rc}, r, http.StatusOK, t)
}

// getTrace answers GET /v1/videos/{video}/traces/{trace}.
func (s *Server) getTrace(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	t, err := s.Traces.Get(id, r.PathValue("trace"))
	if err != nil {
		return err
	}
	return s.sendTrace(w, r, http.StatusOK, t)
}

// deleteTrace answers DELETE /v1/videos/{video}/traces/{trace}.
func (s *Server) deleteTrace(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if err := s.Traces.Delete(r.Context(), id, r.PathValue("trace")); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

func (s *Server) sendTrace(w http.ResponseWriter, r *http.Request, status int, t leaks.Trace) error {
	out := traceBody{Trace: t, Matches: []traceMatch{}}
	if len(t.Matches) == 0 || account.CallerOf(r.Context()).Test { // customers and names are live data
		for _, m := range t.Matches {
			out.Matches = append(out.Matches, traceMatch{Match: m})
		}
		return rest.Send(w, status, out)
	}

	all, err := s.Customers.Current(r.Context(), shop.PagePatience)
	if err != nil {
		return err
	}
	for _, m := range t.Matches {
		identity, err := s.Customers.Identify(all, m.Wallet)
		if err != nil {
			return err
		}
		out.Matches = append(out.Matches, traceMatch{m, identity})
	}
	return rest.Send(w, status, out)
}
