package edgeapi

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// lookups has what the checks of one request read from the database, so that nothing is read twice. With a database
// server, each read is a round trip. Not safe for concurrent use.
type lookups struct {
	closed    map[model.SessionID]bool
	signedOut map[model.LoginID]bool
	err       error // of reading both; checkOpen returns it

	files   func(model.VideoID) ([]file, error)
	sites   func(model.VideoID) ([]model.Site, error)
	preview func(model.VideoID) (model.PublicVideo, error)
}

// lookUp reads which sessions and logins of the requests have ended. It reads a video when that is first needed.
func (s *Server) lookUp(ctx context.Context, reqs ...keyRequest) *lookups {
	l := &lookups{files: oncePerVideo(ctx, s.readFiles), sites: oncePerVideo(ctx, s.Facts.Sites)}
	if s.Previews != nil {
		l.preview = oncePerVideo(ctx, s.Previews.Facts)
	}
	var sessions []model.SessionID
	var logins []model.LoginID
	for _, req := range reqs {
		if len(req.Session) <= rest.MaxID {
			sessions = append(sessions, req.Session)
		}
		if len(req.Login) == 0 {
			continue
		}
		if who, err := s.cfg.CheckLogin(model.Login(req.Login), req.Wallet); err == nil { // checkProofs reports the error
			logins = append(logins, who.ID())
		}
	}
	l.closed, l.signedOut, l.err = s.Closings.Ended(sessions, logins)
	return l
}

// checkOpen returns nil unless the session was closed.
func (l *lookups) checkOpen(id model.SessionID) error {
	if l.err == nil && l.closed[id] {
		return fault.At("origin/api/edgeapi.checkOpen", fault.NotFound, "/session", "the session was closed")
	}
	return l.err
}

func oncePerVideo[T any](ctx context.Context, read func(context.Context, model.VideoID) (T, error)) func(model.VideoID) (T, error) {
	type result struct {
		value T
		err   error
	}
	seen := map[model.VideoID]result{}
	return func(id model.VideoID) (T, error) {
		r, ok := seen[id]
		if !ok {
			r.value, r.err = read(ctx, id)
			seen[id] = r
		}
		return r.value, r.err
	}
}
