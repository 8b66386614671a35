package edgeapi

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// pairingWait is how long a request for a change of a pairing waits for one. Edges give an origin 2 s
// to answer.
const pairingWait = time.Second

// Pairings keeps the pairings of screens and phones; *pairing.Registry implements it.
type Pairings interface {
	Add(p model.Pairing) error
	Find(code, network string) (model.Pairing, error)
	Await(ctx context.Context, code string, after int)
	Change(p model.Pairing) error
}

// canPair answers GET /pairings. Edges of release 0.6 ask every origin before they add a pairing.
func (s *Server) canPair(w http.ResponseWriter, _ *http.Request) error {
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// addPairing answers POST /pairings: a screen waits for a phone.
func (s *Server) addPairing(w http.ResponseWriter, r *http.Request) error {
	return s.keepPairing(w, r, s.Pairings.Add)
}

// changePairing answers PUT /pairings/{code}.
func (s *Server) changePairing(w http.ResponseWriter, r *http.Request) error {
	return s.keepPairing(w, r, func(p model.Pairing) error {
		if p.Code != r.PathValue("code") {
			return fault.At("origin/api/edgeapi.changePairing", fault.Invalid, "/code", "the code differs from the one in the path")
		}
		return s.Pairings.Change(p)
	})
}

func (s *Server) keepPairing(w http.ResponseWriter, r *http.Request, keep func(model.Pairing) error) error {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var p model.Pairing
	// Plain Unmarshal ignores the fields that edges of a later release add.
	if err := json.Unmarshal(raw, &p); err != nil {
		return fault.As("origin/api/edgeapi.keepPairing", fault.Invalid, err)
	}
	if err := keep(p); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// getPairing answers GET /pairings/{code}?after=&network=. With after, it waits for up to pairingWait
// until the pairing has a later version.
func (s *Server) getPairing(w http.ResponseWriter, r *http.Request) error {
	q, code := r.URL.Query(), r.PathValue("code")
	if text := q.Get("after"); text != "" {
		after, err := strconv.Atoi(text)
		if err != nil {
			return fault.At("origin/api/edgeapi.getPairing", fault.Invalid, "after", "%.40q is not a number", text)
		}
		ctx, cancel := context.WithTimeout(r.Context(), pairingWait)
		defer cancel()
		s.Pairings.Await(ctx, code, after)
	}
	p, err := s.Pairings.Find(code, q.Get("network"))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, p)
}
