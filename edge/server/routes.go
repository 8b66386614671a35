package server

import (
	_ "embed"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// openapiJSON is written by hand; a test compares it with the routes.
//
//go:embed openapi.json
var openapiJSON []byte

// handler answers a request. If it returns an error, it has written nothing, and answering refuses
// the request.
type handler func(http.ResponseWriter, *http.Request) error

// route is a pattern of net/http.ServeMux with its handler.
type route struct {
	pattern string
	handle  handler
}

// api lists the routes of the viewer API, except for those of package playback.
func (s *Server) api() []route {
	openapi := reply.NewFile("application/json", reply.Hash(openapiJSON), openapiJSON)
	return []route{
		{"GET /v1/videos", s.limited(overload.VideoRequest, s.listedVideos)},
		{"GET /v1/videos:opened", s.limited(overload.SessionRequest, s.openedVideos)},
		{"GET /v1/library", s.limited(overload.SessionRequest, s.library)},
		{"GET /v1/library/positions", s.limited(overload.VideoRequest, s.allPositions)},
		{"GET /v1/library/positions/{video}", s.position},
		{"PUT /v1/library/positions/{video}", s.putPosition},
		{"GET /v1/videos/{video}", s.limited(overload.VideoRequest, s.inItsBrowser(s.video))},
		{"GET /v1/videos/{video}/poster.jpg", s.limited(overload.VideoRequest, s.inItsBrowser(s.poster))},
		{"GET /v1/videos/{video}/thumbnail.jpg", s.limited(overload.VideoRequest, s.inItsBrowser(s.thumbnail))},
		{"GET /v1/videos/{video}/series", s.limited(overload.VideoRequest, s.inItsBrowser(s.seriesOfVideo))},
		{"GET /v1/videos/{video}/calendar.ics", s.limited(overload.VideoRequest, s.calendar)},
		{"GET /v1/offers", s.limited(overload.VideoRequest, s.offers)},
		{"GET /v1/series/{series}", s.limited(overload.VideoRequest, s.series)},
		{"GET /v1/series/{series}/cover.jpg", s.limited(overload.VideoRequest, s.cover)},
		{"POST /v1/auth/nonce", s.limited(overload.LoginRequest, s.signin.Nonce)},
		{"POST /v1/auth/verify", s.limited(overload.LoginRequest, s.signin.Verify)},
		{"POST /v1/auth/codes", s.limited(overload.LoginRequest, s.signin.MakeCode)},
		{"POST /v1/auth/codes/use", s.limited(overload.LoginRequest, s.signin.UseCode)},
		{"POST /v1/auth/logout", s.limited(overload.ClosingRequest, s.signin.SignOut)},
		{"POST /v1/videos/{video}/sessions", s.openOrWait},
		{"GET /v1/videos/{video}/sales/{sale}", s.limited(overload.SessionRequest, s.saleForWallet)},
		{"POST /v1/videos/{video}/claims", s.limited(overload.LoginRequest, s.inItsBrowser(s.claim))},
		{"GET /v1/videos/{video}/claims/{claim}", s.limited(overload.LoginRequest, s.claimStatus)},
		{"GET /v1/auth/login", s.hasLogin},
		{"GET /v1/viewer_links", s.limited(overload.LoginRequest, s.viewerLinks)},
		{"DELETE /v1/viewer_links/{link}", s.limited(overload.LoginRequest, s.viewerLinks)},
		{"POST /v1/auth/device", s.limited(overload.LoginRequest, s.pairing.Begin)},
		{"POST /v1/auth/device/token", s.limited(overload.LoginRequest, s.pairing.Await)},
		{"POST /v1/auth/device/typed", s.limited(overload.LoginRequest, s.pairing.Typed)},
		{"POST /v1/auth/device/nonce", s.limited(overload.LoginRequest, s.pairing.Message)},
		{"POST /v1/auth/device/approve", s.limited(overload.LoginRequest, s.denying(s.pairing.Approve))},
		{"POST /v1/auth/device/decline", s.limited(overload.LoginRequest, s.pairing.Decline)},
		{"GET /v1/sessions/{session}", s.sessionInfo},
		{"DELETE /v1/sessions/{session}", s.limited(overload.ClosingRequest, s.closeSession)},
		{"GET /v1/sessions/{session}/events", s.events},
		{"GET /watch/{video}", s.watchPage},
		{"GET /series/{series}", s.limited(overload.VideoRequest, s.orMissingPage(s.seriesPage))},
		{"GET /series/{series}/embed", s.limited(overload.VideoRequest, s.orMissingPage(s.seriesFrame))},
		{"GET /embed.js", s.withPages((*watchpage.Site).Embed)},
		{"GET /embed/{video}", s.limited(overload.VideoRequest, s.orMissingPage(s.enteringPreview(s.inItsBrowser(s.frame))))},
		{"GET /embed/{video}/sign-in", func(w http.ResponseWriter, r *http.Request) error {
			return s.page.Load().SignInWindow(w, r, s.pageEdges(r))
		}},
		{"GET /oembed", s.limited(overload.VideoRequest, s.oembed)},
		{"GET /{$}", s.orMissingPage(s.homePage)},
		{"GET /link", s.withPages((*watchpage.Site).Link)},
		{"GET /healthz", func(w http.ResponseWriter, _ *http.Request) error { reply.Text(w, http.StatusOK, "ok"); return nil }},
		{"GET /readyz", s.readyz},
		{"GET /openapi.json", func(w http.ResponseWriter, r *http.Request) error {
			openapi.Send(w, r, "public, max-age=300")
			return nil
		}},
	}
}

// routes joins the API with playback and the routes that openapi.json does not describe.
func (s *Server) routes() http.Handler {
	mux := http.NewServeMux()
	for _, r := range s.api() {
		mux.Handle(r.pattern, s.answering(r.handle))
	}
	mux.Handle("GET /assets/", s.answering(s.withPages((*watchpage.Site).Asset)))
	mux.HandleFunc("GET /favicon.ico", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	if s.Gateway != nil {
		mux.Handle("GET /ipfs/", s.Gateway)
	}
	if s.cfg.Demo != nil {
		mux.Handle("GET /demo/config.json", s.answering(s.cfg.Demo.config))
		mux.Handle("POST /demo/rpc", s.answering(s.cfg.Demo.rpc))
	}
	mux.Handle("/", s.answering(s.orMissingPage(func(w http.ResponseWriter, r *http.Request) error { return unrouted(mux, w, r) })))
	var h http.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, playback.Prefix) {
			s.playback.ServeHTTP(w, r) // the mux would allocate memory for each segment
			return
		}
		mux.ServeHTTP(w, r)
	})
	return s.middleware(fairshare.Handler(s.slots, s.withCDNRoute(s.allowOrigins(s.whileInService(s.referToLeaseholders(h))))))
}

