package home

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxOrigins and maxPassLists limit the caches. A pass with model.MaxPassVideos takes some 200 KB.
	maxOrigins   = 64
	maxPassLists = 256
)

// PassSource reads the managed passes of an origin. An *edge/content/upstream.Client implements it.
type PassSource interface {
	// ManagedPasses fails with NotFound if the origin is of a release without libraries.
	ManagedPasses(ctx context.Context, origin model.Node) (*model.ManagedPasses, error)
	PassVideos(ctx context.Context, origin model.Node, pass model.TokenRef) (*model.PassVideos, error)
	Membership(ctx context.Context, origin model.Node, q model.MembershipQuery) (*model.Membership, error)
	// Away is as for a Lister.
	Away() model.NodeName
}

// pass is a managed pass with the origin that has told of it.
type pass struct {
	model.ManagedPass
	origin model.Node
}

// passList caches the managed passes of all origins and their videos, so that the origins' work does not grow with viewers.
type passList struct {
	origins Origins
	source  PassSource
	lists   *lookup[model.NodeName, model.ManagedPasses]
	videos  *lookup[string, model.PassVideos]

	mu   sync.Mutex // guards seen
	seen map[model.NodeName]seenOrigin
}

// seenOrigin is an origin, and when it last was in the cluster.
type seenOrigin struct {
	model.Node
	at time.Time
}

func newPassList(o Origins, s PassSource) *passList {
	return &passList{origins: o, source: s, seen: map[model.NodeName]seenOrigin{},
		lists:  newLookup[model.NodeName, model.ManagedPasses]("passes at", maxOrigins, nil),
		videos: newLookup[string, model.PassVideos]("pass", maxPassLists, nil)}
}

func (p *passList) clear() {
	p.lists.clear()
	p.videos.clear()
}

// recentOrigins lists the origins by name. Those that have left count for awayFor, as long as their lists are cached.
func (p *passList) recentOrigins() (out []model.Node) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	for _, o := range p.origins.Origins() {
		p.seen[o.Name] = seenOrigin{o, now}
	}
	maps.DeleteFunc(p.seen, func(_ model.NodeName, o seenOrigin) bool { return now.Sub(o.at) > awayFor })
	for _, name := range slices.Sorted(maps.Keys(p.seen)) {
		out = append(out, p.seen[name].Node)
	}
	return out
}

// allPasses are the passes of all origins, each once.
type allPasses struct {
	passes   []pass
	passkeys model.Passkeys
	partial  bool // the passes of an origin are not known
}

func (p *passList) all(ctx context.Context) (out allPasses) {
	origins := p.recentOrigins()
	lists, errs := make([]*model.ManagedPasses, len(origins)), make([]error, len(origins))
	var loads sync.WaitGroup
	for i, o := range origins {
		load := func(ctx context.Context, _ model.NodeName, _ bool) (*model.ManagedPasses, error) {
			return p.source.ManagedPasses(ctx, o)
		}
		loads.Go(func() { lists[i], errs[i] = p.lists.getWith(ctx, o.Name, load) })
	}
	loads.Wait()

	away := p.source.Away()
	out.partial = len(origins) == 0 || (away != "" && !slices.ContainsFunc(origins, func(o model.Node) bool { return o.Name == away }))
	known := map[model.TokenRef]bool{} // origins that share a database have the same passes
	for i, list := range lists {
		if errs[i] != nil {
			out.partial = true
			continue
		}
		out.passkeys.PasskeyDomain = cmp.Or(out.passkeys.PasskeyDomain, list.PasskeyDomain)
		out.passkeys.AccountPage = cmp.Or(out.passkeys.AccountPage, list.AccountPage)
		out.passkeys.SiteMoved = out.passkeys.SiteMoved || list.SiteMoved
		for _, one := range list.Passes {
			if !known[one.Ref] {
				known[one.Ref] = true
				out.passes = append(out.passes, pass{one, origins[i]})
			}
		}
	}
	return out
}

func (p *passList) videosOf(ctx context.Context, of pass) (*model.PassVideos, error) {
	load := func(ctx context.Context, _ string, _ bool) (*model.PassVideos, error) {
		return p.source.PassVideos(ctx, of.origin, of.Ref)
	}
	return p.videos.getWith(ctx, fmt.Sprint(of.Ref.Chain, "/", of.Ref.Contract), load)
}
