package api

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/statistics"
	"github.com/streamgate/streamgate/origin/rest"
)

// Statistics keeps sums for each video and day; *statistics.Store implements it.
type Statistics interface {
	Read(id model.VideoID, days int, segments []time.Duration) (statistics.Statistics, error)
	Erase(id model.VideoID) error
}

// defaultDays is the period of statistics if the request names none.
const defaultDays = 28

// videoStatistics answers GET /v1/videos/{video}/statistics?days=.
func (s *Server) videoStatistics(w http.ResponseWriter, r *http.Request) error {
	days, err := numberIn(r, "days", statistics.MaxDays, defaultDays)
	if err != nil {
		return err
	}
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	out, err := s.Statistics.Read(id, days, segmentsOf(v.Manifest))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// segmentsOf returns the lengths of a video's segments. They are the same in all renditions.
func segmentsOf(m *model.Manifest) (out []time.Duration) {
	if m == nil {
		return nil
	}
	for _, r := range m.Renditions {
		if r.Kind == model.VideoRendition {
			for _, s := range r.Segments {
				out = append(out, s.Duration)
			}
			return out
		}
	}
	return nil
}

// eraseStatistics answers DELETE /v1/videos/{video}/statistics.
func (s *Server) eraseStatistics(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if _, err := s.Videos.Get(r.Context(), id); err != nil {
		return err
	}
	return noContent(w, s.Statistics.Erase(id))
}
