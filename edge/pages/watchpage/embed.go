package watchpage

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Frame sends the player for frames on other sites. Browsers show it only on the given ones.
func (s *Site) Frame(w http.ResponseWriter, r *http.Request, edges []string, sites []model.Site) error {
	ancestors := "'none'"
	if len(sites) > 0 {
		var b strings.Builder
		for _, site := range sites {
			b.WriteString(string(site) + " ")
		}
		ancestors = strings.TrimSpace(b.String())
	}
	return s.frame.sendFrame(w, r, edges, ancestors)
}

// SignInWindow sends the window in which the viewers of a frame sign in. It has no opener policy,
// because it answers the frame that opened it.
func (s *Site) SignInWindow(w http.ResponseWriter, r *http.Request, edges []string) error {
	return s.signIn.sendFrame(w, r, edges, "'none'")
}

func (p page) sendFrame(w http.ResponseWriter, r *http.Request, edges []string, ancestors string) error {
	if p.File == nil {
		return fault.New("edge/pages/watchpage.sendFrame", fault.Unavailable, "this binary was built without its web pages: run 'make build'")
	}
	w.Header().Set("Content-Security-Policy", strings.Replace(p.policy(edges), "frame-ancestors 'none'", "frame-ancestors "+ancestors, 1))
	w.Header().Set("Permissions-Policy", "camera=(), microphone=(), geolocation=()")
	p.Send(w, r, "no-cache")
	return nil
}

// Embed sends the script for pages of other sites.
func (s *Site) Embed(w http.ResponseWriter, r *http.Request) error {
	if s.embed == nil {
		return fault.New("edge/pages/watchpage.Embed", fault.Unavailable, "this binary was built without its web pages: run 'make build'")
	}
	s.embed.Send(w, r, "no-cache") // it names the chunks of this release
	return nil
}
