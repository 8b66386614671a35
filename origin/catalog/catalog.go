package catalog

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/groupcommit"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// defaultFeedKeep is how many entries the feed keeps. An edge that is further behind loads all
	// its videos again.
	defaultFeedKeep = 100_000
	// maxIDLength is the longest video id.
	maxIDLength = 64
)

// Catalog is the catalog of one origin. It is safe for concurrent use. The caller closes the database.
type Catalog struct {
	cfg       Config
	db        *kv.DB
	videos    *kv.Bucket // id -> row without manifest
	manifests *kv.Bucket // id -> manifest
	order     *kv.Bucket // ^created, id -> nothing: newest first
	lines     *kv.Bucket // ^number -> audit line: newest first
	replies   *kv.Bucket // idempotency key -> reply
	nonces    *kv.Bucket // nonce -> nothing
	vouchers  *kv.Bucket // id -> voucher of a contract account's login
	sites     *kv.Bucket // creator -> sites for all of the creator's videos
	texts     *kv.Bucket // video/revision -> uploaded captions
	series    *kv.Bucket // id -> series
	posters   *kv.Bucket // id -> the blurred poster, see pictures.go
	viewers   *kv.Bucket // video/wallet -> nothing, see viewers.go
	front     storefront
	offers    sharedOffers
	seller    atomic.Pointer[Seller] // nil without managed passes
	uses      uses
	index     *index
	trash     *trash
	feed      *Feed
	lineNo    atomic.Uint64
	mu        sync.Mutex // held while a row is written, so that feed entries are numbered in order

	counts  counts
	editing sync.Mutex // held while stored rows are edited or trimmed, so that an erasure restores no trimmed line
	trimmed uint64     // TrimAudit resumes above this number; lines that it skipped wait for a restart

	happened *kv.Bucket    // video, version, type -> event
	news     chan struct{} // capacity 1; has a value when there may be new events

	closed    *kv.Bucket // id -> closing
	signedOut *kv.Bucket // login -> nothing
	closings  *Feed
	closingMu sync.Mutex // like mu, for closings

	closingWrites *groupcommit.Writer[model.Closing] // of all edges
}

