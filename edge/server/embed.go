package server

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/pages/pitch"
	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

const (
	// previewForPeople is how long the watch page waits for the video's title. Browsers get it again
	// from the page's script. previewForBots is the same for programs that make link previews.
	previewForPeople = 20 * time.Millisecond
	previewForBots   = 2 * time.Second
)

// pageEdges lists the edges and the CDN that a page may call. At a name that edges share, such as watch.ZONE,
// this edge's own URL is another site too.
func (s *Server) pageEdges(r *http.Request) []string {
	edges := append([]string{s.cfg.PublicURL}, s.Siblings.All()...)
	if shared := s.sharedURL(r); shared != "" {
		edges = append(edges, shared)
	}
	if cdn := s.cdnOrigin(); cdn != "" {
		edges = append(edges, cdn)
	}
	return edges
}

// previewContext limits how long a page waits for what its script fetches anyway. Only browsers send the header.
func previewContext(r *http.Request, forPeople time.Duration) (context.Context, context.CancelFunc) {
	if r.Header.Get("Sec-Fetch-Dest") == "document" {
		return context.WithTimeout(r.Context(), forPeople)
	}
	return context.WithTimeout(r.Context(), previewForBots)
}

// preview returns what a link to the watch page shows, nil if the video's facts are not here in time.
func (s *Server) preview(r *http.Request) *watchpage.Preview {
	if model.VideoID(r.PathValue("video")).IsPreview() || s.limits.Enter(overload.VideoRequest, fairshare.Client(r.RemoteAddr)) != nil {
		return nil
	}
	defer s.limits.Leave(overload.VideoRequest)
	ctx, cancel := previewContext(r, previewForPeople)
	defer cancel()
	v, err := s.publicVideo(ctx, model.VideoID(r.PathValue("video")))
	if err != nil {
		return nil
	}
	base := s.baseURL(r)
	p := &watchpage.Preview{Title: v.Title, URL: base + "/watch/" + url.PathEscape(string(v.ID))}
	p.Logo = s.page.Load().Picture(base)
	p.OEmbed = base + "/oembed?format=json&url=" + url.QueryEscape(p.URL)
	if v.Poster != nil {
		p.Poster = base + "/v1/videos/" + url.PathEscape(string(v.ID)) + "/poster.jpg"
	}

	prices := s.pricesOf(v.Gate, v.Offer)
	if price, isSold := pitch.ByCard(prices); isSold {
		p.Rule = pitch.Summary(localeOf(r), 1, prices, v.Description)
		p.Amount, p.Currency = price.Amount, price.Currency
	} else {
		p.Rule = s.audienceOf(r, v.Gate)
	}
	if v.Upcoming != nil {
		p.Rule = languageOf(r).Announcement(v.Upcoming.At, p.Rule)
	}
	return p
}

// frame sends the player for frames on the sites that the video's creator allows.
func (s *Server) frame(w http.ResponseWriter, r *http.Request) error {
	v, err := s.publicVideo(r.Context(), model.VideoID(r.PathValue("video")))
	if err != nil {
		return err
	}
	return s.page.Load().Frame(w, r, s.pageEdges(r), v.Sites)
}

// seriesFrame is frame for a whole series. Each episode still plays only on its own sites.
func (s *Server) seriesFrame(w http.ResponseWriter, r *http.Request) error {
	one, err := s.seriesByID(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}
	return s.page.Load().Frame(w, r, s.pageEdges(r), one.Sites)
}
