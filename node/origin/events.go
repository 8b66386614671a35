package origin

import (
	"context"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/activity"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/statistics"
	"github.com/streamgate/streamgate/origin/events/viewing"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

// eventCache is small, because events are mostly read once, soon after they were written.
const eventCache = 16 << 20

// stream is the stream of events and what reads it.
type stream struct {
	db         *kv.DB
	events     *event.Stream
	activity   *activity.Tracker
	statistics *statistics.Store
	viewings   *viewing.Store
	webhooks   *webhook.Hooks
}

// openEvents opens the stream of events. It has a database of its own, so that a flood of events does
// not delay the catalog. Master is the key that encrypts the secrets of webhooks.
func (r *role) openEvents(master []byte) error {
	var err error
	db := r.rows
	if db == r.DB {
		if db, err = r.OpenDB(&r.parts, "events", kv.Config{Sync: true, CacheBytes: eventCache}); err != nil {
			return err
		}
		db, r.migration.events = db.Movable()
	}
	s := &r.stream
	s.db = db
	s.statistics = statistics.New(db, r.catalog, nil)
	title := func(_ context.Context, id model.VideoID) (string, error) { return r.catalog.Title(id) }
	s.events, err = event.Open(event.Config{DB: db, Title: title, Counts: s.statistics, Log: r.Log,
		IsUnsent: func(e model.Event) bool { return s.webhooks.IsUnsent(e) },
		Expiring: func(all []model.Event) { s.webhooks.NoteExpiring(all) }})
	if err != nil {
		return err
	}
	s.activity = activity.New(s.events, nil, r.Log)
	if s.viewings, err = viewing.Open(db, s.events, r.catalog, nil); err != nil {
		return err
	}
	secrets, err := crypt.NewSealer(master, "webhook secrets")
	if err != nil {
		return err
	}
	networks, err := r.Conf.Origin.WebhookPrefixes()
	if err != nil {
		return err
	}
	if s.webhooks, err = webhook.Open(webhook.Config{DB: db, Events: s.events, Secrets: secrets, Team: r.accounts, Networks: networks, Log: r.Log}); err != nil {
		return err
	}
	r.parts.AddService("events", s.events.Run)
	r.parts.AddService("events of the catalog", func(ctx context.Context) error {
		return s.events.Follow(ctx, promptingSource{r.catalog, r.promptBackup})
	})
	r.parts.AddService("expired closings", func(ctx context.Context) error { return r.catalog.AnonymizeClosings(ctx, r.Log) })
	r.parts.AddService("statistics", func(ctx context.Context) error { return s.statistics.Run(ctx, r.Log) })
	r.parts.AddService("viewings", func(ctx context.Context) error { return s.viewings.Run(ctx, r.Log) })
	r.parts.AddService("activity", s.activity.Run)
	r.addIfActive("webhooks", s.webhooks.Run)
	return nil
}
