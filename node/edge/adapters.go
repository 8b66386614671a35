package edge

import (
	"context"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/internal/model"
)

// The types in this file adapt one box to the interface that another box declares. They have no
// logic of their own.

// manifests implements actors/prefetch.Manifests.
type manifests struct{ videos *metadata.Facts }

func (m manifests) Manifest(ctx context.Context, id model.VideoID) (*model.Manifest, error) {
	v, err := m.videos.Video(ctx, id)
	if err != nil {
		return nil, err
	}
	return v.Manifest, nil
}

// deferredViews implements actors/session.Views. Its ledger is set once the sessions are built.
type deferredViews struct{ *ledger.Ledger }

// lister implements actors/query/decide.Lister.
type lister struct{ sessions *session.Service }

func (l lister) SessionsOf(_ context.Context, video model.VideoID, limit int) ([]decide.Session, error) {
	listed := l.sessions.List(video)
	out := make([]decide.Session, 0, min(len(listed), limit))
	for _, s := range listed[:min(len(listed), limit)] {
		out = append(out, decide.Session{SessionInfo: s.SessionInfo, Wallet: s.Wallet})
	}
	return out, nil
}
