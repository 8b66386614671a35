package viewing_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/viewing"
)

// stop returns a position of Ada's, from a session that she opened at the same time.
func (o *origin) stop(video string, seconds float64, ago time.Duration) model.Position {
	at := o.now.Add(-ago)
	return model.Position{Wallet: ada, Video: model.VideoID(video), Seconds: seconds, Duration: 600, Time: at, SessionOpened: at}
}

func (o *origin) keep(positions ...model.Position) { must(o.t, o.KeepPositions(positions)) }

func (o *origin) wantPositions(video model.VideoID, want string) {
	o.t.Helper()
	found, err := o.Positions(model.PositionQuery{Wallet: ada, Video: video})
	must(o.t, err)
	got := ""
	for _, p := range found {
		got += fmt.Sprintf("%s:%g/%g ", p.Video, p.Seconds, p.Duration)
	}
	if got != want {
		o.t.Errorf("positions in %q: got %q, want %q", video, got, want)
	}
}

func TestNewestPositionWins(t *testing.T) {
	o := open(t)
	o.keep(o.stop("a", 12.5, time.Minute), o.stop("a", 90, time.Hour), o.stop("b", 7, -time.Hour))
	o.keep(o.stop("a", 80, 2*time.Minute))
	o.restart()
	o.wantPositions("", "b:7/600 a:12.5/600 ")

	o.now = o.now.Add(time.Second)
	o.keep(o.stop("b", 3, 0)) // the first came from an edge whose clock is ahead
	o.wantPositions("b", "b:3/600 ")
}

func TestPositionsAreLimitedInNumberAndAge(t *testing.T) {
	o := open(t)
	var all []model.Position
	for i := range viewing.MaxPositions + 1 {
		all = append(all, o.stop(fmt.Sprint("v", i), 5, time.Duration(i)*time.Minute))
	}
	o.keep(all...)
	o.wantPositions("v999", "v999:5/600 ")
	o.wantPositions("v1000", "")

	o.now = o.now.Add(viewing.Keep)
	o.wantPositions("", "v0:5/600 ")
}

func TestStrangersUseUpOnlyTheQuotaOfPublicVideos(t *testing.T) {
	o := open(t)
	public := func(video string, seconds float64) model.Position {
		p := o.stop(video, seconds, 0)
		p.Public = true
		return p
	}
	o.keep(public("known", 1))
	var flood []model.Position
	for i := range viewing.MaxPublicPerDay {
		p := public(fmt.Sprint("v", i%100), 1)
		p.Wallet = model.Wallet{2, byte(i / 100), byte(i / 100 >> 8)}
		flood = append(flood, p)
	}
	o.keep(flood...)

	o.keep(public("known", 2), public("new", 3), o.stop("gated", 4, time.Second))
	o.wantPositions("", "known:2/600 gated:4/600 ")
	o.now = o.now.Add(24 * time.Hour)
	o.keep(public("new", 3))
	o.wantPositions("new", "new:3/600 ")
}

func TestErasureRemovesPositionsAndRejectsThoseOfOpenSessions(t *testing.T) {
	o := open(t)
	late := o.stop("a", 10, time.Minute)
	o.keep(late)
	_, err := o.events.Erase(t.Context(), ada)
	must(t, err)
	must(t, o.EraseWallet(ada))

	o.now = o.now.Add(time.Minute)
	late.Time = o.now
	o.keep(late, o.stop("b", 20, 0))
	o.wantPositions("", "b:20/600 ")
}
