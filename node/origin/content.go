package origin

import (
	"context"
	"errors"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/store"
)

// contentPatience is how long a request to the bucket is repeated. Edges ask again, and steps of the pipeline too.
const contentPatience = 20 * time.Second

// openContent opens the storage for video content: a database of this node, or a bucket. It fails if the origin's
// database is behind it.
func (r *role) openContent(ctx context.Context, metrics *store.Metrics) (store.Backend, error) {
	c := r.Conf.Origin.Content
	if r.rows == r.DB {
		blobs, err := r.OpenDB(&r.parts, "blobs", kv.Config{Sync: true}) // apart from db, because it is far larger
		if err != nil {
			return nil, err
		}
		if c.URL == "" {
			return r.localContent(ctx, blobs)
		}
		if err := isEmpty(store.NewKV(blobs, "blob")); err != nil {
			return nil, fault.Wrap("node/origin.openContent", err)
		}
	}
	backend, bucket, err := store.OpenBucket(ctx, store.Bucket{Content: c, Rows: r.rows, Commits: r.history.commits, Trust: r.migration.shared.trust(),
		Patience: contentPatience, Metrics: metrics, Log: r.Log})
	if err != nil {
		return nil, err
	}
	watchBucket(&r.parts, bucket, r.Log)
	r.watchLifecycle("content", c)
	if r.rows != r.DB {
		r.copies = leaderOnlyStore{backend.Uploads(), r.leads}
	}
	r.keepHistory(backend.History, func(ctx context.Context) error {
		backend.CollectAfter = r.catalog.Loaded() // a sweep would slow down a takeover
		return backend.Run(ctx)
	})
	return backend, nil
}

// bucketEvery is how often a bucket that failed is asked whether it is back.
const bucketEvery = 2 * time.Second

// bucketTrouble explains an error of the bucket to operators.
func bucketTrouble(err error) []health.Reason {
	if err == nil {
		return nil
	}
	if errors.Is(err, objects.ErrFull) { // reads work, so the origin stays in service
		return []health.Reason{{Code: "bucket-full", Warning: true, Says: fault.Detail(err),
			Fix: "Empty the trash (streamgate video empty-trash), or raise the quota of origin.content.url at its provider. " +
				"Published videos still play; uploads fail until then"}}
	}
	return []health.Reason{{Code: "bucket-failing", Says: fault.Detail(err),
		Fix: "Check the server of origin.content.url and the network path to it. Viewers can still watch what edges have cached; the node recovers on its own"}}
}

// watchBucket tells operators when the bucket fails, and asks it until it is back.
func watchBucket(parts *node.Parts, s objects.Store, log *zap.Logger) {
	parts.AddCheck(func() []health.Reason { return bucketTrouble(objects.Trouble(s)) })
	parts.AddService("bucket", func(ctx context.Context) error {
		tick := time.NewTicker(bucketEvery)
		defer tick.Stop()
		for failed := false; ; {
			select {
			case <-ctx.Done():
				return nil
			case <-tick.C:
			}
			err := objects.Trouble(s)
			if errors.Is(err, objects.ErrFull) {
				err = nil // the server answers
			}
			switch {
			case err != nil && !failed:
				log.Error("the bucket is unavailable; no video can be stored until it recovers", zap.Error(err))
			case err == nil && failed:
				log.Info("the bucket has recovered")
			}
			if failed = err != nil; failed {
				_, _ = s.Head(ctx, "any") // notes whether the server answers
			}
		}
	})
}

func (r *role) localContent(ctx context.Context, blobs *kv.DB) (store.Backend, error) {
	r.history.local = &store.Local{Rows: r.history.own, Blobs: blobs, Commits: r.history.commits, Exists: catalog.Exists(r.rows), Log: r.Log}
	h, err := r.history.local.Open(ctx)
	if err != nil {
		return nil, err
	}
	r.keepHistory(h, h.Run)
	r.migration.blobs = blobs.Bucket("blob")
	return store.NewKV(blobs, "blob"), nil
}

// isEmpty fails if a node has content of its own that the bucket would hide.
func isEmpty(local store.Backend) error {
	return local.Scan(nil, nil, func(_, _ []byte) (bool, error) {
		return false, fault.At("node/origin.isEmpty", fault.Conflict, "origin.content.url",
			"this origin has videos in its data folder, which it would not find in the bucket: remove the setting, and move them there with 'streamgate migrate' or a backup (docs/buckets.md)")
	})
}

// watchLifecycle warns in the log while the lifecycle rules of a bucket keep deleted objects or delete live ones.
func (r *role) watchLifecycle(of string, at conf.Content) {
	r.parts.AddService("lifecycle rules of "+of, func(ctx context.Context) error {
		objects.WatchLifecycle(ctx, objects.Config{URL: at.URL, CredentialsFile: at.CredentialsFile, CAFile: at.CAFile, Env: conf.AWSVariables(), Log: r.Log,
			Backups: of == "backups"})
		return nil
	})
}
