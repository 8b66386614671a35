package origin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/store"
)

// history holds what keeps a database that is behind from deleting content or misleading edges.
type history struct {
	*store.History
	commits *store.Commits
	own     *kv.DB       // the node's database, which stays behind in a migration
	local   *store.Local // nil if the content is in a bucket
	// resumed says that another origin may have led the shared database, and lost commits that edges have seen.
	resumed bool
	// notingUse is set while the last use of a key is stored, which the viewers of a customer's site cause.
	notingUse atomic.Bool
}

// ofOrigin reports whether a bucket has data of the origin, and not of other roles on its node.
func ofOrigin(bucket string) bool {
	others := []string{"closing_untold", "cursor", "event_outbox", "publisher", "receipt", "voucher_copy"}
	return !strings.HasPrefix(bucket, "chain_") && !slices.Contains(others, bucket)
}

// ofViewers reports whether a bucket changes when people watch.
func ofViewers(bucket string) bool {
	return slices.ContainsFunc([]string{"catalog_audit", "catalog_clos", "catalog_events",
		"catalog_nonces", "catalog_replies", "catalog_signed_out", "catalog_vouchers", "event", "sponsor", "statistics",
		"viewer_", "webhook"}, func(prefix string) bool { return strings.HasPrefix(bucket, prefix) })
}

// newCommits observes the origin's database. A mark in a bucket is a billed request and a version, so viewers cause none.
func (r *role) newCommits(server bool) *store.Commits {
	c := store.NewCommits(server, ofOrigin)
	if r.Conf.Origin.Content.URL != "" {
		c.Minor = func(bucket string) bool {
			return ofViewers(bucket) || bucket == "account_entries" && r.history.notingUse.Load()
		}
	}
	return c
}

// observedServer is a shared database whose commits are observed.
type observedServer struct {
	*postgres.Engine
	commits *store.Commits
}

// Update implements kv.Engine.
func (o observedServer) Update(fn func(kv.Writer) error) error { return o.commits.Update(o.Engine, fn) }

// observedMover is an embedded database whose commits are observed.
type observedMover struct {
	*kv.Mover
	commits *store.Commits
}

// Update implements kv.Engine.
func (o observedMover) Update(fn func(kv.Writer) error) error { return o.commits.Update(o.Mover, fn) }

// useEmbedded makes the node's database that of the origin: it can migrate, and its commits are observed.
func (r *role) useEmbedded() {
	r.history.own, r.history.commits = r.DB, r.newCommits(false)
	r.DB, r.migration.rows = r.DB.Movable()
	var engine *kv.Mover
	r.DB, engine = r.DB.Movable() // unlike kv.UseEngine, this keeps the checks of the disk
	engine.MoveTo(observedMover{r.migration.rows, r.history.commits})
}

// keepHistory adds the service that runs a History, and reports its hold.
func (r *role) keepHistory(h *store.History, run func(context.Context) error) {
	r.history.History = h
	r.parts.AddCheck(func() []health.Reason { return holdWarning(h.Held()) })
	r.parts.AddService("garbage collection of content", func(ctx context.Context) error {
		err := run(ctx)
		if h.Checked() {
			r.migration.shared.current.Store(true)
		}
		if errors.Is(err, store.ErrWentBack) {
			return fmt.Errorf("%w: %w", err, node.ErrChanged)
		}
		return err
	})
}

// holdWarning explains a hold to operators. The origin stays ready.
func holdWarning(h *store.Hold) []health.Reason {
	if h == nil {
		return nil
	}
	return []health.Reason{{Code: "deletion-held", Warning: true, Says: fmt.Sprintf("no content has been deleted since %s: %s", h.Since.Format(time.RFC3339), h.Reason),
		Fix: "If this is the database to keep, repeat any changes that it lacks and run 'streamgate storage release'. Otherwise switch to the right one (docs/runbooks/older-database.md)"}}
}

// openCatalog opens the catalog. If positions in its feeds may be reused, edges reload everything.
func (r *role) openCatalog() (err error) {
	if r.history.resumed || r.history.Held() != nil {
		if err := catalog.ResetFeeds(r.rows); err != nil {
			return err
		}
	}
	r.catalog, err = catalog.Open(catalog.Config{IsTestChain: chains.IsTest, Passkeys: r.passkeys, ParseGate: r.ParseGate,
		Texts: r.texts, Background: r.rows != r.DB}, r.rows)
	if err == nil {
		r.limitAudit()
	}
	return err
}

// markingPackager advances the mark before a video counts as packaged, so that no database without the video is accepted.
type markingPackager struct {
	*pipeline.Pipeline
	history *store.History
}

// Pack implements actors/video.Packager.
func (p markingPackager) Pack(ctx context.Context, v model.Video, progress func(done, total int)) (*model.Manifest, error) {
	m, err := p.Pipeline.Pack(ctx, v, progress)
	if err != nil {
		return nil, err
	}
	return m, fault.As("node/origin.Pack", fault.Unavailable, p.history.Sync(ctx))
}

// PackAV1 implements actors/video.Packager.
func (p markingPackager) PackAV1(ctx context.Context, v model.Video, plan *model.Plan) (*model.Manifest, error) {
	m, err := p.Pipeline.PackAV1(ctx, v, plan)
	if err != nil {
		return nil, err
	}
	return m, fault.As("node/origin.PackAV1", fault.Unavailable, p.history.Sync(ctx))
}

// recordingCatalog records each deletion first, so that the next start can tell what it left from a newer video.
type recordingCatalog struct {
	*catalog.Catalog
	local *store.Local // nil if the content is in a bucket
}

// Delete implements actors/video.Catalog.
func (c recordingCatalog) Delete(ctx context.Context, id model.VideoID, epoch uint64) error {
	c.record(id)
	return c.Catalog.Delete(ctx, id, epoch)
}

// MoveToTrash implements actors/video.Catalog. After a rollout is undone, the previous release takes it for a deletion.
func (c recordingCatalog) MoveToTrash(ctx context.Context, id model.VideoID, epoch uint64) error {
	c.record(id)
	return c.Catalog.MoveToTrash(ctx, id, epoch)
}

func (c recordingCatalog) record(id model.VideoID) {
	if c.local == nil {
		return
	}
	if err := c.local.Deleting(id); err != nil { // a deletion must be able to free a full disk
		c.local.Log.Warn("deletion not recorded; a crash during it would put deletion on hold", zap.String("video", string(id)), zap.Error(err))
	}
}

// trust says what to do if the database is behind the bucket.
func (s *shared) trust() store.Trust {
	if s.current.Load() {
		return store.Follow
	}
	return store.Refuse
}

// awaitCurrent lets a standby note that its database is up to date. If it is behind when this node takes over, it has
// then lost commits, and is not some older copy that the node was started with.
func (s *shared) awaitCurrent(ctx context.Context, b *node.Base) error {
	at := store.Bucket{Content: b.Conf.Origin.Content, Rows: kv.UseEngine(s.engine, b.Log), Patience: time.Second, Log: b.Log}
	for !s.current.Load() && ctx.Err() == nil {
		if status, err := store.Inspect(ctx, at); err == nil && !status.Behind {
			s.current.Store(true)
			b.Log.Info("the database matches the bucket")
			break
		}
		select {
		case <-time.After(bucketEvery):
		case <-ctx.Done():
		}
	}
	<-ctx.Done()
	return nil
}
