package server

import (
	"errors"
	"net/http"
	"net/url"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
)

// openedSession is the response to a request that opens a session. HLS and Events contain the
// ticket, so a player needs nothing else.
type openedSession struct {
	model.SessionInfo
	HLS    string `json:"hls"`
	HLSAV1 string `json:"hls_av1,omitempty"`
	Events string `json:"events"`
	// Position is where a signed-in viewer's player reads and writes its position.
	Position string `json:"position,omitempty"`
	// Start lists what a player requests first, relative to HLS. It can request all of them at
	// once.
	Start []string `json:"start,omitempty"`
	// Files has the contents of the small files among them, if the player requested that.
	Files map[string][]byte `json:"files,omitempty"`
	// Edges lists others where the ticket is also valid, best first. If this edge does not
	// respond, the same paths work there.
	Edges []string `json:"edges,omitempty"`
	// Login is set if the viewer's login was renewed. Clients that use the bearer token must use this
	// one from now on; browsers already have the cookie.
	Login *signin.Renewed `json:"login,omitempty"`
}

// openSession opens a session for a viewer whom the gate admits, and responds with its ticket. It
// returns a *Denied if the gate refuses.
func (s *Server) openSession(w http.ResponseWriter, r *http.Request) error {
	video := model.VideoID(r.PathValue("video"))
	viewer, err := s.viewerOf(r, video)
	if video.IsPreview() && err != nil {
		return err
	}
	if reason := s.strandedBy(); reason != "" { // the video's facts would not arrive, or the sign-in would fail
		s.Metrics.opened("refused")
		s.refuseNewViewer(w, r, reason, viewer, video)
		return nil
	}
	awaited := s.awaitedVideo(r, video)
	if awaited != nil && r.URL.Query().Get("early") == earlyCheck {
		return s.checkEarly(w, r, awaited)
	}
	if err != nil {
		if public, unknown := s.isPublic(r, video, awaited); unknown != nil {
			return unknown // signing in does not help if the video does not exist
		} else if !public {
			return s.askForLogin(w, r, err)
		}
	}
	if err := s.watchingAt(r, &viewer); err != nil {
		return err
	}
	start, err := startOf(r.URL.Query())
	if err != nil {
		return err
	}
	if reason := s.closedToViewersOf(r, video); reason != "" {
		s.Metrics.opened("refused")
		s.refuseNewViewer(w, r, reason, viewer, video)
		return nil
	}
	// An origin that starts again may need longer for the gate than a session has to open.
	if !video.IsPreview() && awaited == nil {
		if _, err := s.Facts.Video(r.Context(), video); err != nil {
			return s.notOpened(w, err)
		}
	}
	if awaited != nil {
		opening := s.openingEarly.Add(1) - 1
		defer s.openingEarly.Add(-1)
		if !s.hasRoomToWait(int(opening)) {
			s.Metrics.opened("crowded")
			s.refuseNewViewer(w, r, "this edge is at capacity (too many viewers are waiting for a start)", viewer, video)
			return nil
		}
	}
	sentHere := viewer.Video != "" // an edge that refuses a viewer gives them a login for one video
	arrival := overload.Arrival{LastResort: sentHere || len(s.otherEdges(r)) == 0, Early: awaited != nil}
	if !s.Load.Enter(r.Context(), arrival) {
		s.Metrics.opened("crowded")
		s.refuseNewViewer(w, r, "this edge is at capacity (too many viewers are arriving at once)", viewer, video)
		return nil
	}
	defer s.Load.Entered()
	if !video.IsPreview() && !viewer.Wallet.IsZero() {
		viewer.Until = s.signin.LoginEnd(r, viewer) // the session is renewed until then
	}
	info, ticket, err := s.Sessions.Open(model.WithUserAgent(r.Context(), r.UserAgent()), video, viewer)
	var denied *Denied
	switch {
	case fault.KindOf(err) == fault.Stale && s.Load.Late():
		s.Metrics.opened("crowded")
		s.refuseNewViewer(w, r, "this edge is at capacity (no watcher answered in time)", viewer, video)
		return nil
	case errors.As(err, &denied):
		s.Metrics.opened("denied")
		return err
	case err != nil:
		return s.notOpened(w, err)
	}
	s.Metrics.opened("ok")
	s.Log.Info("session opened", zap.String("session", string(info.Session)), zap.String("video", string(video)),
		zap.String("wallet", viewer.Wallet.Short()), zap.Uint64("block", info.Block), zap.String("request_id", obs.RequestID(r.Context())))
	s.sendOpened(w, r, viewer, info, ticket, start)
	return nil
}

