// Package edge builds the edge role: it fetches segments from origins and other edges, ends
// sessions whose right is lost, and serves the viewers.
//
// It imports nothing of the origin or of a watcher, so that a build for edges stays small.
package edge

import (
	"context"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/actors/admin/realpath"
	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/actors/prefetch"
	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/access/voucher"
	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/edge/content/live"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/edge/pages/storefront"
	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/edge/reports/position"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/process/gctune"
	"github.com/streamgate/streamgate/internal/process/hugepages"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/node"
)

// role holds the components that the parts of the edge share.
type role struct {
	*node.Base
	parts     node.Parts
	upstream  *upstream.Client // fetches from origins and other edges
	fetches   *priority.Queue  // orders the fetches of both caches
	videos    *metadata.Facts  // caches the metadata of published videos
	pictures  *metadata.Facts  // caches only their gates and pictures
	origins   *ledger.Origins  // knows when origins last answered, and whether this edge is behind them
	home      *home.Home       // knows what the home page lists
	library   *home.Library    // knows what viewers' managed passes open
	directory *home.Directory  // knows series and announced videos
	promoted  *home.Promotions // knows what pages sell
	front     *storefront.Follower
	logins    login.Policy // decides whose login is accepted
	audience  *audience.Counter
	tickets   server.Tickets
	waiting   *waiting.Registry  // where refused viewers wait for a pass
	yielded   atomic.Bool        // it can play nothing, and leaves viewers to edges that can
	headless  func(server.Parts) // if not nil, it replaces the server for viewers

	// For outages of the origins.
	contact     contact
	vouchers    *voucher.Store
	standalone  *signin.Standalone
	ownMessages signIn       // under a key that no other process has
	leases      *lease.Store // nil without a grace
}

// Build builds the edge role.
func Build(_ context.Context, b *node.Base) (node.Parts, error) { return build(b, nil) }

// BuildHeadless builds an edge without a server for viewers, and passes what that server would call to use. Other nodes
// cannot tell it from any other edge, so a benchmark can run many of them in one process.
func BuildHeadless(b *node.Base, use func(server.Parts)) (node.Parts, error) { return build(b, use) }

func build(b *node.Base, headless func(server.Parts)) (node.Parts, error) {
	r := &role{Base: b, headless: headless, audience: audience.New(), waiting: waiting.New(),
		logins: login.NewPolicy(login.Config{Domains: b.Conf.Edge.Domains, More: b.MoreDomains(), Sites: true})}

	hasSpareMemory := !b.Conf.Has(model.OriginRole) // an origin needs it for ffmpeg
	if floor := gctune.Floor(machine.Memory()); floor > 0 && hasSpareMemory && !conf.GCTuned() {
		r.parts.AddService("heap floor", func(ctx context.Context) error { return gctune.Run(ctx, floor) })
	}
	if hugepages.OnRequest() && !conf.HugePagesOff() {
		r.parts.AddService("huge pages", hugepages.Run)
	}
	if err := r.connect(); err != nil {
		return r.parts, err
	}
	if err := r.buildLogins(); err != nil {
		return r.parts, err
	}

	caching := cache.NewMetrics(r.Metrics)
	segments, err := r.openCache(caching)
	if err != nil {
		return r.parts, err
	}
	shows, showBlobs, err := r.buildShows(caching)
	if err != nil {
		return r.parts, err
	}
	prefetcher, err := prefetch.New(prefetch.Config{Ahead: ahead(b.Conf.Edge.Prefetch), Fallback: r.fallback(segments)}, b.Kit.System,
		prefetch.Ports{Filler: segments, Manifests: manifests{r.videos}, Hints: segments}, b.Log, prefetch.NewMetrics(b.Metrics))
	if err != nil {
		return r.parts, err
	}
	r.parts.AddService("prefetch", prefetcher.Run)

	sessions, chainViews, closings, err := r.buildSessions()
	if err != nil {
		return r.parts, err
	}
	if err := r.serveEdges(segments, shows, closings); err != nil {
		return r.parts, err
	}
	gateway, err := b.Gateway(model.EdgeRole, segments.Public())
	if err != nil {
		return r.parts, err
	}

	positions := position.New(r.upstream, b.Log)
	r.parts.AddService("positions", positions.Run)

	tally := realpath.NewTally()
	r.parts.EdgePath = errands{tally, r.upstream, r.videos, segments, b.Conf.Edge.OriginGrace > 0}
	keys := r.contentKeys(sessions)
	keys.Keys = talliedKeys{keys.Keys, tally}
	err = r.serveViewers(server.Parts{
		Sessions: talliedSessions{&countedSessions{Service: sessions, videos: prefetcher}, tally},
		Views:    chainViews, Facts: r.videos, Keys: keys, PendingSignOut: closings.Pending,
		Standalone: r.standalone, Leaseholders: r.followLeaseholders(sessions),
		Shows: shows, ShowBlobs: showBlobs,
		Blobs: segments, Prefetcher: prefetcher, Nonces: r.upstream, Vouchers: vouchers{b.Watchers, r.vouchers, b.Conf.Edge.SessionTTL}, Gateway: gateway,
		Pairings: r.pairings(), Rights: rights{b.Watchers, r.videos, r.directory}, Country: b.Places.Country,
		LongestLogin: func() time.Duration { return min(b.Conf.Edge.LoginMaxTTL, closings.LoginTTL()-b.Conf.Edge.SessionTTL) },
		Refusals:     b.Watchers, Claims: r.upstream, Waiting: r.waiting, Audience: r.audience, Previews: r.previews(), Links: r.upstream,
		Positions: positions, Tickets: r.tickets,
	}, sessions.Count, chainViews.Wake)
	return r.parts, err
}

