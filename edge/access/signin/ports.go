package signin

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Messages issues and checks the messages that wallets sign (EIP-4361).
type Messages interface {
	// Issue returns a message to sign. If it is for a contract account, it is valid for longer,
	// because several owners may have to sign it.
	Issue(domain string, address model.Address, chain model.ChainID, contractAccount bool) (Challenge, error)
	// Verify checks that this cluster issued exactly this message, with this claim if it has one,
	// that the message has not expired, and who signed it. Verify makes no request, and does not
	// use up the nonce. The message may name site, a customer's site, in place of one of our domains.
	// The error for a message of another issuer has the field /message.
	Verify(message, signature, claim, site string) (Proof, error)
}

// Challenge is a message to sign.
type Challenge struct {
	Message   string    `json:"message"`
	Nonce     string    `json:"nonce"`
	ExpiresAt time.Time `json:"expires_at"`
	// Claim must be sent back with the signature. It is a secret of the browser that requested the
	// message.
	Claim string `json:"claim,omitempty"`
}

// Proof is what a signed message proves.
type Proof struct {
	Address   model.Address
	Domain    string // where the viewer signs in
	Nonce     string
	ExpiresAt time.Time // of the nonce
	// Login is the message with its signature, for nodes that must verify it themselves.
	Login model.Login
	// Voucher is set if the signature is not by the account's own key, so that its contract must
	// confirm it.
	Voucher *model.Voucher
	// Signer is the account whose key signed, if it is not Address. It is zero if no key did.
	Signer model.Address
	// OnChain is set if the signature is empty, because the account signs with a transaction.
	OnChain bool
	// Video is set if the message only lets another screen play this video. Code is what that
	// screen shows.
	Video model.VideoID
	Code  string
}

// Vouchers checks and stores the signatures of contract accounts.
type Vouchers interface {
	// CheckLogin asks the account's contract whether it accepts the signature now. It fails with
	// NotFound if no watcher follows the chain, and with Stale if the chain cannot be read.
	CheckLogin(ctx context.Context, v model.Voucher) (bool, error)
	// Keep stores the voucher of a login for the whole cluster, until the login expires.
	Keep(ctx context.Context, v model.Voucher, expires time.Time) error
	// Extend keeps a stored voucher for longer.
	Extend(ctx context.Context, id model.VoucherID, expires time.Time) error
}

// Nonces uses up nonces. If a nonce was already used anywhere in the cluster, Consume fails with
// Conflict.
type Nonces interface {
	Consume(ctx context.Context, nonce string, expires time.Time) error
}

// Sessions ends logins, and knows which have ended.
type Sessions interface {
	// SignOut ends a login and all its sessions, for good and on every edge.
	SignOut(v model.Viewer) error
	// SignedOut reports whether a login was ended. It is called for each request with a login, so
	// it must not block.
	SignedOut(l model.LoginID) bool
}