// answering refuses a request if h returns an error.
func (s *Server) answering(h handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w = suppressing(w, r)
		if err := h(w, r); err != nil {
			reply.Refuse(w, r, err, s.Log)
		}
	})
}

// limited applies the limits by client address.
func (s *Server) limited(k overload.RequestKind, next handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := s.limits.Enter(k, fairshare.Client(r.RemoteAddr)); err != nil {
			return err
		}
		defer s.limits.Leave(k)
		return next(w, r)
	}
}

// unrouted answers requests that match no route: with 405 if another method would match, otherwise
// with 404.
func unrouted(mux *http.ServeMux, w http.ResponseWriter, r *http.Request) error {
	var allowed []string
	for _, m := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete} {
		probe := &http.Request{Method: m, URL: r.URL, Host: r.Host}
		if _, route := mux.Handler(probe); route != "/" {
			allowed = append(allowed, m)
			if m == http.MethodGet {
				allowed = append(allowed, http.MethodHead)
			}
		}
	}
	if len(allowed) == 0 {
		return fault.New("edge/server", fault.NotFound, "nothing is at this path")
	}
	reply.MethodNotAllowed(w, r, strings.Join(allowed, ", "))
	return nil
}

// readyz tells load balancers whether the node can serve viewers.
func (s *Server) readyz(w http.ResponseWriter, _ *http.Request) error {
	if err := s.Ready(); err != nil {
		reply.Text(w, http.StatusServiceUnavailable, fault.Detail(err))
		return nil
	}
	text := "ready"
	if s.Warnings != nil {
		for _, code := range s.Warnings() {
			text += "\nsoon: " + code
		}
	}
	reply.Text(w, http.StatusOK, text)
	return nil
}
