package playback

import (
	"cmp"
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/playback/keylimit"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/edge/reports/cmcd"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Sessions finds the grant of a ticket.
type Sessions interface {
	// Grant is called for every request, so it must neither block nor allocate. It returns nil if
	// this edge does not know the ticket.
	Grant(t model.Ticket) *model.Grant
	// Adopt continues a session that another edge opened.
	Adopt(ctx context.Context, t model.Ticket) (*model.Grant, error)
}

// Views tells when a chain's head was last confirmed, by the monotonic clock.
type Views interface {
	Confirmed(chain model.ChainID) (time.Time, bool)
}

// Facts looks up published videos.
type Facts interface {
	Video(ctx context.Context, id model.VideoID) (*model.PublicVideo, error)
}

// Keys gets content keys from an origin.
type Keys interface {
	Key(ctx context.Context, video model.VideoID, window int, g *model.Grant) ([]byte, error)
}

// Blobs opens files by their CID. A *cache.Cache implements it.
type Blobs interface {
	Open(ctx context.Context, b model.Blob) (cache.Object, cache.Outcome, error)
}

// Prefetcher learns which segments viewers request, and prefetches the next ones. Its methods must not
// block.
type Prefetcher interface {
	Missed(video model.VideoID, rendition string, number int)
	Served(video model.VideoID, rendition string, number int)
}

// Edges lists the public URLs of the other edges that can continue a ticket's session, best first.
type Edges interface {
	// ForSession gets the viewer's host:port too, because the order depends on the place.
	ForSession(client, ticket string) []string
	// Better lists those of them to which the viewer should move, because this edge is busy or far
	// away. It is empty for most viewers.
	Better(client string) []string
}

// Config configures a Handler. The collaborators are required; the other fields have defaults.
type Config struct {
	Sessions   Sessions
	Views      Views
	Facts      Facts
	Keys       Keys
	Blobs      Blobs
	Shows      Shows
	ShowBlobs  Blobs // of running shows, which no gateway may have
	Prefetcher Prefetcher
	Edges      Edges
	// Draining reports whether players must move to other edges.
	Draining func() bool
	// BaseURL returns the URL, without a path, at which the viewer reaches this edge.
	BaseURL func(*http.Request) string
	// HasGrant reports whether the browser that makes a request may see a preview. Others may not, even with
	// its ticket.
	HasGrant func(*http.Request, model.VideoID) bool
	// NewestTicket returns the ticket of the latest renewal of t's session, or t. Other edges accept only tickets
	// that have not expired. Nil if sessions are not renewed.
	NewestTicket func(t model.Ticket) model.Ticket
	// UnderWay returns how many requests the edge is serving.
	UnderWay func() int
	// Stopping is done when the edge stops, which ends all waits for keys.
	Stopping context.Context
	CMCD     *cmcd.Metrics
	Audience *audience.Counter // nil for no statistics
	Metrics  *Metrics
	Log      *zap.Logger

	// SegmentURL is the URL of a CDN that pulls from SegmentPrefix, without a final slash; empty for none.
	SegmentURL string

	PerSession int // requests a second of one session
	PerWallet  int // sessions of one wallet; they share a limit of content keys

	FirstFilesTimeout time.Duration // for files that are sent with a new session
	PrefetchTime      time.Duration // for the first segments of a new session
}

// Handler serves everything under Prefix. Safe for concurrent use.
type Handler struct {
	Config
	keyLimits  *keylimit.Table
	rates      *sessionRates
	playlists  *playlists
	recentKeys recentKeys
	headers    *fileHeaders
	hints      *prefetchHints
	clock      clock
	returning  returningPlayers
	blocked    atomic.Int64 // requests that wait for a show or a start

	cdnPlaylists *cdnPlaylists
	whole        *wholeCaptions
}

// New makes a Handler.
func New(cfg Config) *Handler {
	cfg.FirstFilesTimeout = cmp.Or(cfg.FirstFilesTimeout, firstFilesTimeout)
	cfg.PrefetchTime = cmp.Or(cfg.PrefetchTime, prefetchTime)
	return &Handler{Config: cfg, keyLimits: keylimit.NewTable(cmp.Or(cfg.PerWallet, defaultPerWallet)), rates: newSessionRates(cmp.Or(cfg.PerSession, defaultPerSession)),
		playlists: newPlaylists(), recentKeys: newRecentKeys(), headers: newFileHeaders(), hints: newPrefetchHints(),
		cdnPlaylists: newCDNPlaylists(maxCDNPlaylistBytes), whole: newWholeCaptions()}
}

// ServeHTTP handles a request of a player.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a := &answer{Handler: h, w: w, r: r}
	defer a.unbind()
	outcome, err := a.serve()
	a.finish(outcome, err)
}

