package shop

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// shopBody is what anybody who knows a sale's id may learn. It reveals no unlisted video or series, unless
// the request names a page that leads there.
type shopBody struct {
	Pass          string      `json:"pass_name"`
	Contract      string      `json:"contract"`
	Picture       []byte      `json:"picture,omitempty"`
	Prices        []shopPrice `json:"prices"`
	Now           time.Time   `json:"now"`
	SoldOut       bool        `json:"sold_out,omitempty"`
	Paused        bool        `json:"paused,omitempty"`
	Test          bool        `json:"test,omitempty"`
	PortalURL     string      `json:"portal_url,omitempty"`
	PasskeyDomain string      `json:"passkey_domain,omitempty"`
	EmailLogin    bool        `json:"email_login,omitempty"` // it can be bought for an email account
	SiteMoved     bool        `json:"site_moved,omitempty"`  // some customers' passkeys are stranded

	Course  shopCourse `json:"course,omitzero"`
	SiteURL string     `json:"site_url,omitempty"` // the home page

	Videos catalog.Stock     `json:"videos,omitempty"`
	Plans  []model.OfferPlan `json:"plans,omitempty"`
	// WatchURL is the page of the request's video, on which sales on the chain are bought.
	WatchURL string `json:"watch_url,omitempty"`
	// MorePlans is true if that page may have sales of collections that were not made here.
	MorePlans bool      `json:"more_plans,omitempty"`
	Overlaps  []overlap `json:"overlaps,omitempty"`
	// NoTrial says why the request's recipient would get no price's trial.
	NoTrial cards.NoTrial `json:"no_trial,omitempty"`
}

// shopCourse is what the buyer is about to buy, and the way back to it.
type shopCourse struct {
	Title    string  `json:"title"`
	URL      string  `json:"url"`
	Count    int     `json:"count"`
	Duration float64 `json:"duration_seconds"`
	Cover    string  `json:"cover,omitempty"`
	IsSeries bool    `json:"is_series"`

	CoverBlurred bool      `json:"cover_blurred,omitempty"`
	PublishAt    time.Time `json:"publish_at,omitzero"` // of an announced video
}

type shopPrice struct {
	Sale string `json:"sale"`
	cards.Terms
	// Insufficient is true if it does not open the request's video by itself.
	Insufficient bool `json:"insufficient,omitempty"`
}

type saleRequest struct {
	Sale   string         `json:"sale"`
	Video  model.VideoID  `json:"video"`
	Series model.SeriesID `json:"series"`
	recipientBody
}

// readCardSale answers POST /v1/checkouts:readSale {sale, video, series}, which may have a recipient as for a claim. So
// nobody makes a passkey or pays in vain.
func (s *Handlers) readCardSale(w http.ResponseWriter, r *http.Request, in saleRequest) error {
	shop, err := s.Cards.Shop(in.Sale)
	if err != nil {
		return err
	}
	pass := refOf(shop.Collection)
	prices, stock, err := s.inStock(pass)
	if err != nil {
		return err
	}
	from, err := s.cameFrom(r.Context(), in.Video)
	if err != nil {
		return err
	}

	out := shopBody{Pass: shop.Collection.Name, Contract: evm.Checksum(pass.Contract), Prices: []shopPrice{}, Videos: stock,
		SoldOut: shop.SoldOut, Paused: shop.Paused, Test: shop.Test, PortalURL: shop.PortalURL, Now: shop.Now.UTC().Truncate(time.Second)}
	gate := s.Offers.Parsed(from.Gate)
	for _, sale := range shop.Sales {
		if i := slices.IndexFunc(prices, func(p model.OfferPlan) bool { return p.Sale == sale.ID }); i >= 0 {
			isInsufficient := in.Video != "" && !plans.GoodsOf(prices[i]).Opens(gate)
			out.Prices = append(out.Prices, shopPrice{Sale: sale.ID, Terms: sale.Terms, Insufficient: isInsufficient})
		}
	}

	if to, err := s.recipientOf(r, in.recipientBody); err == nil { // the checkout explains a bad one
		out.Overlaps = s.overlapsOf(pass, to.Wallet, shop.Now)
		if !to.Wallet.IsZero() && slices.ContainsFunc(shop.Sales, func(sale cards.Sale) bool { return sale.TrialDays > 0 }) {
			out.NoTrial = s.Cards.WhyNoTrial(pass.Contract, to)
		}
	}

	s.addPlans(&out, pass, from)
	if out.Plans == nil && from.ID == "" {
		out.Plans = prices
	}

	out.SiteURL = s.Cluster.HomeURL()
	out.Course, err = s.courseOf(r.Context(), pass, model.PromotedOn{Series: in.Series, Video: in.Video})
	if err != nil {
		return err
	}

	out.Picture, _ = s.Labels.Picture(pass.Contract) // the page works without one
	out.PasskeyDomain = s.passkeyDomain()
	out.EmailLogin = shop.Collection.EmailLogin && s.Mail.IsOn()
	out.SiteMoved = s.Passes.Buyers.HasStranded()
	return rest.Send(w, http.StatusOK, out)
}

// courseOf returns zero if nothing may be shown, or there is no edge.
func (s *Handlers) courseOf(ctx context.Context, pass model.TokenRef, from model.PromotedOn) (shopCourse, error) {
	site := s.siteURL()
	f, err := s.Offers.Featured(ctx, pass, from)
	if err != nil || f.Count == 0 || site == "" {
		return shopCourse{}, err
	}

	out := shopCourse{Title: f.Title, Count: f.Count, Duration: f.Duration.Seconds(), IsSeries: f.IsSeries}
	if f.Series != "" {
		out.URL = site + "/series/" + string(f.Series)
		out.Cover = site + "/v1/series/" + string(f.Series) + "/cover.jpg"
	} else {
		out.URL = s.Cluster.WatchURL(f.Video)
		out.Cover = posterURL(site, f.Video)
	}

	out.CoverBlurred = f.IsBlurred
	if f.Upcoming != nil {
		out.PublishAt = f.Upcoming.At.UTC()
	}

	if !f.HasPoster {
		out.Cover = ""
	}
	return out, nil
}

// cameFrom returns the video that has led a buyer here; zero if there is none, or viewers cannot find it.
func (s *Handlers) cameFrom(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	if id == "" || len(id) > rest.MaxID {
		return model.PublicVideo{}, nil
	}

	v, err := s.Offers.Shown(ctx, id)
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return model.PublicVideo{}, nil
	}
	return v, err
}

// addPlans adds the plans of the buyer's video, or else those that are as good as the pass. It reads no chain.
func (s *Handlers) addPlans(out *shopBody, pass model.TokenRef, from model.PublicVideo) {
	offer, gate := *cmp.Or(from.Offer, &model.Offer{}), s.Offers.Parsed(from.Gate)
	if from.ID == "" || gate.Public {
		offer, gate = s.Offers.Alternatives(pass)
	} else {
		out.WatchURL = s.Cluster.WatchURL(from.ID)
	}

	out.Plans = plans.Resolve(offer, gate, func(ref model.SaleRef) (model.Sale, bool) {
		sale, isKnown := s.Offers.ManagedSale(ref)
		out.MorePlans = out.MorePlans || !isKnown
		return sale, isKnown
	}).Plans
}

// siteURL returns the address of the viewers' pages, without a path; empty if there is no edge.
func (s *Handlers) siteURL() string { return strings.TrimSuffix(s.Cluster.WatchURL(""), "/watch/") }

func posterURL(site string, id model.VideoID) string {
	return site + "/v1/videos/" + string(id) + "/poster.jpg"
}
