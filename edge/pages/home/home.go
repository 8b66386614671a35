// Package home provides the data of the home page: the videos that creators list, and which of them
// a wallet may watch. Its Library has what a wallet's managed passes open, and its Directory has series and announced videos.
//
// All of it is for browsing only. Each session that a viewer opens from there gets its own decision.
//
// The Directory caches 512 series and 1,024 announcements for a minute, and drops them when the catalog changes, so the
// origin's work does not grow with viewers. The home page waits up to 2 s for its links if a program asks, and not at all
// if a browser does.
//
// # All gates are checked in one request
//
// The edge sends the gates of all listed videos to a watcher in one ManyGatesRequest. The watcher reads all chains in
// parallel, each at its head, and gates share calls.
//
// A hundred gates take about one request per chain. Separate decisions would take hundreds, and could use up a
// provider's budget for seconds.
//
// The answer grants nothing, so it ignores confirmations, which need a second block per gate. Nor does the watcher
// follow the contracts, or every visitor would make it follow them all.
//
// The index of holders is not used, because it can miss tokens that arrived without an event.
//
// The cost: the list can differ from the later decision. Videos of a chain that takes over a second are shown as being
// checked.
package home

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

const (
	// listTTL limits how long an edge that missed a change shows an old list.
	listTTL = time.Minute
	// retryAfter is the time between two attempts to read the list of an origin that does not respond.
	retryAfter = 5 * time.Second
	// awayFor is how long the videos of an origin stay listed after it last responded.
	awayFor = 10 * time.Minute
	// answersTTL is how long an answer for a wallet is used again, for maxWallets of them.
	answersTTL = 5 * time.Second
	maxWallets = 4096
	// askTimeout limits how long a viewer waits for the chains.
	askTimeout = 5 * time.Second
)

// Origins lists the cluster's origins. An edge's placement.Neighbours implements it.
type Origins interface {
	Origins() []model.Node
}

// Lister reads an origin's list. An *edge/content/upstream.Client implements it.
type Lister interface {
	// Listed fails with NotFound if the origin is of a release without the list.
	Listed(ctx context.Context, origin model.Node) ([]model.ListedVideo, error)
	// Away names an origin that has left the cluster without having been removed, "" if there is none.
	Away() model.NodeName
}

// Watchers decide gates by reading the chains.
type Watchers interface {
	// DecideGates returns one answer per gate. It fails if no watcher answers.
	DecideGates(ctx context.Context, gates []json.RawMessage, wallet model.Wallet) ([]model.GateAnswer, error)
}

// Home is the list with its caches. Safe for concurrent use.
type Home struct {
	origins  Origins
	lister   Lister
	watchers Watchers
	once     singleflight.Group
	answers  *lru.Cache[model.Wallet, answers]
	public   *memo.Cache[bool] // by gate

	mu       sync.Mutex // guards the rest
	byOrigin map[model.NodeName]originList
	list     []model.ListedVideo // of all origins, newest first; replaced, never changed
	expires  time.Time
	version  uint64 // increased by Changed
	partial  bool   // there is an origin whose list is not known
}

// originList is what an origin listed when it last responded.
type originList struct {
	videos []model.ListedVideo
	at     time.Time
}

// New returns an empty Home.
func New(o Origins, l Lister, w Watchers) *Home {
	known, _ := lru.New[model.Wallet, answers](maxWallets) // fails only for a size below 1
	return &Home{origins: o, lister: l, watchers: w, answers: known, public: memo.New[bool](maxGateBytes),
		byOrigin: map[model.NodeName]originList{}}
}

// Changed reports that the catalog of an origin has changed: the next caller gets a new list.
func (h *Home) Changed() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.version++
	h.expires = time.Time{}
}

// Videos returns the listed videos, newest first. Do not modify the result. It fails with Unavailable
// if no origin has responded yet.
func (h *Home) Videos(ctx context.Context) ([]model.ListedVideo, error) {
	const op = "edge/pages/home.Videos"
	h.mu.Lock()
	list, fresh, version := h.list, time.Now().Before(h.expires), h.version
	h.mu.Unlock()
	if fresh {
		return list, nil
	}
	// The callers that share this look-up must get a result even if the first one is cancelled.
	loaded := h.once.DoChan("list", func() (any, error) { return h.load(context.WithoutCancel(ctx), version) })
	select {
	case r := <-loaded:
		if r.Err != nil {
			return nil, fault.Wrap(op, r.Err)
		}
		return r.Val.([]model.ListedVideo), nil
	case <-ctx.Done():
		return nil, fault.As(op, fault.Unavailable, ctx.Err())
	}
}

// Partial reports whether the list may lack the videos of an origin that does not respond.
func (h *Home) Partial() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.partial
}

// load reads the lists of all origins at the same time.
func (h *Home) load(ctx context.Context, version uint64) ([]model.ListedVideo, error) {
	origins := h.origins.Origins()
	lists, errs := make([][]model.ListedVideo, len(origins)), make([]error, len(origins))
	var all sync.WaitGroup
	for i, o := range origins {
		all.Go(func() { lists[i], errs[i] = h.lister.Listed(ctx, o) })
	}
	all.Wait()
	now, failed := time.Now(), error(nil)
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, o := range origins {
		if errs[i] == nil {
			h.byOrigin[o.Name] = originList{lists[i], now}
		} else {
			failed = errs[i]
		}
	}
	h.list = nil
	for name, l := range h.byOrigin {
		if now.Sub(l.at) > awayFor {
			delete(h.byOrigin, name)
			continue
		}
		h.list = append(h.list, l.videos...)
	}
	away := h.lister.Away()
	_, known := h.byOrigin[away]
	h.partial = away != "" && !known
	for _, o := range origins {
		_, known := h.byOrigin[o.Name]
		h.partial = h.partial || !known
	}
	if len(h.byOrigin) == 0 {
		return nil, fault.New("edge/pages/home.load", fault.Unavailable, "no origin responds: %w", orNone(failed))
	}
	slices.SortStableFunc(h.list, func(a, b model.ListedVideo) int { return b.CreatedAt.Compare(a.CreatedAt) })
	h.list = h.list[:min(len(h.list), model.MaxListed)]
	switch {
	case h.version != version: // changed meanwhile: the next caller reads it again
	case failed != nil:
		h.expires = now.Add(retryAfter)
	default:
		h.expires = now.Add(listTTL)
	}
	return h.list, nil
}

func orNone(err error) error {
	if err == nil {
		return fault.New("edge/pages/home.load", fault.Unavailable, "the cluster has no origin")
	}
	return err
}

// Poster returns the public poster of a listed video, nil if it has none or the list is not known.
// The page shows many posters, which would otherwise load the manifests of all videos.
func (h *Home) Poster(id model.VideoID) *model.Blob {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !time.Now().Before(h.expires) {
		return nil
	}
	if i := slices.IndexFunc(h.list, func(v model.ListedVideo) bool { return v.ID == id }); i >= 0 {
		return h.list[i].Poster
	}
	return nil
}
