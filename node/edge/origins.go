package edge

import (
	"context"
	"encoding/json"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// maxLimits bounds the cached limits of gates.
const maxLimits = 4096

// followOrigins makes the edge stop serving videos while it is behind a live origin or past the grace, and reports that in /readyz.
func (r *role) followOrigins(closings *closing.Registry) *ledger.Origins {
	origins := r.origins
	closings.OnProgress(func(origin model.NodeName, at model.ClosingCursor) { origins.ClosingsRead(time.Now(), origin, at) })
	grace := r.Conf.Edge.OriginGrace
	guard := graceGuard(grace, r.heardOf, lagGuard(origins, r.upstream.OriginOf, r.ParseGate))
	r.videos.SetGuard(guard)
	r.pictures.SetGuard(guard)
	status := func() ledger.OriginStatus { return origins.Status(time.Now(), originSilence) }
	r.parts.AddService("supply from origins", (&supply{role: r, status: status}).run)
	r.parts.AddCheck(func() []health.Reason { return originReasons(status(), grace, r.yielded.Load()) })
	r.parts.AddService("outage log", func(ctx context.Context) error { return logOutages(ctx, status, grace, r.Log) })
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
