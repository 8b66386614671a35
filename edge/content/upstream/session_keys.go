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
	LoginEnded(model.SessionID)   // the viewer must sign in again
}

// SessionKeys gets content keys for sessions. If an origin refuses a key, the session is decided
// again or ended, so that no player retries in vain.
type SessionKeys struct {
	Keys     KeySource
	Sessions Sessions
	Facts    interface{ Drop(model.VideoID) } // what this edge remembers of videos
	// Upgraded reports whether the upgrade from the first release is finished. Until then,
	// origins accept keys for logins without a signature.
	Upgraded func() bool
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
	key, err := k.Keys.Key(ctx, video, window, k.needed(g))
	if fault.KindOf(err) == fault.Conflict {
		// The gate changed during the request. If the session knows, GateMissed would only make all others ask again.
		latest, ended := k.latest(ctx, g)
		if ended != nil {
			return nil, fault.Wrap(op, ended)
		}
		if latest.Proof != g.Proof {
			g = latest
			key, err = k.Keys.Key(ctx, video, window, k.needed(g))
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
	// Watchers of the first release give no proof. A signature is refused after the cluster's CA was
	// replaced or the watcher was removed.
	case kind == fault.Stale, refused && g.Login != "" && (g.Proof == nil || fault.FieldOf(err) == "/proof/signature"):
		k.Sessions.ProofRefused(g.Session)
	case refused && g.Login == "" && k.Upgraded():
		k.Sessions.LoginEnded(g.Session)
		return nil, fault.As(op, fault.Expired, err)
	case refused && g.Login == "": // the origin knows that the upgrade is finished, this edge does not yet
	case fault.HTTPStatus(kind) >= http.StatusInternalServerError: // older origins name their paths and free space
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

// needed returns a grant without the edge's own receipt if no origin would read it. The receipt would be half
// of each request for a key.
func (k SessionKeys) needed(g *model.Grant) *model.Grant {
	if g.Proof == nil || g.Login == "" || !k.Upgraded() {
		return g
	}
	short := *g
	short.Receipt = nil
	return &short
}
