package upstream

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// KeySource gets content keys from origins or from leases. A *Client implements it.
type KeySource interface {
	Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error)
}

// Sessions learns why an origin refused a key. The methods must not block.
type Sessions interface {
	GateMissed(model.VideoID)     // the sessions were decided by an outdated gate of the video
	ProofRefused(model.SessionID) // the proof of the right is missing or too old
}

// SessionKeys gets content keys for sessions. If an origin refuses a key, the session is decided
// again or ended, so that no player retries in vain.
type SessionKeys struct {
	Keys     KeySource
	Sessions Sessions
	Facts    interface{ Drop(model.VideoID) } // what this edge remembers of videos
	// AwaitGate returns the session's latest grant, once it has been decided by the current gate. Nil means the
	// request's grant.
	AwaitGate func(context.Context, *model.Grant) (*model.Grant, error)
}

// Key gets the content key of a window for a grant. It fails with Stale when the player
// should retry and with Expired when it should open a new session.
func (k SessionKeys) Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error) {
	const op = "edge/content/upstream.SessionKeys"
	g, err := k.latest(ctx, g)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	key, err := k.Keys.Key(ctx, video, window, g)
	if fault.KindOf(err) == fault.Conflict {
		// The gate changed during the request. If the session knows, GateMissed would only make all others ask again.
		latest, ended := k.latest(ctx, g)
		if ended != nil {
			return nil, fault.Wrap(op, ended)
		}
		if latest.Proof != g.Proof {
			g = latest
			key, err = k.Keys.Key(ctx, video, window, g)
		}
	}
	if err == nil {
		return key, nil
	}
	kind := fault.KindOf(err)
	refused := kind == fault.Forbidden
	switch {
	case kind == fault.Expired: // this edge missed that the session's file was dropped
		k.Facts.Drop(video)
		k.Sessions.GateMissed(video)
		return nil, err
	case kind == fault.Conflict, refused && g.Wallet.IsZero(): // this edge missed a change of the gate
		k.Facts.Drop(video)
		k.Sessions.GateMissed(video)
	// A signature is refused after the cluster's CA was replaced or the watcher was removed.
	case kind == fault.Stale, refused && (g.Proof == nil || fault.FieldOf(err) == "/proof/signature"):
		k.Sessions.ProofRefused(g.Session)
	case fault.HTTPStatus(kind) >= http.StatusInternalServerError: // the detail is for the origin's operator
		return nil, fault.Hide(op, kind, "the video's keys are not available at the moment: try again later", err)
	default:
		return nil, err
	}
	return nil, fault.As(op, fault.Stale, err)
}

func (k SessionKeys) latest(ctx context.Context, g *model.Grant) (*model.Grant, error) {
	if k.AwaitGate == nil {
		return g, nil
	}
	return k.AwaitGate(ctx, g)
}
