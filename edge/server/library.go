package server

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxOffers limits the ended passes whose sales one request reads.
const maxOffers = 4

// Library has what viewers' managed passes open; a *home.Library is one. Safe for concurrent use.
type Library interface {
	// SignIn reports whether there are managed passes, and the domain of the passkeys that can hold them, if any.
	SignIn(ctx context.Context) (hasPasses bool, passkeys model.Passkeys)
	// Of fails with Stale if no watcher answers.
	Of(ctx context.Context, w model.Wallet) (model.Library, error)
}

// heldPassFacts is a pass in the viewer's library. Its offer names a video only for a sponsored purchase.
type heldPassFacts struct {
	Chain    model.ChainID `json:"chain"`
	Contract model.Address `json:"contract"`
	Name     string        `json:"name"`
	EndsAt   time.Time     `json:"ends_at,omitzero"`
	Ended    bool          `json:"ended,omitempty"`
	Link     *offerLink    `json:"link,omitempty"`
	Partial  bool          `json:"partial,omitempty"` // its sales were not read in time
	saleOffers
	planList

	Membership *model.Membership `json:"membership,omitempty"`
}

type courseFacts struct {
	Title   string         `json:"title"`
	Series  model.SeriesID `json:"series,omitempty"`
	InOrder bool           `json:"in_order,omitempty"`
	ByCard  bool           `json:"by_card,omitempty"`
	Videos  []episodeFacts `json:"videos"`
}

// library answers GET /v1/library for a viewer who is signed in.
func (s *Server) library(w http.ResponseWriter, r *http.Request) error {
	if s.Library == nil {
		return noHome()
	}
	viewer, err := s.libraryOwner(r)
	if err != nil {
		return err
	}

	var positions []positionFacts
	var reading sync.WaitGroup
	reading.Go(func() { positions = s.positionsOf(r.Context(), model.PositionQuery{Wallet: viewer.Wallet}) })
	lib, err := s.Library.Of(r.Context(), viewer.Wallet)
	reading.Wait()
	if err != nil {
		return err
	}
	out := struct {
		Passes    []heldPassFacts `json:"passes"`
		Courses   []courseFacts   `json:"courses"`
		Positions []positionFacts `json:"positions,omitempty"`
		Partial   bool            `json:"partial,omitempty"`
		More      bool            `json:"more,omitempty"`
	}{s.heldPasses(r, lib.Passes, viewer.Wallet), make([]courseFacts, len(lib.Courses)), positions, lib.Partial, lib.More}
	for i, c := range lib.Courses {
		out.Courses[i] = courseFacts{Title: c.Title, Series: c.Series, InOrder: c.InOrder, ByCard: c.ByCard}
		for j, e := range c.Episodes {
			episode := episodeOf(e)
			if c.Series != "" && j < len(c.Positions) {
				episode.Position = c.Positions[j]
			}
			out.Courses[i].Videos = append(out.Courses[i].Videos, episode)
		}
	}
	w.Header().Set("Cache-Control", "no-store")
	reply.JSON(w, http.StatusOK, out)
	return nil
}

// libraryOwner returns the viewer of a request, if their login may read all that their wallet has.
func (s *Server) libraryOwner(r *http.Request) (model.Viewer, error) {
	viewer, err := s.signin.Viewer(r)
	if err == nil && viewer.Site != "" { // it opens only the videos that allow that site
		return model.Viewer{}, fault.New("edge/server.libraryOwner", fault.Forbidden, "a login at another site cannot read the library")
	}
	return viewer, err
}

// heldPasses describes passes. Those that have ended get the sales that are read in time. A pass that is bought earlier
// would begin at once, and waste the days that are left.
func (s *Server) heldPasses(r *http.Request, passes []model.HeldPass, w model.Wallet) []heldPassFacts {
	ctx, cancel := detailsContext(r)
	defer cancel()

	out := make([]heldPassFacts, len(passes))
	var reads sync.WaitGroup
	offers := 0
	for i, p := range passes {
		out[i] = heldPassFacts{Chain: p.Ref.Chain, Contract: p.Ref.Contract, Name: p.Name, EndsAt: p.EndsAt, Ended: p.Ended, Membership: p.Membership}
		if !p.EndsAt.IsZero() {
			out[i].Link = linkOf(p.Offer)
			out[i].planList, _ = s.plansOf(p.Offer, holdersOf(p.Ref), nil)
		}
		if !p.Ended || len(p.Offer.Sales) == 0 || offers == maxOffers {
			continue
		}
		offers++
		reads.Go(func() { s.addSalesToMember(ctx, &out[i], p.ManagedPass, w) })
	}
	reads.Wait()
	return out
}

// holdersOf returns a gate through which only the sales of one pass help.
func holdersOf(pass model.TokenRef) model.Gate {
	return model.Gate{Rule: model.Rule{ERC721: &model.ERC721Rule{Chain: pass.Chain, Contract: pass.Contract, Min: 1}}}
}

// addSalesToMember reads the sales of a pass that has ended. The library stands without them.
func (s *Server) addSalesToMember(ctx context.Context, out *heldPassFacts, p model.ManagedPass, w model.Wallet) {
	awaitPaid := s.whoPays(ctx, p.SoldWith, p.Offer)
	details, isPartial := s.readForWallet(ctx, walletQuestion{wallet: w, offer: p.Offer, gate: holdersOf(p.Ref)})
	paid := model.ClaimsPaid{Currencies: awaitPaid().Currencies} // free passes are claimed on a video's page

	out.Partial = isPartial
	out.planList, _ = s.plansOf(p.Offer, holdersOf(p.Ref), details.Sales)
	out.saleOffers = newSaleOffers(details.Sales, w, paid)
	for _, sale := range out.TokenSales {
		if sale.Claim != nil {
			sale.Claim.Video = p.SoldWith
		}
	}
}
