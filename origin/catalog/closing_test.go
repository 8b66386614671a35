package catalog_test

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

func closingsOf(from, to int) []model.Closing {
	var out []model.Closing
	for i := from; i < to; i++ {
		out = append(out, model.Closing{ID: fmt.Sprintf("session-%05d", i), Wallet: model.Wallet{1}, Until: time.Now().Add(time.Hour).Round(0)})
	}
	return out
}

// readClosings reads from a cursor to the end.
func readClosings(t *testing.T, c *catalog.Catalog, at model.ClosingCursor) (map[string]bool, model.ClosingCursor) {
	t.Helper()
	seen := map[string]bool{}
	for range 1000 {
		page, err := c.Closings(t.Context(), at)
		if err != nil {
			t.Fatal(err)
		}
		for _, cl := range page.Closings {
			seen[cl.ID] = true
		}
		if page.Next == at {
			return seen, at
		}
		at = page.Next
	}
	t.Fatal("the list of closings does not end")
	return nil, at
}

func TestClosingsAreReadOnceAlsoAfterARestart(t *testing.T) {
	db := database(t, t.TempDir())
	c := over(t, catalog.Config{}, db)
	const first, more = 2500, 3
	for i := 0; i < first; i += 500 {
		if err := c.KeepClosings(t.Context(), closingsOf(i, i+500)); err != nil {
			t.Fatal(err)
		}
	}
	seen, at := readClosings(t, c, model.ClosingCursor{})
	if len(seen) != first {
		t.Errorf("new edge: %d closings, want %d", len(seen), first)
	}
	if err := c.KeepClosings(t.Context(), closingsOf(first, first+more)); err != nil {
		t.Fatal(err)
	}
	c = over(t, catalog.Config{}, db) // the origin restarts
	if seen, _ := readClosings(t, c, at); len(seen) != more {
		t.Errorf("edge that knows %d: %d new closings, want %d", first, len(seen), more)
	}
	// A cursor of another database, as after restoring a backup.
	if seen, _ := readClosings(t, c, model.ClosingCursor{Generation: at.Generation + 1, Seq: 1}); len(seen) != first+more {
		t.Errorf("edge with a cursor of another database: %d closings, want all %d", len(seen), first+more)
	}
}

func TestClosingsExpireWithTheirTickets(t *testing.T) {
	c := open(t, catalog.Config{})
	late := closingsOf(0, 1)
	late[0].Until = time.Now().Add(-time.Second)
	if err := c.KeepClosings(t.Context(), late); err != nil {
		t.Fatal(err)
	}
	if seen, _ := readClosings(t, c, model.ClosingCursor{}); len(seen) != 0 {
		t.Errorf("%v are active", seen)
	}
}

