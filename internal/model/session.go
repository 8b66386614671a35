package model

import (
	"context"
	"time"
)

// SessionState is the state of a session.
type SessionState string

// The states of a session. Only Active serves media.
const (
	Active       SessionState = "active"
	Suspended    SessionState = "suspended" // the state of the chain is unknown; resumes on its own
	RevokedState SessionState = "revoked"   // the right was lost; active again if it returns
	Expired      SessionState = "expired"   // the player can renew it
	Closed       SessionState = "closed"    // by the viewer
)

// SessionInfo is a session as its viewer sees it: the JSON of GET /v1/sessions/{session} and of
// the SSE event `state`.
type SessionInfo struct {
	Session   SessionID    `json:"session"`
	Video     VideoID      `json:"video"`
	State     SessionState `json:"state"`
	Reason    string       `json:"reason,omitempty"` // right-lost, chain-stale, session-expired, closed, gate-changed
	Detail    string       `json:"detail,omitempty"` // in words
	Node      NodeName     `json:"node"`
	Block     uint64       `json:"block_number"` // the newest block that the edge knows
	ExpiresAt time.Time    `json:"expires_at"`
	Receipt   *Receipt     `json:"receipt,omitempty"`  // of the latest decision
	Transfer  *Transfer    `json:"transfer,omitempty"` // set while the session is revoked because of one
	// RightEndsAt is when the viewer's subscription or rental expires, as of the session's last change of state. While the
	// session is revoked, it is set only if that is why.
	RightEndsAt time.Time `json:"right_ends_at,omitzero"`
	// Upcoming is set until the session's video starts.
	Upcoming bool `json:"upcoming,omitempty"`
	// Public is set while the video's gate admits anybody.
	Public bool `json:"public,omitempty"`
	// ConfirmedUntil is when the edge would stop serving the session if it heard nothing more from its chains. It is
	// zero unless the session is active and rests on a chain. Only pings pass it on.
	ConfirmedUntil time.Time `json:"-"`
}

// Transfer is how a token left a viewer's wallet.
type Transfer struct {
	TokenRef
	To    Wallet `json:"to"` // zero for a burn
	Block uint64 `json:"block_number"`
	// TookMS is how many milliseconds after the edge learned of the transfer it stopped serving.
	TookMS float64 `json:"took_ms"`
}

// Grant is what request handlers know about a session. The session's actor publishes it, and
// handlers read it with one atomic load. It never changes: to revoke it, the actor publishes
// another Grant and cancels Context, which aborts the responses in progress.
type Grant struct {
	Session SessionID
	Video   VideoID
	Wallet  Wallet
	State   SessionState
	// Context is cancelled when the grant ends, and already cancelled if State is not Active. Then it
	// may have the span that ended the previous grant.
	Context context.Context
	// ExpiresAt is the end of the session by the monotonic clock.
	ExpiresAt time.Time
	// Nothing is served if the view of one of Chains is older than MaxStaleness.
	Chains       []ChainID
	MaxStaleness time.Duration
	// Public is set if the gate admits anybody.
	Public bool
	// Proof is the watcher's signed answer, nil if there is none.
	Proof *Receipt
	// Login is the viewer's login, empty for a viewer without a wallet.
	Login Login
	// Site is the host of the customer's page that plays the session, empty for the watch page.
	Site string
	// File is the number of the one file of the video that the session may read.
	File int
	// Wait is nil unless the session was opened before its video's start, and has requested no media yet.
	Wait *Wait
}

// Wait is the part of a Grant that only waiting sessions have.
type Wait struct {
	// Started is closed when the video starts. It is nil if that was before the grant.
	Started <-chan struct{}
	// Play reports a request for media. It does not block.
	Play func()
}
