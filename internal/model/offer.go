package model

import (
	"time"
)

// Offer tells viewers whom a gate refuses where they get a pass. A creator stores a link and sales. What viewers get is
// derived from the gate (internal/model/plans), and repeats its first link and sales in those fields.
type Offer struct {
	URL   string      `json:"url,omitempty"`   // a page of the creator's choice, over https
	Words string      `json:"words,omitempty"` // what is there, in the creator's words
	Sales []SaleRef   `json:"sales,omitempty"` // contracts that sell passes on the refusal itself
	Plans []OfferPlan `json:"plans,omitempty"` // never stored
}

// MaxOfferSales limits Offer.Sales.
const MaxOfferSales = 4

// IsZero reports whether nothing is offered.
func (o Offer) IsZero() bool { return o.URL == "" && len(o.Sales) == 0 }

// PlanKind is how a plan is paid.
type PlanKind string

// The kinds of plans.
const (
	CardPlan  PlanKind = "card"
	CoinPlan  PlanKind = "coin"
	TokenPlan PlanKind = "token"
	LinkPlan  PlanKind = "link"
	// UnreadPlan is a sale on the chain. It becomes a CoinPlan or a TokenPlan before a viewer gets it.
	UnreadPlan PlanKind = "unread"
)

// OfferPlan is one way to get a pass.
type OfferPlan struct {
	Kind     PlanKind `json:"kind"`
	Chain    ChainID  `json:"chain,omitempty"`
	Pass     Address  `json:"pass,omitzero"` // zero if it is unknown, as for the link of a video or a series
	PassName string   `json:"pass_name,omitempty"`
	Sale     string   `json:"sale,omitempty"`  // the id of a price by card, or a contract
	Price    string   `json:"price,omitempty"` // with its currency
	Every    string   `json:"every,omitempty"` // month or year for a membership
	Lasts    int64    `json:"lasts_seconds,omitempty"`
	URL      string   `json:"url,omitempty"`
	Words    string   `json:"words,omitempty"` // the creator's
	// TrialDays are free for a customer's first membership with a trial.
	TrialDays int `json:"trial_days,omitempty"`
	// Tax is true if Stripe works out the tax. Price includes that, unless TaxOnTop is true too.
	Tax      bool `json:"tax,omitempty"`
	TaxOnTop bool `json:"tax_on_top,omitempty"`
	// VideoCount is how many published or announced videos it opens by itself; 0 if that is unknown.
	VideoCount int `json:"video_count,omitempty"`
	// MoreVideos is how many of those are besides the video and its series.
	MoreVideos int `json:"more_videos,omitempty"`
	// OpensSeries is true if it is known to open every episode of the video's series.
	OpensSeries bool `json:"opens_series,omitempty"`
	// Sufficient is true if it is known to open the video by itself.
	Sufficient bool `json:"sufficient"`
}

// PassRef returns the plan's pass with its chain.
func (p OfferPlan) PassRef() TokenRef { return TokenRef{Chain: p.Chain, Contract: p.Pass} }

// Audience decides how pages speak of a video.
type Audience struct {
	ByCard     bool `json:"by_card,omitempty"`     // it has a price by card
	ForWallets bool `json:"for_wallets,omitempty"` // its gate names another's token beside a managed pass
}

// SaleRef names a contract that sells passes (PassSale or TokenSale in contracts/src).
type SaleRef struct {
	Chain    ChainID `json:"chain"`
	Contract Address `json:"contract"`
}

