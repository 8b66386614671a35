package server

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// customerSite returns the host of the customer's site whose page makes a request, or "" if the
// video's creator does not allow the site, or if the page is our own. Only the Origin header counts,
// which pages cannot set.
//
// The request names its video in the path or, for logins and offers, in the query. One with a
// ticket may come from the site that opened the session, even if the site is no longer allowed:
// the page can then say why the picture is gone.
func (s *Server) customerSite(r *http.Request) string {
	origin := r.Header.Get("Origin")
	if origin == "" || origin == opaqueOrigin || len(origin) > maxOrigin || s.fromEdge(r, origin) {
		return ""
	}
	site := model.Site(origin)
	if strings.HasPrefix(r.URL.Path, positionsPrefix) {
		if c, err := s.ticketClaims(r); err == nil && c.Site == site.Host() {
			return c.Site
		}
		return ""
	}
	if ticket := ticketOf(r.URL); ticket != "" {
		if g, err := s.playback.Session(model.WithUserAgent(r.Context(), r.UserAgent()), ticket); err == nil && g.Site != "" && g.Site == site.Host() {
			return g.Site
		}
		return ""
	}
	if !slices.Contains(s.sitesFor(r), site) {
		return ""
	}
	return site.Host()
}

// sitesFor returns the sites that may show the video or the series that a request names.
func (s *Server) sitesFor(r *http.Request) []model.Site {
	video := videoOf(r.URL)
	series, namesSeries := strings.CutPrefix(r.URL.Path, "/v1/series/")
	if (video == "" && !namesSeries) || s.limits.Enter(overload.VideoRequest, fairshare.Client(r.RemoteAddr)) != nil {
		return nil
	}
	defer s.limits.Leave(overload.VideoRequest)
	if namesSeries {
		one, err := s.seriesByID(r.Context(), model.SeriesID(series))
		if err != nil {
			return nil
		}
		return one.Sites
	}
	v, err := s.publicVideo(r.Context(), video)
	if err != nil {
		return nil
	}
	return v.Sites
}

// ticketOf returns the ticket in a URL, "" if there is none.
func ticketOf(u *url.URL) model.Ticket {
	if rest, ok := strings.CutPrefix(u.Path, playback.Prefix); ok {
		ticket, _, _ := strings.Cut(rest, "/")
		return model.Ticket(ticket)
	}
	if strings.HasPrefix(u.Path, "/v1/sessions/") {
		return model.Ticket(u.Query().Get("ticket"))
	}
	return ""
}

// videoOf returns the id of the video that a request is about, "" if it names none.
func videoOf(u *url.URL) model.VideoID {
	if rest, ok := strings.CutPrefix(u.Path, "/v1/videos/"); ok {
		id, _, _ := strings.Cut(rest, "/")
		return model.VideoID(id)
	}
	if strings.HasPrefix(u.Path, "/v1/auth/") || u.Path == "/v1/offers" {
		return model.VideoID(u.Query().Get("video"))
	}
	return ""
}

// isPublicFile reports whether pages of all sites may load a path: the player's scripts, which
// browsers request with CORS, posters, covers and oEmbed.
func isPublicFile(path string) bool {
	isPoster := strings.HasPrefix(path, "/v1/videos/") && strings.HasSuffix(path, "/poster.jpg")
	isCover := strings.HasPrefix(path, "/v1/series/") && strings.HasSuffix(path, "/cover.jpg")
	return path == "/embed.js" || path == "/oembed" || strings.HasPrefix(path, "/assets/") || isPoster || isCover
}

// watchingAt sets the site where the viewer of a request watches: that of the page which makes the
// request, that of the login, or the one around our frame, whose script tells it.
func (s *Server) watchingAt(r *http.Request, v *model.Viewer) error {
	site := s.customerSite(r)
	if around := r.URL.Query().Get("site"); site == "" && around != "" {
		site = model.Site(around).Host()
	}
	if v.Site != "" && site != "" && v.Site != site {
		return fault.New("edge/server.watchingAt", fault.Unauthorized, "the login is for pages of %s: sign in again", v.Site)
	}
	if site != "" {
		v.Site = site
	}
	return nil
}