// Open makes a catalog over db, which must be opened with Sync to be durable.
func Open(cfg Config, db *kv.DB) (*Catalog, error) {
	const op = "origin/catalog.Open"
	if db == nil || cfg.FeedKeep < 0 || cfg.MaxRecords < 0 {
		return nil, fault.New(op, fault.Invalid, "the database is missing or a limit is negative")
	}
	if cfg.FeedKeep == 0 {
		cfg.FeedKeep = defaultFeedKeep
	}
	if cfg.MaxRecords == 0 {
		cfg.MaxRecords = defaultMaxRecords
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	c := &Catalog{
		cfg: cfg, db: db,
		videos: videosIn(db), manifests: db.Bucket("catalog_manifests"), order: db.Bucket("catalog_order"),
		lines: db.Bucket("catalog_audit"), replies: db.Bucket("catalog_replies"), nonces: db.Bucket("catalog_nonces"), vouchers: db.Bucket("catalog_vouchers"),
		sites: db.Bucket("catalog_sites"), texts: db.Bucket("catalog_captions"), series: db.Bucket("catalog_series"), posters: db.Bucket("catalog_posters"),
	}
	var err error
	if c.feed, err = openFeed(db.Bucket("catalog_feed"), uint64(cfg.FeedKeep)); err != nil {
		return nil, fault.Wrap(op, err)
	}
	c.happened, c.news = db.Bucket("catalog_events"), make(chan struct{}, 1)
	c.closingWrites = groupcommit.New(model.MaxClosings, c.writeClosings)
	c.closed, c.signedOut = db.Bucket("catalog_closed"), db.Bucket("catalog_signed_out")
	if c.closings, err = openFeed(db.Bucket("catalog_closings"), closingFeedKeep); err != nil {
		return nil, fault.Wrap(op, err)
	}
	c.viewers = db.Bucket("catalog_viewers")
	c.front.bucket, c.offers.bucket = db.Bucket("catalog_storefront"), db.Bucket("catalog_offers")
	c.trash = trashIn(db)
	if err := errors.Join(c.front.load(), c.offers.load(), c.trash.load()); err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := c.resumeAudit(); err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := c.openIndex(); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return c, nil
}

// Feed returns the journal from which edges learn of published videos.
func (c *Catalog) Feed() *Feed { return c.feed }

// Create adds a video and returns it as stored, with Version 1. If the id exists, it fails with Conflict.
func (c *Catalog) Create(ctx context.Context, v model.Video) (model.Video, error) {
	const op = "origin/catalog.Create"
	if v.ID == "" || len(v.ID) > maxIDLength {
		return v, fault.At(op, fault.Invalid, "id", "video id %.80q: want 1 to %d characters", string(v.ID), maxIDLength)
	}
	if err := alive(ctx, op); err != nil {
		return v, err
	}
	if err := c.roomForVideo(v); err != nil {
		return v, err
	}
	v.Version = 1
	v.CreatedAt = c.cfg.Now().UTC().Round(0)
	v.UpdatedAt = v.CreatedAt
	v.Playable, v.Traced = playable(v), v.HasTracedFile()
	err := c.write(func(t *kv.Txn) (*change, error) {
		if _, err := c.trash.find(v.ID); err == nil {
			return nil, fault.New(op, fault.Conflict, "video %s is in the trash", v.ID)
		}
		switch _, err := t.Get(c.videos, []byte(v.ID)); {
		case err == nil:
			return nil, fault.New(op, fault.Conflict, "video %s already exists", v.ID)
		case fault.KindOf(err) != fault.NotFound:
			return nil, err
		}
		if err := t.Put(c.order, orderKey(v), nil); err != nil {
			return nil, err
		}
		if err := c.putEvents(t, model.Video{}, v); err != nil {
			return nil, err
		}
		return feedEntry(model.Video{}, v), c.putRow(t, row{}, v)
	}, func() { c.index.put(orderKey(v), indexedOf(v)) })
	return v, fault.Wrap(op, err)
}

// Get returns a video, NotFound if there is none.
func (c *Catalog) Get(ctx context.Context, id model.VideoID) (model.Video, error) {
	const op = "origin/catalog.Get"
	if err := alive(ctx, op); err != nil {
		return model.Video{}, err
	}
	var r row
	var manifest, beginning *model.Manifest
	found := false
	// Read together, so that row and manifests are of the same version.
	err := c.db.Read([]kv.Ref{{Bucket: c.videos, Key: []byte(id)}, {Bucket: c.manifests, Key: []byte(id)}, {Bucket: c.manifests, Key: beginningKey(id)}}, func(i int, raw []byte, err error) error {
		switch {
		case err != nil:
			return err
		case i == 0:
			found = true
			return fault.As(op, fault.Corrupt, json.Unmarshal(raw, &r))
		case i == 1:
			manifest = new(model.Manifest)
			return fault.As(op, fault.Corrupt, json.Unmarshal(raw, manifest))
		}
		beginning = new(model.Manifest)
		return fault.As(op, fault.Corrupt, json.Unmarshal(raw, beginning))
	})
	switch {
	case err != nil:
		return model.Video{}, fault.Wrap(op, err)
	case !found:
		return model.Video{}, noVideo(id)
	case r.HasManifest && manifest == nil, r.hasBeginning() && beginning == nil:
		return r.Video, fault.New(op, fault.Corrupt, "the manifest of video %s is missing", id)
	}
	if r.HasManifest {
		r.Manifest = manifest
	}
	if r.hasBeginning() {
		r.Beginning = beginning
	}
	r.Playable = r.playable()
	return r.Video, nil
}

func noVideo(id model.VideoID) error {
	return fault.New("origin/catalog.getRow", fault.NotFound, "no video %.80q", string(id))
}

// Put replaces a video and returns it as stored, with the next Version. It fails with Conflict if v has an older Epoch or
// another Version than the row, with NotFound if there is no such video. ID, Creator and CreatedAt never change.
func (c *Catalog) Put(ctx context.Context, v model.Video) (model.Video, error) {
	const op = "origin/catalog.Put"
	return c.replace(ctx, op, v.ID, kv.Normal, func(old model.Video) (model.Video, error) {
		if v.Epoch < old.Epoch {
			return v, fault.New(op, fault.Conflict, "video %s is at epoch %d, the write has %d", v.ID, old.Epoch, v.Epoch)
		}
		if v.Version != old.Version {
			return v, fault.New(op, fault.Conflict, "video %s is at version %d, the write has %d", v.ID, old.Version, v.Version)
		}
		return v, nil
	})
}

// Claim makes the caller the owner of a video and returns the video. It increases the epoch, so that writes of previous
// owners fail. It works on a full disk, because a deletion begins with it.
func (c *Catalog) Claim(ctx context.Context, id model.VideoID) (model.Video, error) {
	return c.replace(ctx, "origin/catalog.Claim", id, kv.Critical, func(old model.Video) (model.Video, error) {
		old.Epoch++
		return old, nil
	})
}

func (c *Catalog) replace(ctx context.Context, op string, id model.VideoID, priority kv.Priority,
	next func(old model.Video) (model.Video, error),
) (v model.Video, err error) {
	if err := alive(ctx, op); err != nil {
		return v, err
	}
	err = c.write(func(t *kv.Txn) (*change, error) {
		t.SetPriority(priority)
		r, err := c.getRow(t, c.videos, id)
		if err != nil {
			return nil, err
		}
		old, err := c.withManifest(t, r)
		if err != nil {
			return nil, err
		}
		if v, err = next(old); err != nil {
			return nil, err
		}
		v.Creator, v.CreatedAt = old.Creator, old.CreatedAt
		v.Version = old.Version + 1
		v.UpdatedAt = c.cfg.Now().UTC().Round(0)
		r.Manifest, r.Beginning = old.Manifest, old.Beginning
		v.Playable, v.Traced = playable(v), v.HasTracedFile()
		if err := c.putEvents(t, old, v); err != nil {
			return nil, err
		}
		return feedEntry(old, v), c.putRow(t, r, v)
	}, func() { c.index.put(orderKey(v), indexedOf(v)) })
	return v, fault.Wrap(op, err)
}

// Delete removes a video for good, also from the trash, where its epoch does not matter. Otherwise an epoch older than the
// row's is Conflict. Deleting an unknown video is not an error, so a delete may be repeated.
func (c *Catalog) Delete(ctx context.Context, id model.VideoID, epoch uint64) error {
	const op = "origin/catalog.Delete"
	if err := alive(ctx, op); err != nil {
		return err
	}
	err := c.write(func(t *kv.Txn) (*change, error) {
		from := c.videos
		if _, err := c.trash.find(id); err == nil {
			from = c.trash.rows
		}
		r, err := c.getRow(t, from, id)
		if fault.KindOf(err) == fault.NotFound && err != nil {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		for _, d := range []struct {
			bucket *kv.Bucket
			key    []byte
		}{{c.manifests, []byte(id)}, {c.manifests, beginningKey(id)}, {c.posters, []byte(id)}} {
			if err := t.Delete(d.bucket, d.key); err != nil {
				return nil, err
			}
		}
		if err := c.putPrevious(t, r, model.Video{ID: id}); err != nil {
			return nil, err
		}
		if from == c.videos {
			return c.takeOut(t, r, epoch, false)
		}

		t.SetPriority(kv.Critical)
		if err := c.trash.remove(t, id); err != nil {
			return nil, err
		}
		r.Version++ // the move to the trash has taken one
		return nil, c.putDeleted(t, r.Video, false)
	}, func() {
		c.index.remove(id)
		c.trash.note(id, nil)
	})
	return fault.Wrap(op, err)
}

// takeOut removes the row of a video, and returns the feed entry that ends its playback.
func (c *Catalog) takeOut(t *kv.Txn, r row, epoch uint64, toTrash bool) (*change, error) {
	if epoch < r.Epoch {
		return nil, fault.New("origin/catalog.takeOut", fault.Conflict, "video %s is at epoch %d, the delete has %d", r.ID, r.Epoch, epoch)
	}

	t.SetPriority(kv.Critical) // it ends access, and is the way to free a full disk
	if err := t.Delete(c.videos, []byte(r.ID)); err != nil {
		return nil, err
	}
	if err := t.Delete(c.order, orderKey(r.Video)); err != nil {
		return nil, err
	}
	return feedEntry(r.Video, model.Video{ID: r.ID, Version: r.Version + 1}), c.putDeleted(t, r.Video, toTrash)
}

// write runs fn in a transaction, together with the feed entry that fn returns, and wakes the feed's readers. Once it is
// committed, and before the next write, it calls done.
func (c *Catalog) write(fn func(*kv.Txn) (*change, error), done func()) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	changed := false
	err := c.db.Update(func(t *kv.Txn) error {
		ch, err := fn(t)
		changed = ch != nil // set on every run, because a transaction may run again
		if err != nil || ch == nil {
			return err
		}
		return c.feed.append(t, *ch)
	})
	if err != nil {
		return err
	}
	done()
	if changed {
		c.feed.advance()
	}
	c.announceEvents()
	return nil
}

// alive returns an error if ctx has ended.
func alive(ctx context.Context, op string) error {
	return fault.As(op, fault.Unavailable, ctx.Err())
}
