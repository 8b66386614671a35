package server

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

const positionsPrefix = "/v1/library/positions/"

// Positions has where viewers stopped; a *position.Relay is one. It may lose any of them. Safe for concurrent use.
type Positions interface {
	Note(p model.Position)
	Read(ctx context.Context, q model.PositionQuery) []model.Position
}

// Tickets decrypts and checks tickets. It fails with NotFound for anything else.
type Tickets interface {
	Open(t model.Ticket) (ticket.Claims, error)
}

// positionFacts has an age instead of a time, because the clock of the viewer's device may be wrong.
type positionFacts struct {
	Video    model.VideoID `json:"video"`
	Seconds  float64       `json:"position_seconds"`
	Duration float64       `json:"duration_seconds"`
	Age      float64       `json:"age_seconds"`
}

// positionURL returns where a new session reads and writes its position, "" if it has none.
func (s *Server) positionURL(r *http.Request, viewer model.Viewer, video model.VideoID, t model.Ticket) string {
	if s.Positions == nil || viewer.Wallet.IsZero() || video.IsPreview() {
		return ""
	}
	return s.sessionURL(r) + positionsPrefix + url.PathEscape(string(video)) + "?ticket=" + url.QueryEscape(string(t))
}

// ticketClaims decrypts the ticket of a request for a position. It does not look for the session: a page that unloads
// closes that while its last position is on the way.
func (s *Server) ticketClaims(r *http.Request) (ticket.Claims, error) {
	if s.Positions == nil {
		return ticket.Claims{}, fault.New("edge/server.ticketClaims", fault.NotFound, "this edge keeps no positions")
	}
	return s.Tickets.Open(s.Sessions.NewestTicket(model.Ticket(r.URL.Query().Get("ticket"))))
}

// positionOwner returns the claims of a ticket that may read and write the position in a request's path. A ticket proves
// that the gate has admitted its wallet, and stays with that wallet when somebody else signs in on the same browser.
func (s *Server) positionOwner(r *http.Request) (ticket.Claims, error) {
	const op = "edge/server.positionOwner"
	c, err := s.ticketClaims(r)
	switch {
	case err != nil:
		return c, fault.Wrap(op, err)
	case !time.Now().Before(c.Expires) || s.Sessions.SignedOut(c.Session.Login()):
		return c, fault.New(op, fault.Unauthorized, "the ticket has expired, or its login was signed out: open a new session")
	case c.Wallet.IsZero() || c.Video.IsPreview() || string(c.Video) != r.PathValue("video"):
		return c, fault.New(op, fault.Forbidden, "want the ticket of a signed-in viewer of this video")
	}
	return c, nil
}

// resumable returns the facts of a video that can have positions. It returns nil for a show, and if they are unavailable.
func (s *Server) resumable(ctx context.Context, video model.VideoID) *model.PublicVideo {
	v, err := s.Facts.Video(ctx, video)
	if err != nil || v.Manifest.Live {
		return nil
	}
	return v
}

// putPosition answers PUT /v1/library/positions/{video}, before any origin has the position.
func (s *Server) putPosition(w http.ResponseWriter, r *http.Request) error {
	owner, err := s.positionOwner(r)
	if err != nil {
		return err
	}
	var in struct {
		Seconds *float64 `json:"position_seconds"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.Seconds == nil || *in.Seconds < 0 {
		return fault.At("edge/server.putPosition", fault.Invalid, "/position_seconds", "want a number from 0")
	}

	if v := s.resumable(r.Context(), owner.Video); v != nil {
		duration := max(v.Manifest.Duration, v.Manifest.Whole).Seconds()
		s.Positions.Note(model.Position{Wallet: owner.Wallet, Video: owner.Video, Seconds: min(*in.Seconds, duration),
			Duration: duration, Time: time.Now(), SessionOpened: owner.Opened, Public: s.opensToAll(v)})
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// position answers GET /v1/library/positions/{video} with a list of at most one position.
func (s *Server) position(w http.ResponseWriter, r *http.Request) error {
	owner, err := s.positionOwner(r)
	if err != nil {
		return err
	}
	found := []positionFacts{}
	if s.resumable(r.Context(), owner.Video) != nil {
		found = s.positionsOf(r.Context(), model.PositionQuery{Wallet: owner.Wallet, Video: owner.Video})
	}
	sendPositions(w, owner.Wallet, found)
	return nil
}

// allPositions answers GET /v1/library/positions.
func (s *Server) allPositions(w http.ResponseWriter, r *http.Request) error {
	viewer, err := s.libraryOwner(r)
	if err != nil {
		return err
	}
	sendPositions(w, viewer.Wallet, s.positionsOf(r.Context(), model.PositionQuery{Wallet: viewer.Wallet}))
	return nil
}

func sendPositions(w http.ResponseWriter, wallet model.Wallet, positions []positionFacts) {
	reply.JSON(w, http.StatusOK, map[string]any{"wallet": evm.Checksum(wallet), "positions": positions})
}

func (s *Server) positionsOf(ctx context.Context, q model.PositionQuery) []positionFacts {
	out := []positionFacts{}
	if s.Positions == nil {
		return out
	}
	for _, p := range s.Positions.Read(ctx, q) {
		age := max(0, time.Since(p.Time).Truncate(time.Millisecond))
		out = append(out, positionFacts{p.Video, p.Seconds, p.Duration, age.Seconds()})
	}
	return out
}
