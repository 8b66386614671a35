package edgeapi

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/origin/rest"
)

// Previews knows the previews that this origin has granted. The error is NotFound for one that is over, that this
// origin did not grant, or whose member has left.
type Previews interface {
	// Video returns the video or the rehearsal that a preview shows.
	Video(id model.VideoID) (model.VideoID, error)
	// Facts returns what edges may know about that video, under the id of the preview.
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
}

// checkPreview returns the video whose key a preview may have. In place of a watcher's proof it needs the grant
// that this origin signed, for one browser and a few minutes. It is the only way to a key without a right that
// was read from a chain.
func (s *Server) checkPreview(req keyRequest, known *lookups, now time.Time) (model.VideoID, error) {
	const op = "origin/api/edgeapi.checkPreview"
	switch {
	case s.Previews == nil:
		return "", fault.New(op, fault.NotFound, "no such preview")
	case req.Window < 0 || req.Window >= maxWindow:
		return "", noWindow()
	case req.Session == "" || len(req.Session) > rest.MaxID:
		return "", fault.At(op, fault.Invalid, "/session", "want a session id")
	case req.Proof == nil || req.Proof.Preview == nil || req.Proof.Preview.As == model.AsStranger || req.Proof.Wallet != req.Wallet:
		return "", fault.At(op, fault.Forbidden, "/proof", "a preview needs its grant")
	case req.Session.Login() != receipt.PreviewLogin(*req.Proof):
		return "", fault.At(op, fault.Forbidden, "/session", "the grant is for other sessions")
	}
	video, err := s.Previews.Video(req.Video)
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	if err := known.checkOpen(req.Session); err != nil {
		return "", err
	}
	by, err := s.cfg.SignerOf(*req.Proof)
	if err != nil {
		return "", fault.At(op, fault.Forbidden, "/proof/signature", "%s", fault.Detail(err))
	}
	return video, fault.Wrap(op, receipt.CheckPreview(*req.Proof, by, req.Video, now))
}
