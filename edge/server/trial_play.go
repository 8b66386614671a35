package server

import (
	"context"
	"embed"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/access/pairing"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
)

// TrialDomain is the host that the logins of trial plays name. No viewer can reach it (RFC 6761, 6.4).
const TrialDomain = "trial.invalid"

// TrialPlays knows the trial plays under way. Safe for concurrent use.
type TrialPlays interface {
	// Handler returns what NewTrialHandler made, or nil if no play has this pass.
	Handler(pass string) http.Handler
}

// withTrialPlays separates the requests of trial plays from those of viewers. A request that has their header never
// reaches a real video, and one that lacks it never reaches theirs.
func (s *Server) withTrialPlays(viewers http.Handler) http.Handler {
	if s.Plays == nil {
		return viewers
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		pass := r.Header[trialvideo.Header]
		if len(pass) == 0 {
			viewers.ServeHTTP(w, r)
		} else if h := s.Plays.Handler(pass[0]); h != nil {
			h.ServeHTTP(w, r)
		} else {
			reply.Refuse(w, r, fault.New("edge/server", fault.NotFound, "no trial play has this pass"), s.Log)
		}
	})
}

// NewTrialHandler returns the routes of a second Server, for trial plays. It runs the code that serves viewers, on the
// given parts, so it shares no secret, limit or metric with them. It is always ready, and knows no other edge. It sets
// the parts that a play does not use.
func NewTrialHandler(parts Parts) (http.Handler, error) {
	parts.Ready = func() error { return nil }
	parts.Siblings, parts.Drain, parts.Load, parts.Page = alone{}, alone{}, alone{}, embed.FS{}
	parts.Pairings, parts.Rights = noPairing{}, noPairing{}
	s, err := newServer(Config{Node: "trial", PublicURL: "https://" + TrialDomain, Domains: []string{TrialDomain}, NoHTTP3: true}, parts)
	if err != nil {
		return nil, fault.Wrap("edge/server.NewTrialHandler", err)
	}
	s.hsts = false
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(trialvideo.Header, "accepted")
		if !partOfPlay(r) {
			reply.Refuse(w, r, fault.New("edge/server", fault.NotFound, "a trial play does not use this path"), s.Log)
			return
		}
		r = r.WithContext(r.Context()) // a handler must not modify its request
		r.Host = TrialDomain
		s.handler.ServeHTTP(w, r)
	}), nil
}

// partOfPlay reports whether a trial play makes such a request.
func partOfPlay(r *http.Request) bool {
	switch r.URL.Path {
	case "/healthz", "/v1/auth/nonce", "/v1/auth/verify", "/v1/videos/" + string(trialvideo.ID) + "/sessions":
		return true
	}
	return strings.HasPrefix(r.URL.Path, playback.Prefix) || r.Method == http.MethodDelete && strings.HasPrefix(r.URL.Path, "/v1/sessions/")
}

// noPairing stands for the parts of routes that partOfPlay excludes.
type noPairing struct {
	pairing.Store
	pairing.Rights
}

// alone is the Siblings, Drain and Load of an idle edge that has no others and never drains.
type alone struct{}

func (alone) ForViewers(string) []string         { return nil }
func (alone) ForSession(string, string) []string { return nil }
func (alone) Better(string) []string             { return nil }
func (alone) All() []string                      { return nil }
func (alone) Changed() <-chan struct{}           { return nil }
func (alone) Draining() bool                     { return false }
func (alone) Percent() int                       { return 0 }
func (alone) Full() bool                         { return false }
func (alone) Entered()                           {}
func (alone) RoomToWait(int) int                 { return 0 }
func (alone) Late() bool                         { return false }
func (alone) Refuse() time.Duration              { return time.Second }

func (alone) Enter(context.Context, overload.Arrival) bool { return true }

func (alone) Run(context.Context, overload.Traffic, func(int)) {}