// openCache opens the segment cache. If its disk fails, the cache continues in memory, so the
// health check only warns.
func (r *role) openCache(metrics *cache.Metrics) (*cache.Cache, error) {
	c := r.Conf
	segments, err := cache.New(cache.Config{MemoryBytes: c.Edge.MemoryBytes, DiskBytes: c.Edge.DiskBytes,
		Dir: filepath.Join(c.Node.DataDir, "cache"), Reserve: c.Node.MinFreeBytes, Queue: r.fetches}, r.upstream, r.Log, metrics)
	if err != nil {
		return nil, err
	}
	r.parts.AddService("cache", segments.Run)
	r.parts.AddCheck(func() []health.Reason {
		code, says := segments.Trouble()
		if code == "" {
			return nil
		}
		return []health.Reason{{Code: code, Says: says, Fix: "Check the disk of node.data_dir. The cache uses it again once it works", Warning: true}}
	})
	return segments, nil
}

// buildShows builds the follower of running shows, and the cache of their segments.
func (r *role) buildShows(metrics *cache.Metrics) (*live.Shows, *cache.Cache, error) {
	const maxBytes = 256 << 20 // minutes of a show; viewers who go back further cause another fetch
	shows := live.New(r.upstream, r.Log)
	blobs, err := cache.New(cache.Config{MemoryBytes: min(r.Conf.Edge.MemoryBytes, maxBytes), Queue: r.fetches}, shows, r.Log, metrics)
	if err != nil {
		return nil, nil, err
	}

	shows.KeepIn(blobs)
	r.parts.AddService("cache of shows", blobs.Run)
	r.parts.AddService("shows", shows.Run)
	return shows, blobs, nil
}

// fallback returns nil for an edge that prefetches nothing, or would fail together with its origin.
func (r *role) fallback(segments *cache.Cache) *prefetch.Fallback {
	c := r.Conf.Edge
	if c.Prefetch == 0 || r.Conf.Has(model.OriginRole) {
		return nil
	}
	// More would evict what viewers are watching.
	return prefetch.NewFallback(segments, c.OriginGrace, min(c.FallbackBytes, c.DiskBytes/4))
}

// ahead converts the setting edge.prefetch, in which 0 turns prefetching off. In
// prefetch.Config 0 means the default.
func ahead(segments int) int {
	if segments == 0 {
		return -1
	}
	return segments
}
