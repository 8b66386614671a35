package event_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
)

func TestCertificatesExpireAfterTheirEvents(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	must(err)
	defer db.Close()
	const keep = 30 * 24 * time.Hour
	now := time.Now()
	s := open(t, db, event.Config{Now: func() time.Time { return now }})
	certificates := func(want int) []kv.StoredRow {
		t.Helper()
		rows, _, err := db.Page("event_certificate", nil, nil)
		if err != nil || len(rows) != want {
			t.Fatalf("%d certificates, want %d: %v", len(rows), want, err)
		}
		for _, r := range rows {
			if left := time.Until(r.Expires); left < keep+24*time.Hour || left > keep+72*time.Hour {
				t.Errorf("%q expires in %v", r.Key, left)
			}
		}
		return rows
	}
	must(s.Append(t.Context(), decision(0), decision(0)))
	if got := all(t, s, event.Query{}); len(got) != 1 {
		t.Errorf("an event that is twice in a batch was stored %d times", len(got))
	}

	rows := certificates(1)
	rows[0].Expires = time.Now().Add(time.Hour)
	must(db.Import(rows))
	now = now.Add(25 * time.Hour)
	must(s.Append(t.Context(), decision(2))) // renews it
	certificates(1)

	must(db.Bucket("event_certificate").Put([]byte("of an older release"), []byte("c")))
	must(s.Trim(t.Context()))
	certificates(2)
}
