package catalog_test

import (
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/catalog"
)

func TestAuditRetentionAppliesToExistingLines(t *testing.T) {
	const day = 24 * time.Hour
	db := database(t, "")
	defer db.Close()
	now := start
	cfg := catalog.Config{Now: func() time.Time { return now }}
	c := over(t, cfg, db)
	write := func(age time.Duration, n int) {
		now = start.Add(-age)
		if err := c.Append(t.Context(), slices.Repeat([]catalog.Line{{Action: "key.release"}}, n)...); err != nil {
			t.Fatal(err)
		}
		now = start
	}
	trim := func(what string, keep time.Duration, batches, want int) {
		t.Helper()
		got, err := c.TrimAudit(t.Context(), keep, "node/o", func() bool { batches--; return batches >= 0 })
		if err != nil || got != want {
			t.Fatalf("%s: deleted %d lines, want %d: %v", what, got, want, err)
		}
	}
	wantLeft := func(want ...uint64) {
		t.Helper()
		page, err := c.Lines(t.Context(), catalog.LineQuery{})
		var got []uint64
		for _, l := range page.Lines {
			got = append(got, l.Number)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("lines %v, want %v: %v", got, want, err)
		}
	}
	write(-1000*day, 1) // with a wrong clock
	write(100*day, 2100)
	write(50*day, 2)
	write(day, 2)

	trim("forever", 0, 9, 0)
	trim("on hold", 90*day, 0, 0)
	trim("none is old enough", 101*day, 9, 0)
	trim("a hold after the first batch", 90*day, 1, 999)
	trim("the rest", 90*day, 9, 1101)
	wantLeft(2105, 2104, 2103, 2102, 1)

	c = over(t, cfg, db)
	trim("a shorter retention after a restart", 30*day, 9, 2)
	now = start.Add(30 * day)
	trim("a longer retention", 90*day, 9, 0)
	trim("the newest line", 30*day, 9, 2)
	wantLeft(2106, 1)

	c = over(t, cfg, db)
	write(0, 1)
	wantLeft(2107, 2106, 1)
}