// sendOpened responds with a new session, and the files that its player starts with.
func (s *Server) sendOpened(w http.ResponseWriter, r *http.Request, viewer model.Viewer, info model.SessionInfo, ticket model.Ticket,
	start playback.Start,
) {
	video := model.VideoID(r.PathValue("video"))
	base, edges := s.sessionURL(r), []string(nil)
	switch {
	case video.IsPreview(): // it stays where its browser has a cookie
	case info.Upcoming: // it stays where its room is reserved
		edges = s.Siblings.ForSession(r.RemoteAddr, string(ticket))
	default:
		base, edges = s.beginAt(r, ticket, redirectKey{viewer.Wallet, video})
	}
	var first playback.First
	if !info.Upcoming {
		start.Load = start.Load && info.State == model.Active
		first = s.playback.FirstFiles(r.Context(), video, info.Session, start)
	}
	folder, self := base+playback.Prefix+string(ticket)+"/", "/v1/sessions/"+string(info.Session)
	out := openedSession{SessionInfo: info, HLS: folder + "master.m3u8", Edges: edges, Start: first.Paths, Files: first.Files,
		Login: s.signin.Renew(w, r), Events: base + self + "/events?ticket=" + url.QueryEscape(string(ticket))}
	out.Position = s.positionURL(r, viewer, video, ticket)
	if first.HasAV1 {
		out.HLSAV1 = folder + model.AV1Master
	}
	w.Header().Set("Location", self)
	reply.JSON(w, http.StatusCreated, out)
}

// askForLogin answers with why a login is needed, and with the shared address at which the viewer may have one.
func (s *Server) askForLogin(w http.ResponseWriter, r *http.Request, why error) error {
	p := fault.ProblemOf(why)
	if p.Shared = s.sharedURL(r); p.Shared == "" {
		return why
	}
	reply.Problem(w, r, p)
	return nil
}

// notOpened counts a session that could not be opened, and returns the error for its viewer.
func (s *Server) notOpened(w http.ResponseWriter, err error) error {
	kind := fault.KindOf(err)
	s.Metrics.opened(kind.String())
	if kind == fault.TooMany || kind == fault.Unavailable {
		fault.RetryWhenFull(w.Header())
	}
	return fault.Wrap("edge/server.openSession", err)
}

// isPublic reports whether anybody may watch a video without a login. It returns an error if the
// video does not exist or its facts are unavailable. awaited is nil unless the request is early.
func (s *Server) isPublic(r *http.Request, video model.VideoID, awaited *model.PublicVideo) (bool, error) {
	if awaited != nil {
		return s.opensToAll(awaited), nil
	}
	v, err := s.Facts.Video(r.Context(), video)
	if err != nil {
		return false, err
	}
	return s.opensToAll(v), nil
}

// opensToAll reports whether a video's gate admits anybody.
func (s *Server) opensToAll(v *model.PublicVideo) bool {
	g, err := s.Gate(v.Gate)
	return err == nil && g.Public
}

// denying answers with the gate's refusal if next returns one.
func (s *Server) denying(next handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		err := next(w, r)
		if denied, ok := errors.AsType[*Denied](err); ok {
			s.deny(w, r, denied)
			return nil
		}
		return err
	}
}

// ownSession returns the session in a request's path if the client has its ticket or is signed in
// with its wallet. For all other clients, the session does not exist.
func (s *Server) ownSession(r *http.Request) (model.SessionID, error) {
	id := model.SessionID(r.PathValue("session"))
	unknown := fault.New("edge/server.ownSession", fault.NotFound, "no such session")
	if t := r.URL.Query().Get("ticket"); t != "" {
		switch g, err := s.playback.Session(model.WithUserAgent(r.Context(), r.UserAgent()), model.Ticket(t)); {
		case err != nil && fault.KindOf(err) != fault.NotFound:
			return "", err
		case err == nil && g.Session == id:
			return id, nil
		}
		return "", unknown
	}
	viewer, err := s.signin.Viewer(r)
	if err != nil {
		return "", err
	}
	// A login at a customer's site does not reach the viewer's other sessions.
	if owner, err := s.Sessions.Wallet(id); err != nil || owner != viewer.Wallet || owner.IsZero() || viewer.Site != "" {
		return "", unknown
	}
	return id, nil
}

func (s *Server) sessionInfo(w http.ResponseWriter, r *http.Request) error {
	id, err := s.ownSession(r)
	if err != nil {
		return err
	}
	info, err := s.Sessions.Info(id)
	if err != nil {
		return err
	}
	reply.JSON(w, http.StatusOK, info)
	return nil
}

func (s *Server) closeSession(w http.ResponseWriter, r *http.Request) error {
	id := model.SessionID(r.PathValue("session"))
	var viewer model.Viewer
	var err error
	if t := r.URL.Query().Get("ticket"); t != "" {
		err = s.Sessions.CloseTicket(id, model.Ticket(t))
	} else if viewer, err = s.signin.Viewer(r); err == nil && viewer.Site != "" {
		err = fault.New("edge/server.closeSession", fault.NotFound, "no such session: use its ticket")
	} else if err == nil {
		err = s.Sessions.CloseAs(id, viewer)
	}
	if err == nil {
		w.WriteHeader(http.StatusNoContent)
	}
	return err
}
