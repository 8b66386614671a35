package server

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// verdictWait is how long a request waits for the verdict on a new release. Players buffer about as much.
const verdictWait = 10 * time.Second

// Standing tells whether this release may serve viewers. Safe for concurrent use.
type Standing interface {
	// Trial returns the state, and a channel that is closed when it changes.
	Trial() (model.Trial, <-chan struct{})
}

// followStanding keeps s.inService up to date until ctx ends. When a release in service fails, it closes all connections,
// which cuts the responses under way and lets a balancer choose another edge.
func (s *Server) followStanding(ctx context.Context) {
	for was := model.TrialStage(""); ; {
		trial, changed := s.Standing.Trial()
		s.inService.Store(trial.Stage.InService())
		if trial.Stage == model.TrialFailed && was.InService() { // otherwise it has sent no video, and its redirects must arrive
			s.connections.CloseAll()
		}
		was = trial.Stage
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// whileInService keeps viewers from a release that has not passed its trial. They go to another edge, as in a drain. If
// there is none, they wait for the verdict.
func (s *Server) whileInService(next http.Handler) http.Handler {
	if s.Standing == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.inService.Load() || r.URL.Path == "/healthz" || r.URL.Path == "/readyz" || s.awaitService(w, r) {
			next.ServeHTTP(w, r)
		}
	})
}

// awaitService returns true once a request may be served here. Otherwise it has answered the request.
func (s *Server) awaitService(w http.ResponseWriter, r *http.Request) bool {
	timeout := time.NewTimer(cmp.Or(s.cfg.verdictWait, verdictWait))
	defer timeout.Stop()
	for {
		edgesChanged := s.Siblings.Changed()
		trial, changed := s.Standing.Trial()
		if trial.Stage.InService() {
			if r.ContentLength != 0 { // the wait must not use up the time for the body
				_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(reply.BodyTimeout))
			}
			return true
		}
		if edge := s.edgeInService(r); edge != "" && !isSharedContent(r) {
			if !opensSession(r) && !strings.HasPrefix(r.URL.Path, playback.Prefix) {
				return true // pages, logins and push streams lead the viewer to the other edge
			}
			s.turnAway(w, r, edge)
			return false
		}
		if trial.Stage == model.TrialWaiting {
			select {
			case <-changed:
				continue
			case <-edgesChanged:
				continue
			case <-timeout.C:
			case <-s.stopping.Done():
			case <-r.Context().Done():
			}
		}
		s.turnAway(w, r, "")
		return false
	}
}

// edgeInService returns another edge that can take the viewer, "" if there is none with a URL of its own.
func (s *Server) edgeInService(r *http.Request) string {
	edges := s.Siblings.ForSession(r.RemoteAddr, string(ticketOf(r.URL)))
	if opensSession(r) {
		edges = s.otherEdges(r)
	}
	if i := slices.IndexFunc(edges, func(e string) bool { return e != s.cfg.PublicURL }); i >= 0 {
		return edges[i]
	}
	return ""
}

// turnAway sends a viewer to another edge, or refuses the request if edge is empty.
func (s *Server) turnAway(w http.ResponseWriter, r *http.Request, edge string) {
	const reason = "this edge is starting, or its release has not passed its trial"
	err := fault.New("edge/server", fault.Unavailable, "%s: try again soon", reason)
	if r.ProtoMajor < 3 {
		w.Header().Set("Connection", "close") // a balancer may choose another edge next time
	}
	switch {
	case strings.HasPrefix(r.URL.Path, playback.Prefix):
		s.playback.TurnAway(w, r, edge, err)
	case opensSession(r):
		video := videoOf(r.URL)
		viewer, _ := s.viewerOf(r, video) // without a login, there is none to pass on
		s.Metrics.opened("refused")
		s.refuseNewViewer(w, r, reason, viewer, video)
	default:
		reply.Refuse(w, r, err, s.Log)
	}
}

func opensSession(r *http.Request) bool {
	return r.Method == http.MethodPost && strings.HasPrefix(r.URL.Path, "/v1/videos/") && strings.HasSuffix(r.URL.Path, "/sessions")
}

// isSharedContent reports whether a request is for content that needs no ticket. A CDN would keep wrong bytes.
func isSharedContent(r *http.Request) bool {
	return strings.HasPrefix(r.URL.Path, playback.SegmentPrefix) || strings.HasPrefix(r.URL.Path, "/ipfs/")
}
