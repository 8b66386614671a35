package api

import (
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/statistics"
	"github.com/streamgate/streamgate/origin/rest"
)

// Activity counts who watches; *activity.Tracker implements it.
type Activity interface {
	// Activity returns the counts of the last hours, of one video or of all.
	Activity(video model.VideoID, hours int) activity.Answer
}

// Statistics keeps sums for each video and day; *statistics.Store implements it.
type Statistics interface {
	Read(id model.VideoID, days int, segments []time.Duration) (statistics.Statistics, error)
	Erase(id model.VideoID) error
}

// defaultDays is the period of statistics if the request names none.
const defaultDays = 28

// activity answers GET /v1/activity?video=&hours=.
func (s *Server) activity(w http.ResponseWriter, r *http.Request) error {
	hours, err := numberIn(r, "hours", activity.MaxHours, activity.MaxHours, "video")
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.Activity.Activity(model.VideoID(r.URL.Query().Get("video")), hours))
}

// numberIn reads a query parameter from 1 to most, or returns def if it is missing. It refuses all parameters
// but this one and those in others.
func numberIn(r *http.Request, name string, most, def int, others ...string) (int, error) {
	const op = "origin/api.numberIn"
	for given := range r.URL.Query() {
		if given != name && !slices.Contains(others, given) {
			return 0, fault.At(op, fault.Invalid, given, "unknown parameter")
		}
	}
	text := r.URL.Query().Get(name)
	if text == "" {
		return def, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > most {
		return 0, fault.At(op, fault.Invalid, name, "%.20q: want 1 to %d", text, most)
	}
	return n, nil
}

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

// eraseEvents answers DELETE /v1/events?wallet=.
func (s *Server) eraseEvents(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.eraseEvents"
	text := r.URL.Query().Get("wallet")
	var who model.Wallet
	if err := who.UnmarshalText([]byte(text)); err != nil || len(r.URL.Query()) > 1 {
		return fault.At(op, fault.Invalid, "wallet", "%.60q: want 0x and 40 hex digits, and no other parameter", text)
	}
	n, err := s.Events.Erase(r.Context(), who)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]int{"deleted": n})
}
