package server

import (
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/pages/watchpage"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// usualPage and maxPage are numbers of videos.
	usualPage, maxPage = 100, 200
)

// listedFacts is what anybody may know about a listed video.
type listedFacts struct {
	ID        model.VideoID      `json:"id"`
	Title     string             `json:"title"`
	Duration  float64            `json:"duration_seconds"`
	Poster    string             `json:"poster,omitempty"`
	Blurred   bool               `json:"blurred,omitempty"` // the poster is
	CreatedAt time.Time          `json:"created_at"`
	Gate      gateInList         `json:"gate"`
	Series    *model.SeriesPlace `json:"series,omitempty"`
	model.Audience
}

func noHome() error {
	return fault.New("edge/server.noHome", fault.NotFound, "this edge has no home page")
}

// homePage sends the home page.
func (s *Server) homePage(w http.ResponseWriter, r *http.Request) error {
	if s.Home == nil {
		return noHome()
	}
	return s.page.Load().Home(w, r, s.pageEdges(r), s.pageURL(r), s.homeLinks(r))
}

// maxHomeLinks keeps the home page small. Browsers get the links too, and do not show them.
const maxHomeLinks = 30

// homeLinks returns the newest listed series and videos, for readers that run no script. Browsers get them only if
// the list is in memory.
func (s *Server) homeLinks(r *http.Request) (links []watchpage.Link) {
	ctx, cancel := previewContext(r, 0)
	defer cancel()
	all, err := s.Home.Videos(ctx)
	if err != nil {
		return nil
	}

	var series, videos []watchpage.Link
	isLinked := map[model.SeriesID]bool{}
	for _, v := range all {
		switch {
		case v.Series == nil || v.Series.ID == "":
			videos = append(videos, watchpage.Link{Title: v.Title, Path: "/watch/" + string(v.ID)})
		case !isLinked[v.Series.ID]:
			isLinked[v.Series.ID] = true
			series = append(series, watchpage.Link{Title: v.Series.Title, Path: "/series/" + string(v.Series.ID)})
		}
	}
	links = append(series, videos...)
	return links[:min(len(links), maxHomeLinks)]
}

// listedVideos answers GET /v1/videos with a page of the videos that creators list, newest first.
func (s *Server) listedVideos(w http.ResponseWriter, r *http.Request) error {
	if s.Home == nil {
		return noHome()
	}
	if wantsNames(r) {
		s.awaitNames(r)
	}
	all, err := s.Home.Videos(r.Context())
	if err != nil {
		return err
	}
	page, next, err := pageOf(r, all, usualPage, maxPage, func(v model.ListedVideo) model.VideoID { return v.ID })
	if err != nil {
		return err
	}
	out := struct {
		Videos  []listedFacts `json:"videos"`
		Next    string        `json:"next_page_token,omitempty"`
		Partial bool          `json:"partial,omitempty"` // an origin does not respond, and may have more
		// Library is true if viewers may have videos beyond these.
		Library       bool   `json:"library,omitempty"`
		PasskeyDomain string `json:"passkey_domain,omitempty"`
		AccountPage   string `json:"account_page,omitempty"`
		SiteMoved     bool   `json:"site_moved,omitempty"`
	}{Videos: []listedFacts{}, Next: next, Partial: s.Home.Partial()}
	if s.Library != nil {
		hasPasses, passkeys := s.Library.SignIn(r.Context())
		out.Library = hasPasses
		out.PasskeyDomain = passkeys.PasskeyDomain
		out.AccountPage = passkeys.AccountPage
		out.SiteMoved = passkeys.SiteMoved
	}
	for _, v := range page {
		g, err := s.Gate(v.Gate)
		if err != nil {
			continue // of a later release
		}
		one := listedFacts{ID: v.ID, Title: v.Title, Duration: v.Duration.Seconds(), CreatedAt: v.CreatedAt.UTC(),
			Gate: s.listedGate(g), Series: v.Series, Audience: v.Audience}
		if v.Poster != nil {
			one.Poster, one.Blurred = posterPath(v.ID), v.Blurred
		}
		out.Videos = append(out.Videos, one)
	}
	return s.shared.send(w, r, out, nil)
}

// openedFacts is whether the viewer's wallet may watch a listed video.
type openedFacts struct {
	ID    model.VideoID `json:"id"`
	Opens string        `json:"opens"` // yes, no, or unknown while a chain cannot be read
	// Tokens are ids of the viewer's tokens that open it, if its gate tells them apart.
	Tokens []string `json:"tokens,omitempty"`
}

// openedVideos answers GET /v1/videos:opened for a viewer who is signed in.
func (s *Server) openedVideos(w http.ResponseWriter, r *http.Request) error {
	if s.Home == nil {
		return noHome()
	}
	viewer, err := s.signin.Viewer(r)
	if err != nil {
		return err
	}
	list, answers, err := s.Home.Opened(r.Context(), viewer.Wallet)
	if err != nil {
		return err
	}
	out := struct {
		Wallet string        `json:"wallet"`
		Videos []openedFacts `json:"videos"`
	}{evm.Checksum(viewer.Wallet), make([]openedFacts, len(list))}
	for i, v := range list {
		out.Videos[i] = openedFacts{v.ID, "unknown", answers[i].Tokens}
		if answers[i].Known {
			out.Videos[i].Opens = map[bool]string{true: "yes", false: "no"}[answers[i].Admits]
		}
	}
	reply.JSON(w, http.StatusOK, out)
	return nil
}
