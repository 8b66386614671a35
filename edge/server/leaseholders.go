package server

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Leaseholders knows where a video plays while no origin answers and this edge lacks its keys. No method may block.
type Leaseholders interface {
	// Any reports whether there is such a video. It is called for each request.
	Any() bool
	// Of and OfTicket return the URLs of other edges, or none if the viewer should stay.
	Of(video model.VideoID) []string
	OfTicket(t model.Ticket) []string
}

// referral sends a request to one of the edges.
type referral func(w http.ResponseWriter, r *http.Request, edges []string)

// referToLeaseholders sends viewers to an edge that can play their video, by the means that a draining edge uses.
func (s *Server) referToLeaseholders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if refer, edges := s.referralFor(r); len(edges) > 0 {
			refer(w, r, edges)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// isReferred reports whether a request is sent elsewhere. Any page may read that: without the video's facts, this edge does
// not know its sites, and the other edge checks them.
func (s *Server) isReferred(r *http.Request) bool {
	_, edges := s.referralFor(r)
	return len(edges) > 0
}

// referralFor returns no edges for a request that is served here.
func (s *Server) referralFor(r *http.Request) (_ referral, edges []string) {
	if s.Leaseholders == nil || !s.Leaseholders.Any() || r.Method == http.MethodDelete { // any edge can close a session
		return nil, nil
	}
	path := r.URL.Path

	if ticket := ticketOf(r.URL); ticket != "" {
		edges = s.Leaseholders.OfTicket(ticket)
		switch {
		case strings.HasPrefix(path, playback.Prefix):
			return redirectToFirst, edges
		case strings.HasSuffix(path, "/events"):
			return moveToFirst, edges
		}
		return s.refuseWithoutKeys, edges
	}
	if video, isFrame := strings.CutPrefix(path, "/embed/"); isFrame {
		return redirectToFirst, s.Leaseholders.Of(model.VideoID(video))
	}

	video := videoOf(r.URL)
	switch strings.TrimPrefix(path, "/v1/videos/"+string(video)) {
	case "":
		return redirectToFirst, s.Leaseholders.Of(video)
	case "/sessions":
		return s.refuseWithoutKeys, s.Leaseholders.Of(video)
	}
	return nil, nil
}

func redirectToFirst(w http.ResponseWriter, r *http.Request, edges []string) {
	reply.Redirect(w, r, edges[0])
}

func moveToFirst(w http.ResponseWriter, _ *http.Request, edges []string) {
	_ = newEventStream(w).event("move", moveEvent{To: edges[0], Edges: edges}) // the client may be gone
}

// refuseWithoutKeys names the edges. A viewer who wants a new session also gets a login for them.
func (s *Server) refuseWithoutKeys(w http.ResponseWriter, r *http.Request, edges []string) {
	p := fault.ProblemOf(fault.New("edge/server", fault.Unavailable, "this edge cannot play the video right now: use %s", edges[0]))
	p.Edges = edges

	if video := videoOf(r.URL); video != "" && r.Method == http.MethodPost { // other methods are not checked for CSRF
		s.Metrics.opened("refused")
		if viewer, err := s.signin.ViewerOf(r, video); err == nil {
			p.Token = s.signin.Elsewhere(viewer, video)
		}
	}
	reply.Problem(suppressing(w, r), r, p)
}
