package api

import (
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// Sessions is what all edges together report about a video's sessions.
type Sessions struct {
	Sessions []Session
	// Missing are the edges that did not answer. Truncated are those that have more sessions than they listed.
	Missing, Truncated []model.NodeName
}

// Session is a viewer's session on some edge.
type Session struct {
	model.SessionInfo
	Wallet model.Wallet `json:"wallet"`
}

// sessions answers GET /v1/videos/{video}/sessions.
func (s *Server) sessions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if _, err := s.Videos.Get(r.Context(), id); err != nil {
		return err
	}
	all, err := s.Cluster.Sessions(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.ListWith(w, r, "sessions", all.Sessions, func(s Session) string { return string(s.Session) },
		map[string]any{"missing": names(all.Missing), "truncated": names(all.Truncated)})
}

// names sorts nodes and removes duplicates. The result is never nil: in JSON an empty list is [], not null.
func names(nodes []model.NodeName) []model.NodeName {
	out := append([]model.NodeName{}, nodes...)
	slices.Sort(out)
	return slices.Compact(out)
}
