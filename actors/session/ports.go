package session

import (
	"context"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// Decider decides whether a gate admits a wallet, usually by asking a watcher. AtLeast names, for
// each chain, the oldest block that the answer may be based on; a watcher that has not reached it
// waits or fails. All methods may be called concurrently and must return when ctx ends.
type Decider interface {
	Decide(ctx context.Context, gate json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Verdict, error)
	// AdvanceRefusal returns a refusal that a watcher sent because of an ownership change, if there is one.
	// It must not block.
	AdvanceRefusal(gate json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Verdict, bool)
	// DecideVouched is Decide for a contract account, whose contract must still accept the login's
	// signature. The verdict's blocks include one of the account's chain.
	DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, atLeast []model.BlockRef) (model.Verdict, error)
	// Recheck decides again about many rights that are held, by gates that read the same chains.
	// It may be slow. If a verdict is nil, the caller asks Decide about that right. If the error
	// is Unsupported, it asks Decide about all of them.
	Recheck(ctx context.Context, rights []model.Right, atLeast []model.BlockRef) ([]*model.Verdict, error)
	// Regate is Decide for many wallets whose video has a new gate. Nil and Unsupported mean the same
	// as for Recheck.
	Regate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error)
}

// Vouchers returns what a contract account signed in with, NotFound once the login has ended.
type Vouchers interface {
	Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error)
}

// Videos returns the public facts of a video, NotFound if there is no such video. Those of an announced video have
// Upcoming, and a Manifest with only the number of its file. If they are older than a reported version, the caller asks
// again.
type Videos interface {
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
}

// Views is what this edge knows of the chains. Both methods are on the hot path and must not block.
type Views interface {
	// Confirmed returns when the chain's head was last confirmed, by the monotonic clock; false if
	// never.
	Confirmed(chain model.ChainID) (time.Time, bool)
	// Head returns the newest block known, zero if none.
	Head(chain model.ChainID) model.BlockRef
}

// Signer signs receipts in this node's name.
type Signer interface {
	Sign(r model.Receipt) (model.Receipt, error)
}

// Audit stores decisions with their receipts, and when sessions ended. Session actors call Record, so
// it must not block.
type Audit interface {
	Record(r model.Report)
}

// Tickets seals tickets and opens those of all edges; a *internal/security/ticket.Sealer is one. Open fails with
// NotFound for any other string.
type Tickets interface {
	Seal(c ticket.Claims) (model.Ticket, error)
	Open(t model.Ticket) (ticket.Claims, error)
}

// Seats limits the sessions per token in the whole cluster. Claim takes a seat of one of the tokens, or
// keeps the session's current one; false means that all are taken. It may be called concurrently. Free
// gives the seat back, if there is one, and must not block; closed means that the session has ended on
// every edge.
type Seats interface {
	Claim(ctx context.Context, id model.SessionID, opened time.Time, w model.Wallet, tokens []model.TokenRef, limit int) (bool, error)
	Free(id model.SessionID, closed bool)
}

// Closings knows which sessions and logins were closed, on any edge of the cluster.
type Closings interface {
	// Await returns once the closings from before this process started are known.
	Await(ctx context.Context) error
	// Has reports whether a session or login was closed. It must not block.
	Has(id string) bool
	// Crowded reports whether more than half of the closings that fit in memory are in use.
	Crowded() bool
	// Close calls Service.Ended on every edge, including this one. It returns nil once the closing
	// would survive a crash of this process.
	Close(c model.Closing) error
	// Note is Close for a session that has already ended here. It must not block.
	Note(c model.Closing)
}

// Ports are the collaborators of a Service. All are required.
type Ports struct {
	Decider Decider
	Videos  Videos
	Views   Views
	Signer  Signer
	Audit   Audit
	Tickets Tickets
	Seats   Seats

	Vouchers Vouchers
	Closings Closings

	// Hurry is called when a session may have lost its right and asks a watcher urgently, so that the
	// process can prioritize the revocation. It must not block.
	Hurry func()
}
