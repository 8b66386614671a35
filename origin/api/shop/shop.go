// Package shop has the routes for selling: passes, claim links, sales, offers, cards and customers. It reads requests and
// writes answers. The rules are in origin/shop, and origin/api authenticates and audits the callers.
//
// routes.go names the file of each handler, and requests.go finds what their requests name. The tests call a whole
// server, and so are in origin/api.
package shop

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/moneygrant"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Cluster reads what the shop needs from the watchers and the catalog.
type Cluster interface {
	customers.Index
	// Sales reads sales for a wallet, which may be zero. It leaves out contracts that are not sales, and fails if
	// no watcher can look now.
	Sales(ctx context.Context, refs []model.SaleRef, w model.Wallet) ([]model.Sale, error)
	// Currencies lists the tokens in which passes can be priced on a chain.
	Currencies(chain model.ChainID) []model.Currency
	// TokenDecimals reads a token. It fails if no watcher can look now, or the token does not answer.
	TokenDecimals(ctx context.Context, token model.TokenRef) (int, error)
	// CheckPayee fails with Invalid, at a field, if an address could never collect money. It also fails if no watcher
	// can look now.
	CheckPayee(ctx context.Context, chain model.ChainID, field string, a model.Address) error
	// PrepareSale fails with Invalid for terms that the contract refuses.
	PrepareSale(ctx context.Context, s NewSale) (PreparedSale, error)
	SaleActions(s model.Sale) SaleActions
	// SaleDeployment returns the transaction that sends a salt and the code of a sale to the CREATE2 deployer.
	SaleDeployment(chain model.ChainID, data []byte) Transaction
	// PassVideos lists the videos whose gates name a contract, newest first.
	PassVideos(contract model.TokenRef) []PassVideo
	// Course returns the published and announced videos that one token opens by itself, in the order of their courses.
	Course(ctx context.Context, pass model.TokenRef, ended bool) (Course, error)
	// Offer returns the offer of a published or announced video, which may be nil; NotFound for any other.
	Offer(ctx context.Context, id model.VideoID) (*model.Offer, error)
	// PasskeyDomain returns the domain of viewers' passkeys, if any, and whether they work on the watch page.
	PasskeyDomain() (domain string, watch bool)
	// HomeURL returns the address of the home page; empty if there is none.
	HomeURL() string
	// WatchURL returns the address of a video's page; empty if there is no edge.
	WatchURL(id model.VideoID) string
}

// Offers has the offers of series and passes, and derives those of videos; *catalog.Catalog implements it.
type Offers interface {
	SharedOffer(of catalog.OfferOwner) model.Offer
	EditOffer(ctx context.Context, of catalog.OfferOwner, edit func(*model.Offer)) (model.Offer, error)
	// OfferOf returns a video's offer with what it inherits, nil for none.
	OfferOf(v model.Video) *model.Offer
	Alternatives(pass model.TokenRef) (model.Offer, model.Gate)
	GatesOf(pass model.TokenRef) (gates []model.Gate, areAll bool)
	ManagedSale(ref model.SaleRef) (model.Sale, bool)
	Includes(bundle, part model.TokenRef) bool
	StockOf(price model.OfferPlan) (catalog.Stock, error)
	PricesChanged() error
	Shown(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
	Featured(ctx context.Context, pass model.TokenRef, from model.PromotedOn) (catalog.Featured, error)
	Parsed(gate json.RawMessage) model.Gate
}

// Videos has the offers of single videos.
type Videos interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	// SetOffer sets where refused viewers get a pass, nil for nowhere.
	SetOffer(ctx context.Context, id model.VideoID, offer *model.Offer) (model.Video, error)
}

// Handlers answers the shop's routes. api.Config and api.Parts describe the fields that have no comment.
type Handlers struct {
	Passes    *passes.Service     // nil if the operator pays for no passes
	Cards     *cards.Service      // nil like Passes
	Mail      *mail.Outbox        // nil if the operator has set no server
	Logins    *emaillogin.Service // nil without Passes
	Labels    *label.Store
	Customers *customers.Directory
	Money     *moneygrant.Registry
	Accounts  *account.Accounts
	Cluster   Cluster
	Offers    Offers
	Videos    Videos

	GetSeries func(context.Context, model.SeriesID) (model.Series, error)
	ClaimPage rest.Handler
	PageURL   func(*http.Request) string // of the studio, with a slash at the end
	// ReadJPEG converts the picture in a request's body.
	ReadJPEG func(http.ResponseWriter, *http.Request) ([]byte, error)

	PublicURL     string
	IsTestChain   func(model.ChainID) bool
	StripeStandIn bool
	CheckLive     func() error
}
