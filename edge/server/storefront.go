package server

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// Promotions has what pages sell; a *home.Promotions is one. Safe for concurrent use.
type Promotions interface {
	On(ctx context.Context, page model.PromotedOn) []model.Promotion
}

// ShowStorefront puts what creators have set on the pages. Calls must not overlap.
func (s *Server) ShowStorefront(front model.Storefront) error {
	pages, err := s.page.Load().With(front)
	if err == nil {
		s.page.Store(pages)
	}
	return err
}

// withPages makes a handler that uses the pages in their present look.
func (s *Server) withPages(send func(*watchpage.Site, http.ResponseWriter, *http.Request) error) handler {
	return func(w http.ResponseWriter, r *http.Request) error { return send(s.page.Load(), w, r) }
}

// promotionFacts is something that a page sells.
type promotionFacts struct {
	Video   model.VideoID  `json:"video,omitempty"`
	Title   string         `json:"title,omitempty"`
	Series  model.SeriesID `json:"series,omitempty"`
	Count   int            `json:"count,omitempty"`
	Trailer model.VideoID  `json:"trailer,omitempty"`
	Gate    *gateInList    `json:"gate,omitempty"`
	offerFacts

	Description string `json:"description,omitempty"`
	coverFacts
	// Total counts the videos of the course, including the free ones. Duration is their length.
	Total         int     `json:"total,omitempty"`
	Duration      float64 `json:"duration_seconds,omitempty"`
	upcomingFacts         // of Video
	Live          bool    `json:"live,omitempty"` // Video is an announced show

	// Held is true if the viewer may watch it already.
	Held bool `json:"held,omitempty"`
}

// offers answers GET /v1/offers with what the home page sells, or with ?series= or ?video= what that page does.
func (s *Server) offers(w http.ResponseWriter, r *http.Request) error {
	page, err := s.promotedOn(r)
	if err != nil {
		return err
	}
	var all []model.Promotion
	if s.Promotions != nil {
		all = s.Promotions.On(r.Context(), page)
	}
	out, pending := s.describePromotions(all)
	if pending { // a price is the point of this answer, and no picture waits for it
		ctx, cancel := detailsContext(r)
		defer cancel()
		s.awaitNames(r.WithContext(ctx))
		out, _ = s.describePromotions(all)
	}
	if page != (model.PromotedOn{}) && len(out) > 0 { // the home page knows what its viewer may watch
		out[0].Held = s.mayWatch(r, out[0].Video)
	}
	w.Header().Set("Cache-Control", "no-store")
	reply.JSON(w, http.StatusOK, map[string]any{"offers": out})
	return nil
}

// promotedOn returns the page that a request names. It must exist, so that invented ids do not reach the origins.
func (s *Server) promotedOn(r *http.Request) (page model.PromotedOn, err error) {
	switch q := r.URL.Query(); {
	case q.Has("series"):
		page.Series = model.SeriesID(q.Get("series"))
		_, err = s.seriesByID(r.Context(), page.Series)
	case model.VideoID(q.Get("video")).IsPreview():
		err = fault.New("edge/server.promotedOn", fault.NotFound, "a preview has no offers")
	case q.Has("video"):
		page.Video = model.VideoID(q.Get("video"))
		_, err = s.publicVideo(r.Context(), page.Video)
	case s.Home == nil:
		err = noHome()
	}
	return page, err
}

func (s *Server) describePromotions(all []model.Promotion) (out []promotionFacts, pending bool) {
	out = make([]promotionFacts, len(all))
	for i, p := range all {
		var gate model.Gate
		if len(p.Gate) > 0 {
			gate, _ = s.Gate(p.Gate) // no sale helps through one that cannot be read
		}
		offer := s.describeOffer(gate, &model.PublicVideo{ID: p.Video, Offer: &p.Offer})
		out[i] = promotionFacts{Video: p.Video, Title: p.Title, Series: p.Series, Count: p.Count, Trailer: p.Trailer,
			Gate: s.gateOf(p.Gate), offerFacts: *offer, Description: p.Description, Total: p.Total,
			Duration: p.Duration.Seconds(), upcomingFacts: upcomingOf(p.Upcoming)}
		out[i].Live = p.Upcoming != nil && p.Upcoming.Live
		if p.Cover.Video != "" {
			out[i].coverFacts = coverFacts{posterPath(p.Cover.Video), p.Cover.Blurred}
		}

		pending = pending || offer.isBeingRead() || (out[i].Gate != nil && out[i].Gate.Pending)
	}
	return out, pending
}

// mayWatch reports whether the viewer is signed in, and a video's gate is known to admit them.
func (s *Server) mayWatch(r *http.Request, video model.VideoID) bool {
	viewer, err := s.signin.Viewer(r)
	if err != nil || video == "" || viewer.Site != "" || s.limits.Enter(overload.SessionRequest, fairshare.Client(r.RemoteAddr)) != nil {
		return false
	}
	defer s.limits.Leave(overload.SessionRequest)
	ctx, cancel := context.WithTimeout(r.Context(), detailsTimeout)
	defer cancel()
	return s.Rights.MayWatch(ctx, video, viewer.Wallet, nil) == nil
}
