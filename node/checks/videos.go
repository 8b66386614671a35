package checks

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/events/alert"
)

const (
	// Content is lost with a volume, which takes a restart, so searches are rare unless one has found something.
	searchEvery, searchAgain = 10 * time.Minute, 10 * time.Second
	// maxSuspects limits the manifests that one search reads.
	maxSuspects = 200
)

// Catalog is a *catalog.Catalog.
type Catalog interface {
	Loaded() <-chan struct{}
	Gated() []catalog.Gated
	Get(context.Context, model.VideoID) (model.Video, error)
}

// Content is a *store.Store.
type Content interface {
	Owners(context.Context) ([]model.VideoID, error)
	Holders(ctx context.Context, cid string) ([]model.VideoID, error)
	HasDamage() bool
	Damaged(context.Context) ([]model.VideoID, error)
}

// Library finds the published videos of which the content store has nothing. It reads no content, so it learns of single
// damaged blocks only once a viewer or an export has met one. Safe for concurrent use.
type Library struct {
	Catalog Catalog
	Content Content
	Chains  []chains.Chain // of this origin

	last atomic.Pointer[stock]
}

// stock is the result of a search.
type stock struct {
	stored  int      // visible videos that have content
	missing []string // the titles of those that should have it
	damaged []string // the titles of those with a corrupt block, which do not count as stored
	// lacking has the chains that visible videos need and that the origin lacks or that are closed, each with the title of one such video.
	lacking map[model.ChainID]string
}

// Run searches until ctx ends.
func (l *Library) Run(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-l.Catalog.Loaded():
	}

	var nextSearch time.Time
	for {
		switch last := l.last.Load(); {
		case !time.Now().Before(nextSearch) || l.Content.HasDamage():
			if found, err := l.search(ctx); err == nil { // the check of the nodes reports a database that fails
				l.last.Store(&found)
				nextSearch = time.Time{}
				if !found.lacksContent() {
					nextSearch = time.Now().Add(searchEvery)
				}
			}
		case len(last.lacking) > 0: // for a chain, the store need not be listed again
			found := *last
			found.lacking = l.lackingChains(l.Catalog.Gated())
			l.last.Store(&found)
		}

		select {
		case <-ctx.Done():
			return nil
		case <-time.After(searchAgain):
		}
	}
}

func (s *stock) lacksContent() bool { return s != nil && len(s.missing)+len(s.damaged) > 0 }

// LacksContent reports whether the last search has found a video without content, or with a damaged block.
func (l *Library) LacksContent() bool { return l.last.Load().lacksContent() }

func (l *Library) search(ctx context.Context) (found stock, err error) {
	owners, err := l.Content.Owners(ctx)
	if err != nil {
		return found, err
	}
	hasBlocks := make(map[model.VideoID]bool, len(owners))
	for _, id := range owners {
		hasBlocks[id] = true
	}

	damaged, err := l.Content.Damaged(ctx)
	if err != nil {
		return found, err
	}

	gated := l.Catalog.Gated()
	found.lacking = l.lackingChains(gated)

	suspects := 0
	for _, v := range gated {
		switch {
		case !v.Visible:
		case slices.Contains(damaged, v.ID):
			found.damaged = append(found.damaged, v.Title)
		case hasBlocks[v.ID]:
			found.stored++
		case suspects < maxSuspects:
			suspects++
			isMissing, err := l.isMissing(ctx, v.ID)
			if err != nil {
				return found, err
			}
			if isMissing {
				found.missing = append(found.missing, v.Title)
			}
		}
	}
	return found, nil
}

// chainInGate finds the chains of a stored gate. The parser refuses a gate whose chain is unknown.
var chainInGate = regexp.MustCompile(`"chain":\s*(\d+)`)

func (l *Library) lackingChains(videos []catalog.Gated) map[model.ChainID]string {
	lacking, seen := map[model.ChainID]string{}, map[string]bool{}
	for _, v := range videos {
		if !v.Visible || v.Test || seen[string(v.Gate)] {
			continue
		}
		seen[string(v.Gate)] = true

		for _, match := range chainInGate.FindAllSubmatch(v.Gate, -1) {
			id, _ := strconv.ParseUint(string(match[1]), 10, 64) // it was checked when the gate was set
			if !slices.ContainsFunc(l.Chains, func(c chains.Chain) bool { return c.ID == model.ChainID(id) && c.Closed == "" }) {
				lacking[model.ChainID(id)] = v.Title
			}
		}
	}
	return lacking
}

// isMissing looks closer, because announced videos and running shows have no blocks of their own either.
func (l *Library) isMissing(ctx context.Context, id model.VideoID) (bool, error) {
	v, err := l.Catalog.Get(ctx, id)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		return false, nil
	case err != nil:
		return false, err
	case v.State != model.Published || v.Manifest == nil || v.Manifest.Live || v.Manifest.Master.CID == "":
		return false, nil
	}

	holders, err := l.Content.Holders(ctx, v.Manifest.Master.CID)
	return len(holders) == 0, err
}

func (f facts) hasLostAllVideos() bool {
	return f.stock.lacksContent() && f.stock.stored == 0
}

func (f facts) checkVideos() alert.Finding {
	const name = check.Videos
	switch {
	case f.stock == nil:
		return untried(name, "the stored videos have not been listed yet")
	case len(f.stock.missing) > 0:
		return finding(name, check.Failing, "published videos are missing from storage, so they cannot be played", problem{
			fmt.Sprintf("nothing is stored of %.100q and at least %d more", f.stock.missing[0], len(f.stock.missing)-1),
			"check that the disk with the folder blobs of node.data_dir is mounted, and restart the origin. If it is lost, " +
				"restore a backup from before (docs/runbooks/restore.md), or replace or unpublish these videos"})
	case len(f.stock.damaged) > 0:
		return finding(name, check.Failing, "published videos are damaged, so parts of them cannot be played", problem{
			fmt.Sprintf("the store has corrupt blocks of %.100q and at least %d more", f.stock.damaged[0], len(f.stock.damaged)-1),
			"check the disk. Then restore a backup (docs/runbooks/damaged-files.md#video-content), or replace or unpublish these videos"})
	case len(f.stricter) > 0:
		return finding(name, check.Warning, "the upgrade has made some gates stricter", problem{stricterCause + strings.Join(f.stricter, ", "), stricterRemedy})
	}
	return ok(name, "no published video is missing", "the store has content for each published video")
}