// Sale is the state of a sale for one wallet. Price, Balance and Coins are decimal, in wei.
//
// A sale for a token has a TokenPrice and a TokenState instead of the first two. Answers keep such sales in lists of
// their own, because every entry of "sales" has a price in wei.
type Sale struct {
	SaleRef
	Pass         Address   `json:"pass"` // the contract whose passes are sold
	PassName     string    `json:"pass_name,omitempty"`
	Creator      Address   `json:"creator"` // ends the sale and collects the money
	Price        string    `json:"price_wei,omitempty"`
	Supply       uint32    `json:"supply"`
	Sold         uint32    `json:"sold"`
	PerWallet    uint32    `json:"per_wallet"`
	Taken        uint32    `json:"taken"`                   // passes that the wallet got here
	Ends         time.Time `json:"ends_at,omitzero"`        // zero for no end
	LastsSeconds int64     `json:"lasts_seconds,omitempty"` // how long a pass is valid; 0 for ever
	Ended        bool      `json:"ended"`                   // by the creator
	CanMint      bool      `json:"can_mint"`                // has the minter role of Pass
	Open         bool      `json:"open"`                    // the wallet can get a pass now
	Balance      string    `json:"balance_wei,omitempty"`   // what the creator can collect
	Coins        string    `json:"coins_wei,omitempty"`     // what the wallet has on this chain

	// ReadAt is the time of the block at which it was read; zero if that is unknown.
	ReadAt time.Time `json:"-"`

	TokenPrice TokenPrice `json:"price,omitzero"`
	TokenState
}

// IsForToken reports whether the sale takes a token instead of the chain's coin.
func (s Sale) IsForToken() bool { return !s.TokenPrice.IsZero() }

// DefaultPerWallet is the limit for each wallet of a sale that names none. Members may buy an expiring pass again and
// again, but a free trial is for once.
func DefaultPerWallet(paid, expires bool, number uint32) uint32 {
	if paid && expires {
		return max(number, 1)
	}
	return 1
}

// Requirement compares what a rule of a gate asks for with what a wallet has. Amounts are decimal,
// in the token's smallest unit; empty if unknown.
type Requirement struct {
	Rule     string   `json:"rule"` // as in a gate: erc721, erc1155, erc20, erc4907_user, erc5643 or allow
	Chain    ChainID  `json:"chain,omitempty"`
	Contract Address  `json:"contract,omitzero"`
	TokenIDs []string `json:"token_ids,omitempty"` // that the rule asks for; empty for any
	Name     string   `json:"name,omitempty"`      // as the contract says
	Symbol   string   `json:"symbol,omitempty"`
	Decimals int      `json:"decimals,omitempty"`
	Held     string   `json:"held,omitempty"`
	Needed   string   `json:"needed,omitempty"`
	Enough   bool     `json:"enough"` // the wallet satisfies the rule
	Reason   string   `json:"reason,omitempty"`
	// EndedAt is when the wallet's subscription or rental has expired, if that is why the rule refuses it.
	EndedAt time.Time `json:"ended_at,omitzero"`
}

// RefusalDetails is what a viewer's page shows about a refusal: what each rule of the gate asks for
// and what the wallet has, and what is on sale. Omitted counts the rules that Rules leaves out.
type RefusalDetails struct {
	Rules   []Requirement
	Omitted int
	Sales   []Sale
}

// SignedClaim is a pass that a wallet asks for with a signature, for an operator who pays the
// transaction. For a sale that takes a token, the signature authorizes the payment.
type SignedClaim struct {
	SaleRef
	Wallet    Wallet    `json:"wallet"`
	Deadline  time.Time `json:"deadline"`
	Signature []byte    `json:"signature"`
	// Client is the network address that the viewer came from, for the limit of each address.
	Client string `json:"client,omitempty"`
}

// ClaimState is how far a claim is.
type ClaimState string

// The states of a claim. The last two are final.
const (
	ClaimWaiting ClaimState = "waiting" // not sent yet
	ClaimSent    ClaimState = "sent"    // the transaction is not in a block yet
	ClaimDone    ClaimState = "done"    // the wallet has its pass
	ClaimFailed  ClaimState = "failed"  // see Detail
)

// ClaimStatus is the state of a claim that an operator pays for.
type ClaimStatus struct {
	ID          string     `json:"id"`
	State       ClaimState `json:"state"`
	Detail      string     `json:"detail,omitempty"`
	Transaction string     `json:"transaction,omitempty"`
	Block       uint64     `json:"block_number,omitempty"`
}

// ClaimsPaid lists the chains on which an operator pays for claims now.
type ClaimsPaid struct {
	Chains []ChainID `json:"chains"`
	// Currencies are those in which the operator also relays purchases.
	Currencies []SponsoredCurrency `json:"currencies,omitempty"`
}
