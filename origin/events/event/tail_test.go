package event_test

import (
	"reflect"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
)

// following returns what a follower reads after an id.
func following(t *testing.T, s *event.Stream, id string) (out []model.Event) {
	t.Helper()
	for {
		events, next, err := s.After(id, event.Filter{}, 700)
		if err != nil {
			t.Fatal(err)
		}
		if next == id {
			return out
		}
		out, id = append(out, events...), next
	}
}

func TestFollowersReadFromMemoryWhatTheDatabaseHas(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })

	s := open(t, db, event.Config{})
	var events []model.Event
	for i := range 3000 {
		events = append(events, decision(i))
	}
	if err := s.Append(t.Context(), events...); err != nil {
		t.Fatal(err)
	}

	stored := following(t, open(t, db, event.Config{}), "") // after a restart, nothing is in memory
	for _, read := range []int{1, 951, 952, 953, 2999} {
		if got := following(t, s, stored[read-1].ID); !reflect.DeepEqual(got, stored[read:]) {
			t.Errorf("after %d events: %d more, which differ from the %d stored", read, len(got), len(stored[read:]))
		}
	}

	erased := decision(2999).Wallet
	if _, err := s.Erase(t.Context(), erased); err != nil {
		t.Fatal(err)
	}
	for _, e := range following(t, s, stored[2900].ID) {
		if e.Wallet == erased {
			t.Fatalf("event %s of an erased wallet is still read", e.ID)
		}
	}
}
