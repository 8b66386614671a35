package server

import (
	"errors"
	"net/http"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Values of the query parameter "early", which concerns only announced videos.
const (
	earlyCheck   = "true"    // only ask what the gate will decide
	earlySession = "session" // open a session that waits for the start
)

// awaitedVideo returns the announced video for which a session request is early, or nil.
func (s *Server) awaitedVideo(r *http.Request, id model.VideoID) *model.PublicVideo {
	if early := r.URL.Query().Get("early"); early != earlyCheck && early != earlySession {
		return nil
	}
	v, err := s.publicVideo(r.Context(), id)
	if err != nil || v.Upcoming == nil || len(v.Gate) == 0 {
		return nil
	}
	return v
}

// checkEarly refuses a viewer as the video would if it were published, so that they can sign in and get a pass
// beforehand. A viewer whom the gate admits gets the problem "upcoming". No session is opened.
func (s *Server) checkEarly(w http.ResponseWriter, r *http.Request, v *model.PublicVideo) error {
	viewer, err := s.signin.Viewer(r)
	if !s.opensToAll(v) {
		if err != nil {
			return s.askForLogin(w, r, err)
		}
		if err := s.watchingAt(r, &viewer); err != nil {
			return err
		}
		err := s.Rights.MayWatch(r.Context(), v.ID, viewer.Wallet, nil)
		if denied, ok := errors.AsType[*Denied](err); ok {
			return &Denied{Verdict: denied.Verdict, Receipt: model.Receipt{Wallet: viewer.Wallet}}
		} else if err != nil {
			return err
		}
	}
	upcoming := fault.New("edge/server.checkEarly", fault.Upcoming, "the gate admits you, but the video has not started")
	out := refusal{Wallet: viewer.Wallet, Problem: fault.ProblemOf(upcoming)}
	reply.ProblemWith(w, r, &out.Problem, &out)
	return nil
}

// hasRoomToWait reports whether this edge can serve one more waiting viewer at the start, after those whose sessions
// are being opened. Waiting viewers get at most half of the sessions, so others always find room.
func (s *Server) hasRoomToWait(opening int) bool {
	return opening < s.Load.RoomToWait(s.Sessions.Waiting()) && !s.Sessions.Crowded()
}
