package api

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/rest"
)

// finishUpgrade answers POST /v1/cluster:finishUpgrade {force}.
func (s *Server) finishUpgrade(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Force bool `json:"force"`
	}
	raw, err := rest.ReadBody(w, r)
	if err == nil && len(raw) > 0 {
		err = textfile.Decode(raw, &in)
	}
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(r.Context(), changeTime)
	defer cancel()
	out, err := s.Cluster.FinishUpgrade(ctx, in.Force)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}
