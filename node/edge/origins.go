package edge

import (
	"encoding/json"
	"fmt"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
)

const (
	// originSilence is how long no origin may answer before /readyz warns. Edges ask every second.
	originSilence = 5 * time.Second
	// unreadyLag is how far an edge that reaches no origin may fall behind before it is not ready, so that viewers are
	// steered elsewhere. It is the default max_staleness.
	unreadyLag = 30 * time.Second
	// maxLimits bounds the cached limits of gates.
	maxLimits = 4096
)

// Codes in /readyz.
const (
	noOrigin     = "no-origin"
	behindOrigin = "behind-origin"
)

// followOrigins makes the edge stop serving videos while it is behind a live origin or past the grace, and reports that in /readyz.
func (r *role) followOrigins(closings *closing.Registry) *ledger.Origins {
	origins := ledger.NewOrigins(time.Now())
	r.origins = origins
	closings.OnProgress(func(origin model.NodeName, at model.ClosingCursor) { origins.ClosingsRead(time.Now(), origin, at) })
	r.videos.SetGuard(graceGuard(r.Conf.Edge.OriginGrace, r.heardOf, lagGuard(origins, r.upstream.OriginOf, r.ParseGate)))
	r.parts.AddCheck(func() []health.Reason { return originReasons(origins.Status(time.Now(), originSilence)) })
	return origins
}

// heardOf returns when the origin of a video last answered this edge.
func (r *role) heardOf(video model.VideoID) time.Time {
	return r.origins.Heard(r.upstream.OriginOf(video))
}

// graceGuard withholds a video once its origin has been silent for the grace: the video may have been unpublished, and
// viewers may have keys for further segments. Without a grace, each key needs an origin anyway.
func graceGuard(grace time.Duration, heard func(model.VideoID) time.Time, next metadata.Guard) metadata.Guard {
	if grace == 0 {
		return next
	}
	limit := max(grace, ledger.MinLag) // origins are silent between two polls
	return func(v *model.PublicVideo) error {
		if time.Since(heard(v.ID)) > limit {
			return fault.New("node/edge.graceGuard", fault.Unavailable, "the server that has this video is offline: try again later")
		}
		return next(v)
	}
}

// lagGuard withholds a video once the edge may have lacked a change for longer than its gate's max_staleness.
func lagGuard(origins *ledger.Origins, originOf func(model.VideoID) model.NodeName, parse func(json.RawMessage) (model.Gate, error)) metadata.Guard {
	type version struct {
		video  model.VideoID
		number uint64
	}
	limits, _ := lru.New[version, time.Duration](maxLimits) // fails only for a size below 1
	return func(v *model.PublicVideo) error {
		if !origins.Lagging() {
			return nil
		}
		limit, ok := limits.Get(version{v.ID, v.Version})
		if !ok {
			limit = ledger.MinLag
			if g, err := parse(v.Gate); err == nil {
				limit = max(limit, g.MaxStaleness)
			}
			limits.Add(version{v.ID, v.Version}, limit)
		}
		if origins.Behind(time.Now(), originOf(v.ID)) > limit {
			return fault.New("node/edge.lagGuard", fault.Unavailable, "this edge has missed recent changes and cannot serve the video: try again later, or at another edge")
		}
		return nil
	}
}

// originReasons reports an edge that reaches no origin, or is behind one.
func originReasons(s ledger.OriginStatus) (out []health.Reason) {
	silent := s.Silent > originSilence
	if silent {
		out = append(out, health.Reason{Code: noOrigin, Warning: true,
			Says: fmt.Sprintf("no origin has answered for %s: only videos that this edge has cached and leased can play, for edge.origin_grace", s.Silent.Round(time.Second)),
			Fix:  "Check that an origin is running and that this edge reaches it"})
	}
	if s.Behind > ledger.MinLag {
		out = append(out, health.Reason{Code: behindOrigin, Warning: !silent || s.Behind <= unreadyLag,
			Says: fmt.Sprintf("origin %s is running, but this edge is up to %s behind its changes: videos stop after their gate's max_staleness", s.Ahead, s.Behind.Round(time.Second)),
			Fix:  fmt.Sprintf("Check the network between this edge and %s. The edge catches up on its own", s.Ahead)})
	}
	return out
}
