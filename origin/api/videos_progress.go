package api

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// progressBody is the JSON of a progress report: times are in seconds.
type progressBody struct {
	Video   model.VideoID    `json:"video"`
	State   model.VideoState `json:"state"`
	Stage   string           `json:"stage"`
	Percent float64          `json:"percent"`
	ETA     float64          `json:"eta_seconds"`
	Reason  string           `json:"reason,omitempty"`
	Waiting string           `json:"waiting,omitempty"`
}

func progressOf(p model.Progress) progressBody {
	return progressBody{Video: p.Video, State: p.State, Stage: p.Stage, Percent: p.Percent, ETA: p.ETA.Seconds(), Reason: p.Reason,
		Waiting: p.Waiting}
}

// progress answers GET /v1/videos/{video}/progress.
func (s *Server) progress(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	now, err := s.Videos.Progress(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, progressOf(now))
}

// events answers GET /v1/videos/{video}/events with server-sent events until the client leaves: `progress` at each
// change, `ping` in between.
func (s *Server) events(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	select {
	case s.streams <- struct{}{}:
		defer func() { <-s.streams }()
		if limit := max(1, cap(s.streams)/2); IsTestKey(r.Context()) && len(s.streams) > limit { // the rest is for the team
			return fault.New("origin/api.events", fault.TooMany, "test keys can open an event stream only while fewer than %d are open: try again later", limit)
		}
	default:
		return fault.New("origin/api.events", fault.TooMany, "the limit of %d open event streams is reached", cap(s.streams))
	}
	changes, err := s.Videos.Watch(r.Context(), id)
	if err != nil {
		return err
	}
	out := stream{w: w, rc: http.NewResponseController(w)}
	if err := out.begin(""); err != nil {
		return nil // the client has left
	}
	ping := time.NewTicker(pingEvery)
	defer ping.Stop()
	for err == nil {
		select {
		case <-r.Context().Done():
			return nil
		case <-s.stop.Done():
			return nil
		case <-ping.C:
			err = out.ping("")
		case c, open := <-changes:
			if !open {
				return nil
			}
			err = out.write("event: progress\n", progressOf(c))
		}
	}
	return nil // the client has left or is too slow
}
