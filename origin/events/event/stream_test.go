package event_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// clock is a clock that a test sets.
type clock struct{ now time.Time }

func open(t testing.TB, db *kv.DB, cfg event.Config) *event.Stream {
	t.Helper()
	if db == nil {
		var err error
		if db, err = kv.Open(kv.Config{}); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
	}
	cfg.DB = db
	cfg.Title = func(_ context.Context, id model.VideoID) (string, error) {
		if id == "gone" {
			return "", fault.New("test", fault.NotFound, "no video")
		}
		return "Title of " + string(id), nil
	}
	s, err := event.Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func certificate(node int) string { return strings.Repeat(fmt.Sprint("Cert", node), 100) }

// decision returns event i of a test.
func decision(i int) model.Event {
	types := []model.EventType{model.AccessGranted, model.AccessDenied, model.AccessRevoked}
	return model.Event{
		Key: fmt.Sprint("key", i), Type: types[i%3], Time: time.Unix(int64(i), 0).UTC(), Video: model.VideoID(fmt.Sprint("v", i%10)), Wallet: model.Wallet{byte(i % 7), 1},
		Data: json.RawMessage(fmt.Sprintf(`{"sentence":"no. %d","receipt":{"certificate":"%s","signature":"x"}}`, i, certificate(i%2))),
	}
}

func all(t *testing.T, s *event.Stream, q event.Query) (out []model.Event) {
	t.Helper()
	for {
		p, err := s.List(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, p.Events...)
		if q.PageToken = p.Next; p.Next == "" {
			return out
		}
	}
}

func TestPagesHaveEachMatchingEventOnceNewestFirst(t *testing.T) {
	s := open(t, nil, event.Config{})
	const n = 420
	for i := range n {
		if err := s.Append(t.Context(), decision(i)); err != nil {
			t.Fatal(err)
		}
	}
	for name, f := range map[string]event.Filter{
		"all": {}, "type": {Types: []model.EventType{model.AccessDenied}}, "two types": {Types: []model.EventType{model.AccessDenied, model.AccessRevoked}},
		"video": {Video: "v3"}, "wallet": {Wallet: model.Wallet{2, 1}}, "no match": {Video: "other"},
		"a type twice": {Types: []model.EventType{model.AccessDenied, model.AccessDenied}}, "video and wallet": {Video: "v3", Wallet: model.Wallet{2, 1}},
		"all three": {Types: []model.EventType{model.AccessRevoked}, Video: "v4", Wallet: model.Wallet{3, 1}},
	} {
		got := all(t, s, event.Query{Filter: f, PageSize: 7})
		at := 0
		for i := n - 1; i >= 0; i-- {
			want := decision(i)
			if !f.Matches(want) {
				continue
			}
			if at == len(got) || got[at].Time != want.Time || string(got[at].Data) != string(want.Data) || got[at].Key != "" {
				t.Fatalf("%s: event %d of %d is not no. %d", name, at, len(got), i)
			}
			at++
		}
		if at != len(got) {
			t.Errorf("%s: %d events, want %d", name, len(got), at)
		}
	}
	if got := all(t, s, event.Query{Since: time.Unix(400, 0)}); len(got) != 20 {
		t.Errorf("since a time: %d events, want 20", len(got))
	}
	newest := all(t, s, event.Query{})
	if got := all(t, s, event.Query{After: newest[5].ID}); len(got) != 5 {
		t.Errorf("since an event: %d events, want 5", len(got))
	}
	if _, err := s.List(t.Context(), event.Query{PageToken: "?"}); fault.KindOf(err) != fault.Invalid {
		t.Errorf("a bad page token: %v", err)
	}
}

func TestFiltersWithFewMatchesGiveAShortPageThatContinues(t *testing.T) {
	tier.Slow(t)
	s := open(t, nil, event.Config{})
	events := make([]model.Event, 11_000) // the two lists alternate, and share only the first and the last event
	for i := range events {
		events[i] = model.Event{Key: fmt.Sprint(i), Type: model.AccessGranted, Video: "v1"}
		if i%2 == 1 {
			events[i].Type, events[i].Video = model.AccessDenied, ""
		}
	}
	events[0].Type, events[len(events)-1].Video = model.AccessDenied, "v1"
	for batch := range slices.Chunk(events, 1000) {
		if err := s.Append(t.Context(), batch...); err != nil {
			t.Fatal(err)
		}
	}
	q := event.Query{Filter: event.Filter{Types: []model.EventType{model.AccessDenied}, Video: "v1"}}
	if p, err := s.List(t.Context(), q); err != nil || len(p.Events) != 1 || p.Next == "" {
		t.Errorf("the first page has %d events and the token %q: %v", len(p.Events), p.Next, err)
	}
	if got := all(t, s, q); len(got) != 2 {
		t.Errorf("%d events, want 2", len(got))
	}
}

func TestEventsAreKeptOnceAndSurviveARestart(t *testing.T) {
	dir := t.TempDir()
	last := ""
	for range 3 { // an edge that gets no answer sends its events again, perhaps to a restarted origin
		db, err := kv.Open(kv.Config{Dir: dir, Sync: true, CacheBytes: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		s := open(t, db, event.Config{})
		if s.Last() != last {
			t.Errorf("the newest event is %q after a restart, was %q", s.Last(), last)
		}
		if err := s.Append(t.Context(), decision(1), decision(2), decision(1)); err != nil {
			t.Fatal(err)
		}
		if got := all(t, s, event.Query{}); len(got) != 2 || got[0].ID != s.Last() || got[0].ID <= got[1].ID {
			t.Errorf("%+v", got)
		}
		last = s.Last()
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// A reader that continues after the last event that it knows misses none, even if an edge was cut off
// and reports old events.
func TestReadersMissNoLateEvent(t *testing.T) {
	s := open(t, nil, event.Config{})
	var got []model.Event
	at := s.Last()
	for i := range 50 {
		late := decision(i)
		late.Time = late.Time.Add(-time.Hour * time.Duration(i%3))
		changed := s.Changed()
		if err := s.Append(t.Context(), late); err != nil {
			t.Fatal(err)
		}
		select {
		case <-changed:
		default:
			t.Fatal("readers were not notified")
		}
		if i%4 > 0 {
			continue
		}
		for {
			events, next, err := s.After(at, event.Filter{Video: "v4"}, 2)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, events...)
			if next == at {
				break
			}
			at = next
		}
	}
	if len(got) != 5 || got[0].Time.After(got[1].Time) && got[0].ID > got[1].ID {
		t.Errorf("%d events, want 5: %+v", len(got), got)
	}
}

func TestOnlyIDsOfEventsAreAccepted(t *testing.T) {
	id := event.Random()
	if _, err := event.NumberOf(id); err != nil {
		t.Error(err)
	}
	for _, text := range []string{"", id[1:], id + "0", id[1:] + "\n", strings.Repeat("\n", len(id)), strings.Repeat("z", len(id))} {
		if _, err := event.NumberOf(text); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestOldEventsAreDeleted(t *testing.T) {
	c := clock{time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)}
	s := open(t, nil, event.Config{Now: func() time.Time { return c.now }, MaxBytes: 100_000})
	for i := range 100 {
		if err := s.Append(t.Context(), decision(i)); err != nil {
			t.Fatal(err)
		}
		c.now = c.now.Add(24 * time.Hour)
	}
	if err := s.Trim(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := all(t, s, event.Query{}); len(got) != 30 {
		t.Errorf("%d events after 100 days, want 30", len(got))
	}
	if got := all(t, s, event.Query{Filter: event.Filter{Types: []model.EventType{model.AccessDenied}}}); len(got) != 10 {
		t.Errorf("%d denials in the index, want 10", len(got))
	}
	if err := s.Append(t.Context(), decision(1)); err != nil {
		t.Fatal(err)
	}
	for i := range 1000 {
		if err := s.Append(t.Context(), decision(1000+i)); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Trim(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := all(t, s, event.Query{}); len(got) < 150 || len(got) > 250 || got[0].Time != decision(1999).Time {
		t.Errorf("%d events in 100,000 bytes", len(got))
	}
}

func TestEventsOfAWalletAreErased(t *testing.T) {
	s := open(t, nil, event.Config{})
	for i := range 70 {
		if err := s.Append(t.Context(), decision(i)); err != nil {
			t.Fatal(err)
		}
	}
	wallet := decision(3).Wallet
	for _, want := range []int{10, 0} {
		if n, err := s.Erase(t.Context(), wallet); err != nil || n != want {
			t.Errorf("%d events erased, want %d; %v", n, want, err)
		}
	}
	if left := all(t, s, event.Query{}); len(left) != 60 || len(all(t, s, event.Query{Filter: event.Filter{Wallet: wallet}})) != 0 {
		t.Errorf("%d events left, want 60 of other wallets", len(left))
	}
}

func TestEdgesReportOnlyTheirOwnDecisions(t *testing.T) {
	s := open(t, nil, event.Config{})
	gone := decision(1)
	gone.Video = "gone"
	unknown, err := s.Report(t.Context(), "edge-1", []model.Event{decision(0), gone, decision(2)})
	if err != nil || len(unknown) != 1 || unknown[0] != "gone" {
		t.Fatalf("unknown videos %v, %v", unknown, err)
	}
	got := all(t, s, event.Query{})
	if len(got) != 2 || got[0].Node != "edge-1" || got[0].Title != "Title of v2" {
		t.Errorf("%+v", got)
	}
	false1 := decision(3)
	false1.Type = model.VideoDeleted
	if _, err := s.Report(t.Context(), "edge-1", []model.Event{false1}); fault.KindOf(err) != fault.Invalid {
		t.Errorf("an edge deleted a video: %v", err)
	}
	if _, err := s.Report(t.Context(), "edge-1", make([]model.Event, model.MaxEvents+1)); fault.KindOf(err) != fault.Invalid {
		t.Errorf("too many events: %v", err)
	}
}

func TestLateEventsOfAnErasedWalletAreDropped(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	now, wallet := time.Now(), model.Wallet{7}
	cfg := event.Config{Now: func() time.Time { return now }}
	if _, err := open(t, db, cfg).Erase(t.Context(), wallet); err != nil {
		t.Fatal(err)
	}
	s := open(t, db, cfg) // after a restart
	_, err = s.Report(t.Context(), "edge-1", []model.Event{
		{Key: "late", Type: model.AccessGranted, Time: now.Add(-time.Hour), Video: "v", Wallet: wallet},
		{Key: "end", Type: model.ViewingEnded, Time: now.Add(time.Minute), Video: "v", Wallet: wallet, Data: json.RawMessage(`{"seconds":3660}`)},
		{Key: "new", Type: model.AccessDenied, Time: now.Add(time.Hour), Video: "v", Wallet: wallet},
	})
	got := all(t, s, event.Query{})
	if err != nil || len(got) != 2 || got[0].Type != model.AccessDenied || got[0].Wallet != wallet || got[1].Type != model.ViewingEnded || !got[1].Wallet.IsZero() {
		t.Errorf("%+v, %v", got, err)
	}
}
