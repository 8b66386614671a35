package server

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/rs/cors"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/internal/obs"
)

const (
	preflightAge = 600 // seconds that a browser may remember a preflight
	// maxOrigin exceeds the length of any real origin: a name of 253 bytes with scheme and port.
	// If allowed_origins has a wildcard, the response repeats the origin twice, and its header may
	// have at most 16 KiB.
	maxOrigin = 512
	// maxPastEdges limits how many edges are remembered after they have left the cluster.
	maxPastEdges = 256
)

var varyOrigin = []string{"Origin"}

// allowOrigins lets pages of the configured origins, of the cluster's edges and of customers' sites
// call this edge.
func (s *Server) allowOrigins(next http.Handler) http.Handler {
	patterns, sites := domain.Patterns(s.cfg.Origins)
	configured := cors.New(cors.Options{AllowedOrigins: sites})
	withOrigin := cors.New(cors.Options{
		AllowOriginVaryRequestFunc: func(r *http.Request, origin string) (bool, []string) {
			return len(sites) > 0 && configured.OriginAllowed(r) || domain.Page(origin, patterns, nil) || s.fromEdge(r, origin) ||
				isPublicFile(r.URL.Path) || r.URL.Path == "/readyz" || s.isReferred(r) || s.customerSite(r) != "" || s.isFromSandbox(r), nil
		},
		AllowedMethods: []string{"GET", "HEAD", "POST", "PUT", "DELETE"},
		AllowedHeaders: []string{"Authorization", "Content-Type", "Range", "If-Match", "If-None-Match", "If-Range",
			"CMCD-Request", "CMCD-Object", "CMCD-Session", "CMCD-Status", obs.RequestIDHeader, suppressHeader},
		ExposedHeaders: []string{"Content-Length", "Content-Range", "Content-Encoding", "ETag", "Retry-After", "Server-Timing",
			obs.RequestIDHeader, signin.SignOutHeader, signin.EdgesHeader, signin.TokensHeader},
		MaxAge: preflightAge,
	}).Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// A page that may read the response may also know its timing.
		if origin := w.Header().Get("Access-Control-Allow-Origin"); origin != "" {
			w.Header().Set("Timing-Allow-Origin", origin)
		}
		next.ServeHTTP(w, r)
	}))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isPublicFile(r.URL.Path) {
			w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin") // for pages that isolate themselves
		}
		if o := r.Header["Origin"]; len(o) == 0 || len(o[0]) > maxOrigin {
			w.Header()["Vary"] = varyOrigin
			next.ServeHTTP(w, r)
			return
		}
		dropCookiesOfSandbox(r)
		withOrigin.ServeHTTP(w, r)
	})
}

// fromEdge reports whether an edge of the cluster served the page with this origin. The edge may
// be draining, full or gone: its pages stay open, and continue at another edge.
func (s *Server) fromEdge(r *http.Request, origin string) bool {
	// After a redirect from one edge to another, browsers send the origin "null" (Fetch, 4.4). It
	// is allowed under /play, where only the ticket counts.
	if origin == opaqueOrigin {
		return strings.HasPrefix(r.URL.Path, playback.Prefix)
	}
	return slices.Contains(s.Siblings.All(), origin) || s.past.has(origin) || domain.Page(origin, s.cfg.Domains, s.cfg.MoreDomains)
}

// pastEdges remembers the edges that this one has seen. Safe for concurrent use.
type pastEdges struct {
	mu   sync.Mutex // guards urls
	urls []string   // the newest last
}

// add remembers edges, and forgets the least recent ones above the limit.
func (p *pastEdges) add(edges []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.urls = append(slices.DeleteFunc(p.urls, func(e string) bool { return slices.Contains(edges, e) }), edges...)
	p.urls = p.urls[max(0, len(p.urls)-maxPastEdges):]
}

func (p *pastEdges) has(edge string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.urls, edge)
}

// rememberEdges remembers all edges that join the cluster until ctx ends.
func (s *Server) rememberEdges(ctx context.Context) {
	for {
		changed := s.Siblings.Changed()
		s.past.add(s.Siblings.All())
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}
