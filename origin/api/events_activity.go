package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/rest"
)

// Activity counts who watches; *activity.Tracker implements it.
type Activity interface {
	// Activity returns the counts of the last hours, of one video or of all.
	Activity(video model.VideoID, hours int) activity.Answer
	// WatchingAt returns how many viewers are watching at an edge.
	WatchingAt(edge model.NodeName) int
	// Erase forgets the wallet of its current viewings.
	Erase(w model.Wallet)
}

// activity answers GET /v1/activity?video=&hours=.
func (s *Server) activity(w http.ResponseWriter, r *http.Request) error {
	hours, err := rest.NumberIn(r, "hours", activity.MaxHours, activity.MaxHours, "video")
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.Activity.Activity(model.VideoID(r.URL.Query().Get("video")), hours))
}
