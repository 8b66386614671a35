package closing_test

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/internal/model"
)

// busyOrigin answers each request for closings after a delay, with a page of new ones.
type busyOrigin struct {
	*fakeOrigin
	delay time.Duration
	page  int
	pages int
}

func (o *busyOrigin) Closings(context.Context, model.Node, model.ClosingCursor) (model.ClosingPage, error) {
	time.Sleep(o.delay)
	o.pages++
	page := model.ClosingPage{Closings: make([]model.Closing, o.page)}
	for i := range page.Closings {
		page.Closings[i] = session(strconv.Itoa(i))
	}
	return page, nil
}

func TestRequestsForClosingsDoNotGrowWithTheirNumber(t *testing.T) {
	db := newDisk(t)
	for _, c := range []struct {
		name        string
		delay       time.Duration
		page, pages int
	}{
		{"a hundred closings a second", 10 * time.Millisecond, 1, 8},
		{"rare closings arrive at once", 600 * time.Millisecond, 1, 4},
		{"a backlog is read without pauses", 200 * time.Millisecond, model.MaxClosings, 10},
	} {
		synctest.Test(t, func(t *testing.T) {
			o := &busyOrigin{fakeOrigin: newOrigin(), delay: c.delay, page: c.page}
			b, err := closing.New(o, o, db, zap.NewNop())
			if err != nil {
				t.Fatal(err)
			}
			b.Serve(ignore{})
			ctx, cancel := context.WithTimeout(t.Context(), 1950*time.Millisecond)
			defer cancel()
			if err := b.Run(ctx); err != nil || o.pages != c.pages {
				t.Errorf("%s: %d requests in 2 s, want %d; error %v", c.name, o.pages, c.pages, err)
			}
		})
	}
}
