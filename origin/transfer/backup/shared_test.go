package backup_test

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestSharedDatabaseIsRestoredIntoSeparateOnes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.conf.Origin.DatabaseFile, o.events = "/database", o.db
	o.put(o.db, "catalog_events", "k", "an event that has not moved")
	o.put(o.db, "event_index", "k", "1")
	o.put(o.db, "statistics", "k", "2")
	o.put(o.db, "webhook", "k", "3")
	s := create(t, openArchive(t, target, nil), o)
	if s.Node != model.EveryOrigin {
		t.Errorf("the backup belongs to %s", s.Node)
	}
	r := restore(t, openArchive(t, target, nil), s)
	if got := slices.Sorted(maps.Keys(rows(t, r.db))); !slices.Equal(got, []string{"catalog_events\x00k"}) {
		t.Errorf("db has %q", got)
	}
	if got := slices.Sorted(maps.Keys(rows(t, r.events))); !slices.Equal(got, []string{"event_index\x00k", "statistics\x00k", "webhook\x00k"}) {
		t.Errorf("events has %q", got)
	}
}

// A video can be packaged while a backup runs, and then its uploaded file is deleted. The backup has the video's row from
// before, so it needs the file.
func TestFilesOfCopiedRowsAreKept(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	film := filepath.Join(o.conf.Node.DataDir, "uploads/u1/film")
	write(t, film, "a film")
	o.put(o.db, "catalog_videos", "v1", "waits to be transcoded")
	held, packaged := false, false
	remove := func() {
		if packaged && !held {
			_ = os.Remove(film)
		}
	}
	source := o.source()
	source.Hold = func(context.Context) (func(), error) {
		held = true
		return func() { held = false; remove() }, nil
	}
	skip := source.Databases[1].Skip
	source.Databases[1].Skip = func(bucket string) bool { // after the rows of the first database
		packaged = true
		remove()
		return skip(bucket)
	}
	o.put(o.events, "event", "k", "v")
	s, err := openArchive(t, target, nil).Create(t.Context(), source, quiet)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(film); !os.IsNotExist(err) {
		t.Errorf("the file is still held: %v", err)
	}
	if r := restore(t, openArchive(t, target, nil), s); r.files["data/uploads/u1/film"] == nil {
		t.Errorf("the backup has no film: %q", slices.Sorted(maps.Keys(r.files)))
	}
}
