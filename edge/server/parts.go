package server

import (
	"context"
	"encoding/json"
	"io/fs"
	"net/http"
	"net/netip"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/pairing"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/access/thumbnail"
	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Parts are the collaborators of a Server. All but Home, Gateway and those after it are required.
type Parts struct {
	Sessions   Sessions
	Views      playback.Views
	Facts      playback.Facts
	Keys       playback.Keys
	Blobs      playback.Blobs
	Prefetcher playback.Prefetcher
	Shows      playback.Shows // needed only if Facts has shows
	ShowBlobs  playback.Blobs
	Login      Messages
	Nonces     signin.Nonces
	Vouchers   signin.Vouchers
	Tokens     *signin.Tokens
	Pairings   pairing.Store
	Rights     pairing.Rights
	Gate       func(json.RawMessage) (model.Gate, error) // parses a gate
	Words      func(model.Gate) string                   // describes a gate to viewers
	Ready      func() error                              // nil if the node can serve viewers
	// ReadyWithoutChains is Ready for videos whose gate reads no chain. Nil means the same as Ready.
	ReadyWithoutChains func() error
	// Warnings returns the codes that /readyz shows to anybody while the edge is ready. It may be nil.
	Warnings func() []string
	Siblings Siblings
	Drain    Drain
	// Stranded says why viewers must go to another edge before they even sign in; "" if they need not. It may be nil.
	Stranded func() (reason string)
	// PendingSignOut reports whether no origin has the end of a login yet. It may be nil.
	PendingSignOut func(login string) bool
	Load           Load
	Page           fs.FS // index.html and assets/ of the watch page
	Metrics        *Metrics
	Log            *zap.Logger
	// Home has the videos that the home page lists. Nil turns the page off.
	Home Home
	// Library has what viewers' managed passes open. It may be nil, and is if the home page is off.
	Library Library
	// Positions has where viewers stopped. It is optional, and needs Tickets.
	Positions Positions
	Tickets   Tickets
	// Directory has series and announced videos. Without it, there are none.
	Directory Directory
	// Pictures is like Facts, but has only gates and pictures, so that a list loads no manifests. It is optional.
	Pictures playback.Facts
	// Thumbnails decides who sees sharp frames in lists. Without it, nobody does.
	Thumbnails *thumbnail.Decisions
	// Promotions has what pages sell. It is optional.
	Promotions Promotions
	// Gateway serves content by CID to anybody. It is optional.
	Gateway http.Handler
	// Refusals, Claims and Waiting are optional: without them, a refusal has no details, nobody pays
	// for viewers, and no request waits for a pass.
	Refusals Refusals
	Claims   Claims
	Waiting  *waiting.Registry
	// GateInfo has the names of passes, and their sales. Without it, pages name no pass.
	GateInfo *gateinfo.Cache
	// Audience counts what is watched, for statistics. It is optional.
	Audience *audience.Counter
	// Standing keeps viewers from a release that has not passed its trial. Without it, they are always served.
	Standing Standing
	// Plays serves trial plays. It is optional.
	Plays TrialPlays
	// Previews checks the grants of previews. Without it, there are none.
	Previews Previews
	// Standalone and Leaseholders are for outages of the origins, and optional.
	Standalone   *signin.Standalone
	Leaseholders Leaseholders
	// Links has the sites at which viewers have linked their wallets. It is optional.
	Links ViewerLinks
	// Country returns the ISO 3166 code of the country of an address, empty if it is unknown.
	Country func(netip.Addr) string
	// LongestLogin returns how long after the wallet signed a login may end, if it is renewed while
	// the viewer watches.
	LongestLogin func() time.Duration
}

// Messages issues and checks the messages that wallets sign.
type Messages interface {
	signin.Messages
	pairing.Messages
}

// Home lists videos; a *home.Home is one. Safe for concurrent use.
type Home interface {
	// Videos returns the listed videos, newest first. It fails with Unavailable if no origin responds.
	Videos(ctx context.Context) ([]model.ListedVideo, error)
	// Partial reports whether some are missing, because an origin does not respond.
	Partial() bool
	// Opened also returns which of them a wallet may watch. It fails with Stale if no watcher answers.
	Opened(ctx context.Context, w model.Wallet) ([]model.ListedVideo, []model.GateAnswer, error)
	// Poster returns the public poster of a listed video, or nil.
	Poster(id model.VideoID) *model.Blob
}

// Sessions opens, shows and closes viewers' sessions.
type Sessions interface {
	playback.Sessions
	signin.Sessions
	// Open fails with a *Denied when the gate denies the viewer.
	Open(ctx context.Context, video model.VideoID, viewer model.Viewer) (model.SessionInfo, model.Ticket, error)
	Info(id model.SessionID) (model.SessionInfo, error)
	// NewestTicket returns the ticket of the latest renewal of t's session, or t.
	NewestTicket(t model.Ticket) model.Ticket
	Wallet(id model.SessionID) (model.Wallet, error)
	// CloseAs and CloseTicket close a session for good on all edges. CloseAs fails with NotFound
	// if the session belongs to another wallet.
	CloseAs(id model.SessionID, v model.Viewer) error
	CloseTicket(id model.SessionID, t model.Ticket) error
	// Crowded reports whether this edge has more than half of the sessions, or remembers most of
	// the closings, that it has room for.
	Crowded() bool
	// Waiting returns how many viewers wait for the start of a video.
	Waiting() int
	// Subscribe returns a channel with a session's state, then each change; a slow reader gets
	// only the newest. The channel is closed after the last change, or when the returned function
	// is called.
	Subscribe(id model.SessionID) (<-chan model.SessionInfo, func(), error)
}

// Denied is the error of Sessions.Open when the gate denies the viewer.
type Denied struct {
	Verdict model.Verdict
	Receipt model.Receipt
}

// Error returns the verdict's reason.
func (d *Denied) Error() string { return d.Verdict.Reason }

// Siblings lists the other edges of the cluster, by their public URLs without a path. Safe for
// concurrent use.
type Siblings interface {
	// ForViewers lists the edges that take a new viewer, best first. Client is the viewer's
	// host:port.
	ForViewers(client string) []string
	// ForSession lists the edges that can continue a session: first those of ForViewers, then full
	// ones.
	playback.Edges
	// All lists every other edge that this one sees, even if it takes no viewers.
	All() []string
	// Changed returns a channel that is closed when All may have changed.
	Changed() <-chan struct{}
}

// Drain tells whether viewers must move to other edges. Safe for concurrent use.
type Drain interface {
	Draining() bool
	// Changed returns a channel that is closed when Draining changes.
	Changed() <-chan struct{}
}

// Load measures how much of this edge's capacity is used. An *overload.Load implements it.
type Load interface {
	Percent() int
	Full() bool
	// Enter lets a new viewer in, perhaps after a moment. It returns false if too many arrive.
	Enter(ctx context.Context, a overload.Arrival) bool
	// Entered reports that a viewer whom Enter let in has a session, or a refusal.
	Entered()
	// RoomToWait returns how many more viewers may wait for a start, if so many do already.
	RoomToWait(waiting int) int
	// Late notes that no watcher answered in time for a new viewer. It reports whether too many
	// viewers arrive.
	Late() bool
	// Refuse notes that a new viewer is refused, and returns after how long to try again.
	Refuse() time.Duration
	// Run measures until ctx ends. It calls report with each new Percent.
	Run(ctx context.Context, t overload.Traffic, report func(percent int))
}

func (p Parts) check() error {
	for name, missing := range map[string]bool{
		"sessions": p.Sessions == nil, "views": p.Views == nil, "facts": p.Facts == nil, "keys": p.Keys == nil,
		"blobs": p.Blobs == nil, "prefetcher": p.Prefetcher == nil, "login": p.Login == nil, "nonces": p.Nonces == nil, "vouchers": p.Vouchers == nil,
		"tokens": p.Tokens == nil, "pairings": p.Pairings == nil, "rights": p.Rights == nil, "gate": p.Gate == nil, "words": p.Words == nil, "ready": p.Ready == nil,
		"siblings": p.Siblings == nil, "drain": p.Drain == nil, "load": p.Load == nil,
		"page": p.Page == nil, "metrics": p.Metrics == nil, "log": p.Log == nil,
	} {
		if missing {
			return fault.New("edge/server", fault.Invalid, "part %q is missing", name)
		}
	}
	return nil
}
