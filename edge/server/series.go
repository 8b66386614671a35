package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/edge/pages/pitch"
	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Directory has series and announced videos; a *home.Directory is one. Both methods fail with NotFound for unknown ids.
type Directory interface {
	Series(ctx context.Context, id model.SeriesID) (*model.PublicSeries, error)
	Announcement(ctx context.Context, id model.VideoID) (*model.PublicVideo, error)
}

// episodeFacts is what a viewer who may know a series sees of one of its videos.
type episodeFacts struct {
	ID       model.VideoID `json:"id"`
	Title    string        `json:"title"`
	Duration float64       `json:"duration_seconds"`
	Poster   string        `json:"poster,omitempty"`
	Blurred  bool          `json:"blurred,omitempty"` // the poster is
	Summary  string        `json:"summary,omitempty"`
	Captions bool          `json:"captions,omitempty"`
	Free     bool          `json:"free,omitempty"`
	Position int           `json:"position,omitempty"` // only in the library
	Gate     *gateInList   `json:"gate,omitempty"`
	upcomingFacts
}

func episodeOf(e model.Episode) episodeFacts {
	out := episodeFacts{ID: e.ID, Title: e.Title, Duration: e.Duration.Seconds(), Summary: e.Summary,
		Captions: e.HasCaptions, upcomingFacts: upcomingOf(e.Upcoming)}
	if e.HasPoster {
		out.Poster, out.Blurred = posterPath(e.ID), e.Blurred
	}
	return out
}

func (s *Server) seriesByID(ctx context.Context, id model.SeriesID) (*model.PublicSeries, error) {
	if s.Directory == nil {
		return nil, fault.New("edge/server.seriesByID", fault.NotFound, "no series %.80q", string(id))
	}
	return s.Directory.Series(ctx, id)
}

// trailerWait is how long the facts of an episode wait for its series. They are needed to sign in.
const trailerWait = time.Second

// trailerOfSeries returns the trailer of a gated video's series, if this edge can learn it now.
func (s *Server) trailerOfSeries(ctx context.Context, v *model.PublicVideo) model.VideoID {
	if v.Series == "" || (v.Upcoming == nil && s.opensToAll(v)) {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, trailerWait)
	defer cancel()
	one, err := s.seriesByID(ctx, v.Series)
	if err != nil || one.Trailer == v.ID {
		return ""
	}
	return one.Trailer
}

// series answers GET /v1/series/{series} with its published and announced videos, in order: all, or a page of them.
func (s *Server) series(w http.ResponseWriter, r *http.Request) error {
	one, err := s.seriesByID(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}
	page, next, err := pageOf(r, one.Episodes, model.MaxEpisodes, model.MaxEpisodes,
		func(e model.Episode) model.VideoID { return e.ID })
	if err != nil {
		return err
	}
	gates := map[int]*gateInList{}
	for i, raw := range one.Gates {
		gates[i] = s.gateOf(raw)
	}
	videos := make([]episodeFacts, len(page))
	for i, e := range page {
		videos[i] = episodeOf(e)
		videos[i].Gate = gates[e.Gate]
		videos[i].Free = videos[i].Gate != nil && videos[i].Gate.Public
	}

	out := struct {
		ID          model.SeriesID `json:"id"`
		Title       string         `json:"title"`
		Description string         `json:"description,omitempty"`
		Trailer     model.VideoID  `json:"trailer,omitempty"`
		coverFacts
		Videos []episodeFacts `json:"videos"`
		Count  int            `json:"count"`
		Next   string         `json:"next_page_token,omitempty"`
		More   bool           `json:"more,omitempty"`
		ByCard bool           `json:"by_card,omitempty"`
	}{one.ID, one.Title, one.Description, one.Trailer, coverFacts{}, videos, len(one.Episodes), next, one.More, one.ByCard}
	if cover := one.Cover; cover.Video != "" {
		out.coverFacts = coverFacts{coverPath(one.ID), cover.Blurred}
	}
	return s.shared.send(w, r, out, nil)
}

// coverFacts are empty if a course has no picture.
type coverFacts struct {
	Cover        string `json:"cover,omitempty"`
	CoverBlurred bool   `json:"cover_blurred,omitempty"`
}

// episodePlace is where an episode stands in its series.
type episodePlace struct {
	ID       model.VideoID `json:"id"`
	Position int           `json:"position"` // from 1
}

// maxNearby is how many episodes the watch page lists.
const maxNearby = 50

