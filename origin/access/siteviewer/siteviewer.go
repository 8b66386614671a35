// Package siteviewer lets customers' sites show gated videos to their own users. A viewer signs once to link a
// wallet to an account at the site. From then on, the site's backend opens sessions for that account.
//
// The gate applies to the linked wallet as to any viewer: it is checked here first, and then by the edge at each
// block. Only the site named in the signed message can use a link. The link expires on the date in that message,
// and the site or the viewer can revoke it earlier.
package siteviewer

import (
	"context"
	"encoding/json"
	"net/netip"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Messages issues and checks the messages that wallets sign. Safe for concurrent use.
type Messages interface {
	// Issue makes the message that links a wallet to an account.
	Issue(w LinkRequest) (Challenge, error)
	// Verify checks a signed message for a site. It fails with Unauthorized if this cluster did not issue it,
	// it has expired, or neither the wallet's key nor its contract signed it.
	Verify(ctx context.Context, site, message, signature, claim string) (Signed, error)
	// Visit returns the login with which edges and this origin let a linked wallet watch one video.
	Visit(link model.Login, video model.VideoID, until time.Time) (model.Login, error)
}

// LinkRequest describes the link that a viewer is asked to sign.
type LinkRequest struct {
	Site    model.Site
	Account string
	Wallet  model.Wallet
	Chain   model.ChainID
	// ContractAccount gives the owners of a contract account time to sign.
	ContractAccount bool
	Until           time.Time // midnight, UTC
}

// Challenge is a message to sign.
type Challenge struct {
	Message   string    `json:"message"`
	ExpiresAt time.Time `json:"expires_at"` // of the message, not of the link
	// Claim must be sent back with the signature. Only messages for contract accounts have one.
	Claim string `json:"claim,omitempty"`
}

// Signed is a link that a wallet has signed.
type Signed struct {
	Account string
	Wallet  model.Wallet
	Until   time.Time
	ID      model.LoginID
	Login   model.Login
	Voucher *model.Voucher // of a contract account
}

// Videos reads what edges may know about published videos; *poster.Posters is one.
type Videos interface {
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
}

// Watchers decide by the chains; an *actors/query/decide.Client is one.
type Watchers interface {
	Decide(ctx context.Context, gate json.RawMessage, w model.Wallet, atLeast []model.BlockRef) (model.Verdict, error)
	DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, atLeast []model.BlockRef) (model.Verdict, error)
	Describe(ctx context.Context, gate json.RawMessage, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error)
}

// Catalog keeps what edges must know; *catalog.Catalog is one.
type Catalog interface {
	KeepVoucher(ctx context.Context, v model.Voucher, until time.Time) error
	KeepClosings(ctx context.Context, closings []model.Closing) error
}

// Tickets seals the tickets of sessions; a chain/login.Tickets is one.
type Tickets interface {
	Seal(c ticket.Claims) (model.Ticket, error)
}

// Receipts signs decisions; a *receipt.Signer is one.
type Receipts interface {
	Sign(r model.Receipt) (model.Receipt, error)
}

// Config configures the Viewers. All fields but Now are required.
type Config struct {
	DB       *kv.DB // must sync its writes
	Messages Messages
	Videos   Videos
	Watchers Watchers
	Catalog  Catalog
	Tickets  Tickets
	Receipts Receipts
	// Edges lists the edges for a viewer at an address, the best first. The address may be invalid.
	Edges func(ctx context.Context, client netip.Addr) []model.EdgeChoice
	// Denied records a refusal in the stream of events. It must not block for long.
	Denied func(model.Event)
	Now    func() time.Time // nil for time.Now
}

// maxRecent is how many refusals are remembered, so that each is recorded once.
const maxRecent = 4_096

// Viewers has the links of this origin, and opens sessions. Safe for concurrent use.
type Viewers struct {
	Config
	links  *kv.Bucket // site, account, id -> Link
	ids    *kv.Bucket // id -> key in links
	ended  *kv.Bucket // id of an ended link, while its message could be used again
	wallet *kv.Bucket // wallet, id -> key in links
	opened *kv.Bucket // session id -> Opened
	recent *lru.Cache[refused, time.Time]
}

// New opens the links in cfg.DB.
func New(cfg Config) (*Viewers, error) {
	const op = "origin/access/siteviewer.New"
	if cfg.DB == nil || cfg.Messages == nil || cfg.Videos == nil || cfg.Watchers == nil || cfg.Catalog == nil ||
		cfg.Tickets == nil || cfg.Receipts == nil || cfg.Edges == nil || cfg.Denied == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	recent, err := lru.New[refused, time.Time](maxRecent)
	return &Viewers{Config: cfg, links: cfg.DB.Bucket("viewer_links"), ids: cfg.DB.Bucket("viewer_link_ids"), ended: cfg.DB.Bucket("viewer_links_ended"),
		wallet: cfg.DB.Bucket("viewer_link_wallets"), opened: cfg.DB.Bucket("viewer_sessions"), recent: recent}, fault.Wrap(op, err)
}
