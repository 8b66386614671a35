package pairing

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/model"
)

// Store keeps pairings for all edges. An *edge/content/upstream.Client implements it.
type Store interface {
	// AddPairing fails with Conflict if the code is in use.
	AddPairing(ctx context.Context, p model.Pairing) error
	// Pairing returns the pairing with a code, NotFound if there is none. If after is not 0, it
	// waits a while for a version above it. It fails with TooMany if the network has typed too many
	// wrong codes. The network is empty if nobody typed the code.
	Pairing(ctx context.Context, code string, after int, network string) (model.Pairing, error)
	// ChangePairing replaces a pairing by its next version. It fails with Conflict if another
	// change came first.
	ChangePairing(ctx context.Context, p model.Pairing) error
}

// Messages issues the messages that wallets sign.
type Messages interface {
	// IssueForScreen returns a message that only lets another screen, which shows the code, play the
	// video.
	IssueForScreen(domain string, address model.Address, chain model.ChainID, video model.VideoID, code string) (signin.Challenge, error)
}

// Logins checks signed messages and issues logins. A *signin.Service implements it.
type Logins interface {
	Confirm(r *http.Request, message, signature, claim string) (signin.Confirmed, error)
	Accept(ctx context.Context, p signin.Confirmed) (token string, expires time.Time, err error)
	// IssueFor returns a login for a viewer whose proof was accepted.
	IssueFor(v model.Viewer) (token string, expires time.Time, err error)
}

// Videos has the facts of published videos.
type Videos interface {
	Video(ctx context.Context, id model.VideoID) (*model.PublicVideo, error)
}

// Rights tells whether a gate admits a viewer.
type Rights interface {
	// MayWatch returns nil if the wallet may watch the video now. The error says which rule failed.
	// The voucher is that of a contract account, nil for others.
	MayWatch(ctx context.Context, video model.VideoID, w model.Wallet, voucher *model.Voucher) error
}