// seriesOfVideo answers GET /v1/videos/{video}/series with the video's place and the episodes around it, or with 204
// if the viewer may know of no series. The parameter series proves that the viewer has the series' link.
func (s *Server) seriesOfVideo(w http.ResponseWriter, r *http.Request) error {
	v, err := s.publicVideo(r.Context(), model.VideoID(r.PathValue("video")))
	if err != nil {
		return err
	}
	var seen *model.PublicSeries
	if v.Series != "" {
		whole, err := s.seriesByID(r.Context(), v.Series)
		if err == nil {
			seen = home.SeenFrom(whole, v.ID, r.URL.Query().Get("series") == string(v.Series))
		} else if fault.KindOf(err) != fault.NotFound {
			return err
		}
	}
	if seen == nil {
		w.Header().Set("Cache-Control", "no-store")
		w.WriteHeader(http.StatusNoContent)
		return nil
	}
	out := struct {
		ID       model.SeriesID `json:"id,omitempty"`
		Title    string         `json:"title"`
		Position int            `json:"position"`
		Count    int            `json:"count"`
		Next     *episodeFacts  `json:"next,omitempty"`
		// Nearby begins with the episode at the position From.
		Nearby []episodeFacts `json:"nearby"`
		From   int            `json:"nearby_from"`
		ByCard bool           `json:"by_card,omitempty"`
		// FirstFree is the first episode that anybody can watch now.
		FirstFree episodePlace `json:"first_free,omitzero"`
	}{ID: seen.ID, Title: seen.Title, Count: len(seen.Episodes), Position: 1 + slices.IndexFunc(seen.Episodes, func(e model.Episode) bool { return e.ID == v.ID })}

	out.ByCard = seen.ByCard

	isFree := map[int]bool{} // by gate
	for i, raw := range seen.Gates {
		g, err := s.Gate(raw)
		isFree[i] = err == nil && g.Public
	}
	describe := func(e model.Episode) episodeFacts {
		facts := episodeOf(e)
		facts.Free = isFree[e.Gate]
		return facts
	}
	playsForAll := func(e model.Episode) bool { return isFree[e.Gate] && e.Upcoming == nil }
	if i := slices.IndexFunc(seen.Episodes, playsForAll); i >= 0 {
		out.FirstFree = episodePlace{seen.Episodes[i].ID, i + 1}
	}

	if out.Position < out.Count {
		out.Next = new(describe(seen.Episodes[out.Position]))
	}
	first := max(0, min(out.Position-1-maxNearby/2, out.Count-maxNearby))
	out.From = first + 1
	for _, e := range seen.Episodes[first:min(first+maxNearby, out.Count)] {
		out.Nearby = append(out.Nearby, describe(e))
	}
	return s.shared.send(w, r, out, nil)
}

// seriesPage sends the page of a series.
func (s *Server) seriesPage(w http.ResponseWriter, r *http.Request) error {
	id := model.SeriesID(r.PathValue("series"))
	one, err := s.seriesByID(r.Context(), id)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return err
	}
	if err != nil { // the page's script says so, and tries again
		w.Header().Set("X-Robots-Tag", "noindex")
		return s.page.Load().Series(w, r, s.pageEdges(r), watchpage.SeriesPage{Title: "…"})
	}

	page := watchpage.SeriesPage{Title: one.Title, Description: one.Description, Language: localeOf(r),
		Base: s.pageURL(r), Path: "/series/" + string(id), Prices: s.pricesOfSeries(r, id)}
	page.Logo = s.page.Load().Picture(page.Base)
	page.OEmbed = s.baseURL(r) + "/oembed?format=json&url=" + url.QueryEscape(page.Base+page.Path)
	if one.Cover.Video != "" {
		page.Cover = coverPath(id)
	}
	for _, e := range one.Episodes {
		path := fmt.Sprintf("/watch/%s?series=%s", e.ID, id)
		page.Episodes = append(page.Episodes, watchpage.Link{Title: e.Title, Path: path})
	}

	if one.Visibility != model.SeriesPublic { // unlisted videos may join it at any time
		w.Header().Set("X-Robots-Tag", "noindex, nofollow")
	}
	return s.page.Load().Series(w, r, s.pageEdges(r), page)
}

// pricesOfSeries returns none if they are not here in time.
func (s *Server) pricesOfSeries(r *http.Request, id model.SeriesID) []pitch.Price {
	if s.Promotions == nil {
		return nil
	}
	ctx, cancel := previewContext(r, previewForPeople)
	defer cancel()

	sold := s.Promotions.On(ctx, model.PromotedOn{Series: id})
	if len(sold) == 0 {
		return nil
	}
	return s.pricesOf(sold[0].Gate, &sold[0].Offer)
}

// gateOf describes a gate for a list. It returns nil if there is none, or if it is of a later release.
func (s *Server) gateOf(raw json.RawMessage) *gateInList {
	g, err := s.Gate(raw)
	if err != nil {
		return nil
	}
	return new(s.listedGate(g))
}
