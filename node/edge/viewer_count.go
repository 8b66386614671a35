package edge

import (
	"context"
	"errors"

	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/model"
)

// countedSessions implements edge/server.Sessions. It counts the viewers of each video, because
// segments are prefetched only for videos that are being watched.
type countedSessions struct {
	*session.Service
	videos viewerCounter
}

// viewerCounter counts the viewers of a video; a *prefetch.Prefetcher is one.
type viewerCounter interface {
	Watching(video model.VideoID, more int)
}

// Open opens a session. If the gate denies it, the error is a *server.Denied.
func (s *countedSessions) Open(ctx context.Context, video model.VideoID, viewer model.Viewer) (model.SessionInfo, model.Ticket, error) {
	info, ticket, err := s.Service.Open(ctx, video, viewer)
	if denied, ok := errors.AsType[*session.Denied](err); ok {
		return info, "", &server.Denied{Verdict: denied.Verdict, Receipt: denied.Receipt}
	}
	if err == nil {
		countViewer(s.videos, s.Service, info.Session, video)
	}
	return info, ticket, err
}

// Adopt continues a session that another edge opened.
func (s *countedSessions) Adopt(ctx context.Context, t model.Ticket) (*model.Grant, error) {
	g, first, err := s.Service.Adopt(ctx, t)
	if err == nil && first {
		countViewer(s.videos, s.Service, g.Session, g.Video)
	}
	return g, err
}

// endNotifier calls a function when a session ends; a *session.Service is one.
type endNotifier interface {
	AtEnd(id model.SessionID, do func()) error
}

// countViewer counts a viewer until their session ends.
func countViewer(videos viewerCounter, sessions endNotifier, id model.SessionID, video model.VideoID) {
	videos.Watching(video, 1)
	leave := func() { videos.Watching(video, -1) }
	if err := sessions.AtEnd(id, leave); err != nil {
		leave() // the session has already ended
	}
}