func TestBadClosingsAreRefused(t *testing.T) {
	c := open(t, catalog.Config{})
	far := closingsOf(0, 1)
	far[0].Until = time.Now().Add(365 * 24 * time.Hour)
	for name, closings := range map[string][]model.Closing{
		"empty": nil, "too many": closingsOf(0, model.MaxClosings+1), "no id": {{Until: time.Now()}}, "expires in a year": far,
	} {
		if err := c.KeepClosings(t.Context(), closings); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAPageHoldsAsManyClosingsAsFit(t *testing.T) {
	c := open(t, catalog.Config{})
	at := c.LastClosing()
	const single = 20
	for i := range single + 1 {
		batch := closingsOf(i, i+1)
		if i == single {
			batch = closingsOf(i, i+model.MaxClosings)
		}
		if err := c.KeepClosings(t.Context(), batch); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []int{single, model.MaxClosings, 0} {
		page, err := c.Closings(t.Context(), at)
		if err != nil || len(page.Closings) != want {
			t.Fatalf("page of %d closings, %v; want %d", len(page.Closings), err, want)
		}
		at = page.Next
	}
	at.Last = ""
	if at != c.LastClosing() {
		t.Errorf("cursor %+v after the last page, want %+v", at, c.LastClosing())
	}
}

func TestConcurrentClosingsAreAllInTheFeed(t *testing.T) {
	c := open(t, catalog.Config{})
	at := c.LastClosing()
	const edges = 50
	var sent sync.WaitGroup
	for i := range edges {
		sent.Go(func() {
			if err := c.KeepClosings(t.Context(), closingsOf(2*i, 2*i+2)); err != nil {
				t.Error(err)
			}
		})
	}
	sent.Wait()
	if seen, _ := readClosings(t, c, at); len(seen) != 2*edges {
		t.Errorf("the feed has %d closings, want %d", len(seen), 2*edges)
	}
}

func TestOnlyEdgesThatAreFarBehindReadClosingsFromTheDatabase(t *testing.T) {
	db := database(t, t.TempDir())
	c := over(t, catalog.Config{}, db)
	const entries, inMemory = 260, 256
	var cursors []model.ClosingCursor
	for i := range entries {
		cursors = append(cursors, c.LastClosing())
		if err := c.KeepClosings(t.Context(), closingsOf(i, i+1)); err != nil {
			t.Fatal(err)
		}
	}
	check := func(behind int) {
		t.Helper()
		seen, at := readClosings(t, c, cursors[entries-behind])
		if oldest := closingsOf(entries-behind, entries)[0].ID; len(seen) != behind || !seen[oldest] || at.Seq != c.LastClosing().Seq {
			t.Errorf("%d entries behind: read %d closings up to %+v, want all from %s", behind, len(seen), at, oldest)
		}
	}
	check(inMemory + 1)
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	check(inMemory)
	check(1)
}

func TestACursorOutlastsANewGenerationOnlyWithTheSameHistory(t *testing.T) {
	db := database(t, t.TempDir())
	c, other := over(t, catalog.Config{}, db), open(t, catalog.Config{})
	for i := range 3 {
		err := errors.Join(c.KeepClosings(t.Context(), closingsOf(i, i+1)), other.KeepClosings(t.Context(), closingsOf(10+i, 11+i)))
		if err != nil {
			t.Fatal(err)
		}
	}
	_, at := readClosings(t, c, model.ClosingCursor{})

	if err := catalog.ResetFeeds(db); err != nil {
		t.Fatal(err)
	}
	c = over(t, catalog.Config{}, db) // a standby takes over
	if seen, next := readClosings(t, c, at); len(seen) != 0 || next.Generation != c.LastClosing().Generation {
		t.Errorf("with the same history: %d closings again, cursor %+v", len(seen), next)
	}

	at.Generation = other.LastClosing().Generation // a restored database has reused the numbers
	if seen, _ := readClosings(t, other, at); len(seen) != 3 {
		t.Errorf("with another history: %d closings, want all 3", len(seen))
	}
}

func TestLongListHasEveryClosingAndTheNews(t *testing.T) {
	c := open(t, catalog.Config{})
	const total = 30_000
	for i := 0; i < total; i += model.MaxClosings {
		if err := c.KeepClosings(t.Context(), closingsOf(i, i+model.MaxClosings)); err != nil {
			t.Fatal(err)
		}
	}
	page, err := c.Closings(t.Context(), model.ClosingCursor{})
	if err != nil {
		t.Fatal(err)
	}

	// The list has passed this id already.
	signOut := model.Closing{ID: "0123456789", Wallet: model.Wallet{2}, Until: time.Now().Add(time.Hour)}
	if err := c.KeepClosings(t.Context(), []model.Closing{signOut}); err != nil {
		t.Fatal(err)
	}

	seen, pages := map[string]bool{}, 0
	add := func(cl model.Closing) { seen[cl.ID] = true }
	for ; err == nil && pages < 10; pages++ {
		for _, cl := range page.Closings {
			add(cl)
		}
		if err := page.Packed.Each(add); err != nil || page.Next.From == "" {
			break
		}
		page, err = c.LongList(t.Context(), page.Next)
	}
	if err != nil || len(seen) != total+1 || !seen[signOut.ID] || pages != 2 {
		t.Errorf("%d closings in %d long pages, the sign-out: %t; error %v", len(seen), pages, seen[signOut.ID], err)
	}
}
