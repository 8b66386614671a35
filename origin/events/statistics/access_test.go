package statistics_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

const (
	denied, granted   = model.AccessDenied, model.AccessGranted
	revoked, restored = model.AccessRevoked, model.AccessRestored
)

// decision is one about the first wallet at "oars".
func (l *library) decision(what model.EventType, daysAgo int) model.Event {
	e := l.event(what, l.daysAgo(daysAgo), "oars", "eu", model.AccessData{})
	e.Session, e.Wallet = model.SessionID(e.Key), wallet(1)
	return e
}

func TestAViewerCountsOnceUntilAdmitted(t *testing.T) {
	type steps []struct {
		what    model.EventType
		daysAgo int
	}
	for name, tc := range map[string]struct {
		steps steps
		want  string // refused, came back, cut off
	}{
		"waiting":               {steps{{denied, 3}, {denied, 2}, {denied, 1}}, "{1 0 0}"},
		"coming back":           {steps{{denied, 3}, {granted, 2}, {granted, 1}}, "{1 1 0}"},
		"coming back too late":  {steps{{denied, 32}, {granted, 1}}, "{1 0 0}"},
		"refused a month later": {steps{{denied, 32}, {denied, 1}}, "{2 0 0}"},
		"refused again":         {steps{{denied, 3}, {granted, 2}, {denied, 1}}, "{2 1 0}"},
		"late refusals":         {steps{{granted, 1}, {denied, 3}, {denied, 2}}, "{1 1 0}"},
		"a late grant":          {steps{{denied, 1}, {granted, 2}}, "{1 0 0}"},
		"two sessions cut off":  {steps{{granted, 2}, {revoked, 1}, {revoked, 1}}, "{0 0 1}"},
		"cut off twice":         {steps{{revoked, 3}, {restored, 2}, {revoked, 1}}, "{0 0 2}"},
	} {
		t.Run(name, func(t *testing.T) {
			l, together := newLibrary(t), newLibrary(t)
			var all []model.Event
			for i, s := range tc.steps {
				all = append(all, l.decision(s.what, s.daysAgo))
				l.must(l.Count(all[i:]))
			}
			l.equal("the video", l.analytics("oars", 40).Access, tc.want)
			l.Store = statistics.New(l.db, l, func() time.Time { return l.now })
			l.must(l.Count(all))
			l.equal("reported again after a restart", l.analytics("", 40).Access, tc.want)
			l.equal("another video", l.analytics("sails", 40).Access, "{0 0 0}")
			l.must(together.Count(all))
			l.equal("in one batch", together.analytics("", 40).Access, tc.want)
		})
	}
}

func TestABuyerWhoWaitsForConfirmationsIsNotRefused(t *testing.T) {
	l := newLibrary(t)
	early := l.decision(denied, 2)
	early.Data = []byte(`{"pending":true}`)
	l.must(l.Count([]model.Event{early, l.decision(granted, 1)}))
	l.equal("the video", l.analytics("oars", 40).Access, "{0 0 0}")
}

func TestComingBackBelongsToTheDayOfTheRefusal(t *testing.T) {
	l := newLibrary(t)
	l.must(l.Count([]model.Event{l.decision(denied, 2)}))
	l.must(l.Count([]model.Event{l.decision(granted, 1), l.decision(revoked, 0)}))
	_, csv, err := l.Export(t.Context(), statistics.Query{Period: l.LastDays(3)}, "access")
	l.must(err)
	l.equal("export", string(csv),
		"\ufeffday_utc,refused,came_back,cut_off\r\n2027-03-08,1,1,0\r\n2027-03-09,0,0,0\r\n2027-03-10,0,0,1\r\n")
	l.equal("statistics", l.statistics("oars").Access, "{1 1 1}")
}

func TestNobodyComesBackFromAnErasedRefusal(t *testing.T) {
	l := newLibrary(t)
	l.must(l.Count([]model.Event{l.decision(denied, 2)}))
	l.must(l.Erase("oars"))
	l.must(l.Count([]model.Event{l.decision(granted, 1)}))
	l.equal("the video", l.analytics("oars", 7).Access, "{0 0 0}")
}

func TestErasingAWalletDeletesItsDecisionsAndKeepsTheFigures(t *testing.T) {
	l := newLibrary(t)
	stream, err := event.Open(event.Config{DB: l.db, Counts: l.Store, Now: func() time.Time { return l.now },
		Title: func(_ context.Context, id model.VideoID) (string, error) { return l.Title(id) }})
	l.must(err)
	events := []model.Event{l.decision(denied, 2), l.decision(granted, 1), l.decision(denied, 1)}
	events[2].Wallet = wallet(2)
	for _, want := range []string{"2", "1"} { // the edge repeats its report after the erasure
		_, err = stream.Report(t.Context(), "edge-1", events)
		l.must(err)
		rows := 0
		l.must(l.db.Bucket("statistics_key").ScanAll(func(key, _ []byte) (bool, error) {
			rows += strings.Count(string(key), "wallet/")
			return true, nil
		}))
		l.equal("rows of wallets", rows, want)
		a := l.analytics("", 7)
		l.equal("figures", []any{a.Totals, a.Access}, "[{1 1 0} {2 1 0}]")
		_, err = stream.Erase(t.Context(), wallet(1))
		l.must(err)
	}
}
