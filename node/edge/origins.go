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

// followOrigins makes the edge stop serving videos while it is behind a live origin, and reports that in /readyz.
func (r *role) followOrigins(closings *closing.Registry) *ledger.Origins {
	origins := ledger.NewOrigins(time.Now())
	closings.OnProgress(origins.ClosingsRead)
	r.videos.SetGuard(lagGuard(origins, r.upstream.OriginOf, r.ParseGate))
	r.parts.AddCheck(func() []health.Reason { return originReasons(origins.Status(time.Now(), originSilence)) })
	return origins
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

// originWarnings returns the codes of originReasons among a node's reasons. The others are only for the admin port.
func originWarnings(reasons []health.Reason) (codes []string) {
	for _, r := range reasons {
		if r.Code == noOrigin || r.Code == behindOrigin {
			codes = append(codes, r.Code)
		}
	}
	return codes
}