// serve sends the response and returns its outcome, a metric label. The label is empty if the
// request is not counted. An error says why there is no complete response; finish handles it.
func (a *answer) serve() (outcome string, err error) {
	const op = "edge/playback.serve"
	begun := time.Now()

	// Parse.
	ticket, o, ok := parsePath(a.r.URL.Path)
	a.object, a.r.Pattern = o, o.route()
	if !ok {
		return "", fault.New(op, fault.NotFound, "nothing is at this path")
	}
	if allow := o.kind.disallows(a.r.Method); allow != "" {
		reply.MethodNotAllowed(a.w, a.r, allow)
		return "", nil
	}
	if edge := a.redirectTo(ticket); edge != "" {
		reply.Redirect(a.w, a.withNewestTicket(ticket), edge)
		return "moved", nil
	}

	// Session.
	if a.grant = a.Sessions.Grant(ticket); a.grant == nil { // most requests need no new context
		if a.grant, err = a.Session(model.WithUserAgent(a.r.Context(), a.r.UserAgent()), ticket); err != nil {
			return "", err
		}
	}
	if a.grant.Video.IsPreview() && !a.HasGrant(a.r, a.grant.Video) {
		return "", fault.New(op, fault.NotFound, "this preview belongs to another browser")
	}
	if o.kind == reportObject {
		return "", a.takeReport(begun)
	}
	a.count(a.CMCD.Request(a.r, protocols[protocolIndex(a.r)]))

	// Check.
	if err := a.Check(); err != nil {
		return "", err
	}
	if !a.rates.allow(a.grant.Session, begun) {
		return "", errTooManyRequests
	}
	timeDecision(a.w.Header(), time.Since(begun))
	if err := a.awaitStart(); err != nil {
		return "", err
	}

	// Locate.
	video, err := a.Facts.Video(a.r.Context(), a.grant.Video)
	if err != nil {
		return "", err
	}
	m, err := fileOf(video, a.grant.File)
	if err != nil {
		return "", err
	}
	var f file
	current := m == video.Manifest
	if m.IsShow() {
		if m, err = a.followShow(m); err != nil || a.toSource() {
			return "", err
		}
		f, ok = a.locateInShow(video, m)
	} else {
		f, ok = locate(video, m, o)
	}
	if !ok && m.Whole > 0 && (o.kind == segmentObject || o.kind == keyObject) {
		// The player may come from an edge that already knows more of this growing video.
		return "", fault.New(op, fault.Unavailable, "this part of the video is not ready yet")
	}
	if !ok {
		return "", fault.New(op, fault.NotFound, "this video has no such file")
	}

	if m.Traced && f.segment != nil {
		if f.blob, err = a.ownVariant(m, f.segment); err != nil {
			return "", err
		}
	}

	a.notePlay()
	if o.kind == segmentObject && !a.usesCDN(a.grant.Video, m) {
		a.countSegment(m, current)
	}
	if o.kind == masterObject && !o.av1 && !m.Live && wantsInitInSegments(a.r) {
		f.blob = &m.Master // with captions, GStreamer's playbin3 plays nothing
	}

	// Send.
	switch {
	case o.kind == keyObject:
		outcome, err = a.sendKey(m, begun)
		if err == nil && a.usesCDN(a.grant.Video, m) {
			a.countWindow(m, current)
		}
		return outcome, err
	case o.kind == partObject:
		return a.sendPart(f.part)
	case o.kind == wholeCaptionsObject:
		return a.sendWholeCaptions(m)
	case o.kind == steeringObject:
		return a.sendSteering(ticket, m)
	case f.contentType == playlistType && f.size() <= maxPlaylistBytes:
		return a.sendPlaylist(video, m, f)
	case o.kind == segmentObject && needsPrefix(a.r, f.blob):
		return a.sendPrefixedSegment(m, f)
	}
	return a.sendFile(f)
}

// Session returns the grant of a ticket. If this edge does not know the ticket, it was issued by
// another edge that died or is draining, or by this one before a restart; the session then
// continues here. Only viewers who had a session have such a ticket, so at worst this costs one
// access decision.
func (h *Handler) Session(ctx context.Context, t model.Ticket) (*model.Grant, error) {
	if g := h.Sessions.Grant(t); g != nil {
		return g, nil
	}
	return h.Sessions.Adopt(ctx, t)
}

// redirectTo returns the edge that a player must move to while this one drains, or "" if it can
// stay. The ticket is valid there, so any player can follow the redirect. Requests for the
// steering manifest are not redirected, because it names the next edge itself, and neither are
// reports.
func (a *answer) redirectTo(t model.Ticket) string {
	if !a.Draining() || a.object.kind == steeringObject || a.object.kind == reportObject {
		return ""
	}
	a.returning.note(t, time.Now())
	if edges := a.Edges.ForSession(a.r.RemoteAddr, string(t)); len(edges) > 0 {
		return edges[0]
	}
	return ""
}

// Moved returns when a player last made a request while this edge was draining, the zero time if none did.
func (h *Handler) Moved() time.Time { return h.returning.latest() }

// Players returns how many players made such a request within a time, which may be up to a minute.
func (h *Handler) Players(within time.Duration) int {
	return h.returning.since(time.Now().Add(-within))
}

// disallows returns the methods that are allowed if method is not among them, and otherwise "".
func (k objectKind) disallows(method string) (allow string) {
	switch {
	case k == reportObject && method != http.MethodPost:
		return http.MethodPost
	case k != reportObject && method != http.MethodGet && method != http.MethodHead:
		return "GET, HEAD"
	}
	return ""
}

// takeReport records the events that a player reports. It accepts them even after the right to
// watch was lost, because players report that too.
func (a *answer) takeReport(now time.Time) error {
	if !a.rates.allow(a.grant.Session, now) {
		return errTooManyRequests
	}
	body := http.MaxBytesReader(a.w, a.r.Body, reply.MaxBody)
	if err := a.CMCD.Reports(body, protocols[protocolIndex(a.r)], a.count); err != nil {
		return err
	}
	a.w.WriteHeader(http.StatusNoContent)
	return nil
}
