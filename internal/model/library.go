package model

import (
	"encoding/json"
	"time"
)

// ManagedPasses is what an origin tells edges about the passes that were made there, for viewers' libraries.
type ManagedPasses struct {
	Passes        []ManagedPass `json:"passes"`
	PasskeyDomain string        `json:"passkey_domain,omitempty"`
	SiteMoved     bool          `json:"site_moved,omitempty"`   // as in Passkeys
	AccountPage   string        `json:"account_page,omitempty"` // likewise
}

// ManagedPass is a collection of passes that an origin has deployed.
type ManagedPass struct {
	Ref  TokenRef `json:"ref"`
	Name string   `json:"name"`
	// Offer has the plans of its videos that sell it.
	Offer Offer `json:"offer,omitzero"`
	// SoldWith is the oldest video that offers sales. Sponsored purchases need one. It may be unlisted.
	SoldWith VideoID `json:"sold_with,omitempty"`
	// Indirect is true if a gate admits through it also wallets that hold none, such as delegates and renters.
	Indirect bool `json:"indirect,omitempty"`
	// Memberships is true if it was ever sold as a membership, so that its holders may have one.
	Memberships bool `json:"memberships,omitempty"`
}

// MaxPassVideos is how many videos of one pass a library has.
const MaxPassVideos = 1000

// PassVideos are the published and announced videos whose gates name a pass, in the order of their courses. Most are
// unlisted, so only a viewer whom its gate admits may learn of one.
type PassVideos struct {
	Videos []PassVideo `json:"videos"`
	// Gates are the gates of the videos, each once.
	Gates []json.RawMessage `json:"gates"`
	More  bool              `json:"more,omitempty"` // there are more than MaxPassVideos
}

// PassVideo is a video in a library.
type PassVideo struct {
	Episode
	Course CoursePlace `json:"course,omitzero"`
}

// CoursePlace is where a video stands in its series; zero if it has none.
type CoursePlace struct {
	// Series is for viewers only if Linked is set.
	Series SeriesID `json:"series"`
	// Linked is true if the video leads its viewers to the series' page.
	Linked bool `json:"linked,omitempty"`
	// Title is empty if its videos do not name the series.
	Title    string `json:"title,omitempty"`
	Position int    `json:"position"`          // on the series' page, from 1
	ByCard   bool   `json:"by_card,omitempty"` // as in PublicSeries
}

// Library is what a wallet has of the managed passes.
type Library struct {
	Passes []HeldPass
	// Courses have the videos that admit the wallet through a managed pass.
	Courses []Course
	// Partial is true if an origin or a chain did not answer, and More if a pass has too many videos.
	Partial, More bool
}

// HeldPass is a pass in a wallet. Of several in one collection, the latest end counts.
type HeldPass struct {
	ManagedPass
	EndsAt     time.Time // zero if it does not expire
	Ended      bool
	Membership *Membership // nil if none pays for it, or its origin does not answer
}

// Course is the videos of a series in order, or those of a pass that are in none. Its fields are safe for the viewer.
type Course struct {
	Title     string   // of the series, or else of the pass
	Series    SeriesID // empty unless one of the videos leads to its page
	InOrder   bool     // it is a series
	ByCard    bool     // as in PublicSeries
	Episodes  []Episode
	Positions []int // of the episodes, on the page of Series
}
