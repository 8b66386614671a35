package server

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/pages/calendar"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// publicVideo returns a published video, or an announced one, which has Upcoming and an empty manifest. It is for
// describing videos: media and keys use Facts, which knows only published ones.
func (s *Server) publicVideo(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	v, err := s.Facts.Video(ctx, id)
	if err == nil || fault.KindOf(err) != fault.NotFound || s.Directory == nil || id.IsPreview() {
		return v, err
	}
	shared, err := s.Directory.Announcement(ctx, id)
	if err != nil {
		return nil, err
	}
	announced := *shared
	announced.Manifest = &model.Manifest{}
	return &announced, nil
}

// publicVideos lets screens pair for announced videos too.
type publicVideos struct{ s *Server }

// Video returns a published or announced video.
func (p publicVideos) Video(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	return p.s.publicVideo(ctx, id)
}

// upcomingFacts say when an announced video starts. Both are empty for a published one.
type upcomingFacts struct {
	Upcoming  bool      `json:"upcoming,omitempty"`
	PublishAt time.Time `json:"publish_at,omitzero"` // missing if the time has passed and the video is not ready
}

func upcomingOf(u *model.Upcoming) upcomingFacts {
	if u == nil {
		return upcomingFacts{}
	}
	return upcomingFacts{true, u.At.UTC()}
}

// sendAnnouncement sends the facts of an announced video, with this edge's time for the countdown. It waits for
// missing names, because no first frame is delayed by that, and the page may not ask again for minutes.
func (s *Server) sendAnnouncement(w http.ResponseWriter, r *http.Request, v *model.PublicVideo) error {
	access, offer, err := s.accessFacts(r, v)
	if access.Pending && !wantsNames(r) {
		s.awaitNames(r)
		access, offer, err = s.accessFacts(r, v)
	}
	type announcedGate struct {
		Public bool `json:"public"`
		gateFacts
	}
	out := struct {
		videoFacts
		upcomingFacts
		Gate *announcedGate `json:"gate,omitempty"`
	}{videoFacts: s.factsOf(r.Context(), v), upcomingFacts: upcomingOf(v.Upcoming)}
	var rule json.RawMessage
	if err == nil { // it may have no gate yet
		out.Gate, out.Offer = &announcedGate{s.opensToAll(v), access}, offer
		rule = v.Gate
	}
	if v.Poster != nil {
		out.Poster, out.Blurred = posterPath(v.ID), v.Blurred
	}
	return s.shared.sendWithTime(w, r, out, rule)
}

// calendar answers GET /v1/videos/{video}/calendar.ics for an announced video whose start is known.
func (s *Server) calendar(w http.ResponseWriter, r *http.Request) error {
	v, err := s.publicVideo(r.Context(), model.VideoID(r.PathValue("video")))
	if err != nil {
		return err
	}
	if v.Upcoming == nil || v.Upcoming.At.IsZero() {
		return fault.New("edge/server.calendar", fault.NotFound, "this video has started, or has no start time")
	}
	event := calendar.Event{UID: string(v.ID) + "@streamgate", Title: v.Title, Description: v.Description,
		URL: s.pageURL(r) + "/watch/" + string(v.ID), Start: v.Upcoming.At}
	h := w.Header()
	h.Set("Content-Type", "text/calendar; charset=utf-8")
	h.Set("Content-Disposition", `attachment; filename="`+string(v.ID)+`.ics"`)
	h.Set("Cache-Control", "no-store")
	_, _ = w.Write(event.File(time.Now())) // the client may be gone
	return nil
}
