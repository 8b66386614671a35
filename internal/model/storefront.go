package model

import (
	"encoding/json"
	"time"
)

// Storefront is the brand that creators set in the studio. Where a field is empty, the operator's site.* settings apply.
type Storefront struct {
	Name    string `json:"name,omitempty"`
	Accent  string `json:"accent,omitempty"`  // #rrggbb
	About   string `json:"about,omitempty"`   // a few words for the home page and link previews
	Contact string `json:"contact,omitempty"` // an email address, or a page over https
	Logo    []byte `json:"logo,omitempty"`
	LegalLinks
	LegalTexts // edges get none
	EmailTexts // nor of these
	// Footer is set only for edges.
	Footer Footer `json:"footer,omitzero"`
	// SharpThumbnails makes the frame of a gated video its public poster, instead of the blurred one. Each origin
	// applies its own setting to its videos.
	SharpThumbnails bool `json:"sharp_thumbnails,omitempty"`
	// UpdatedAt is zero if nothing was ever set. Of several origins' storefronts, edges show the latest.
	UpdatedAt time.Time `json:"updated_at,omitzero"`
}

// LegalLinks are pages over https. Each takes the place of its text.
type LegalLinks struct {
	TermsURL       string `json:"terms_url,omitempty"`
	PrivacyURL     string `json:"privacy_url,omitempty"`
	LegalNoticeURL string `json:"legal_notice_url,omitempty"`
}

// LegalTexts are the pages that an origin shows itself.
type LegalTexts struct {
	TermsText       string `json:"terms_text,omitempty"`
	PrivacyText     string `json:"privacy_text,omitempty"`
	LegalNoticeText string `json:"legal_notice_text,omitempty"`
}

// EmailTexts are the creator's own paragraphs in emails to customers.
type EmailTexts struct {
	PurchaseEmailText string `json:"purchase_email_text,omitempty"` // in the confirmation of a payment by card
	LinkEmailText     string `json:"link_email_text,omitempty"`     // with a link that the creator sends
}

// The paths of an origin's pages that footers link.
const (
	TermsPath       = "/terms"
	PrivacyPath     = "/privacy"
	LegalNoticePath = "/legal-notice"
	CancelPath      = "/cancel"
	WithdrawPath    = "/withdraw"
)

// Footer has the URLs of those pages. Each is empty unless the origin has it now. They are derived, and never stored.
type Footer struct {
	Terms       string `json:"terms,omitempty"`
	Privacy     string `json:"privacy,omitempty"`
	LegalNotice string `json:"legal_notice,omitempty"`
	Cancel      string `json:"cancel,omitempty"`
	Withdraw    string `json:"withdraw,omitempty"`
}

// Promotion is a course, or a group of videos with one gate, and the way to buy it. It names only what its page may
// lead to.
type Promotion struct {
	// Video is the gated video on whose page a pass is bought. Without one, only the offer's link can be used.
	Video   VideoID         `json:"video,omitempty"`
	Title   string          `json:"title,omitempty"`
	Series  SeriesID        `json:"series,omitempty"`
	Count   int             `json:"count,omitempty"` // how many videos have this gate
	Trailer VideoID         `json:"trailer,omitempty"`
	Gate    json.RawMessage `json:"gate,omitempty"`
	Offer   Offer           `json:"offer"`

	Description string `json:"description,omitempty"` // shortened; only with a Title
	Cover       Cover  `json:"cover,omitzero"`
	// Total counts the videos of the course, including the free ones. Duration is their length.
	Total    int           `json:"total,omitempty"`
	Duration time.Duration `json:"duration,omitempty"`
	// Upcoming is set if Video is announced.
	Upcoming *Upcoming `json:"upcoming,omitempty"`
}

// Promotions are what an origin promotes on a page.
type Promotions struct {
	Promotions []Promotion `json:"promotions"`
}

// MaxPromotions is how many promotions the home page has.
const MaxPromotions = 6

// PromotedOn is the page of a series or of a public video. Zero is the home page.
type PromotedOn struct {
	Series SeriesID
	Video  VideoID
}
