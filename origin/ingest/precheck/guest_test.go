package precheck_test

import (
	"context"
	"io"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
)

func TestGuestsLeaveHalfOfTheChecksToTheTeam(t *testing.T) {
	var guest bool
	c, err := precheck.New(precheck.Config{Dir: t.TempDir(), Guest: func(context.Context) bool { return guest }}, struct{ precheck.Prober }{})
	if err != nil {
		t.Fatal(err)
	}
	// fill starts checks inside each other until one is refused. It returns how many ran at once.
	var fill func(then func()) int
	fill = func(then func()) (n int) {
		_, err := c.Check(t.Context(), 1<<30, func() (int64, io.Reader, error) {
			n = 1 + fill(then)
			return 0, nil, io.EOF
		})
		if fault.KindOf(err) == fault.TooMany {
			then()
		}
		return n
	}
	for range 2 { // all slots are returned
		guest = true
		team := 0
		guests := fill(func() {
			guest = false
			team = fill(func() {})
		})
		if guests != 2 || team != 2 {
			t.Errorf("%d checks of guests and %d of the team, want 2 and 2", guests, team)
		}
	}
}
