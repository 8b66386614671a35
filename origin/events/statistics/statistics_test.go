package statistics_test

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

func TestStatisticsAreWhatPlayersDid(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	now := time.Now()
	s := statistics.New(db, func() time.Time { return now })
	segments := make([]time.Duration, 300)
	for i := range segments {
		segments[i] = 2 * time.Second
	}
	var events []model.Event
	counter, n := audience.New(), 0
	for viewer := range 100 { // half of them leave in the middle
		end := 300
		if viewer%2 == 0 {
			end = 150
		}
		for i := range end {
			counter.Segment("v", i, 300)
		}
		counter.Started("v", float64(10*viewer))
		if viewer < 5 {
			counter.Stalled("v")
		}
		w := model.Wallet{1}
		binary.BigEndian.PutUint32(w[4:], uint32(viewer))
		events = append(events, model.Event{Type: model.AccessGranted, Time: now, Video: "v", Wallet: w})
	}
	counter.Report(func(r model.Report) {
		n++
		raw, err := json.Marshal(r.Counted)
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, model.Event{Type: r.Type, Time: now, Video: r.Video, Data: raw, Key: fmt.Sprint(n)})
	})
	for range 2 { // an edge that gets no answer sends its counts again
		if err := s.Count(events); err != nil {
			t.Fatal(err)
		}
	}
	got, err := s.Read("v", 28, segments)
	if err != nil {
		t.Fatal(err)
	}
	if want := float64(100*300 + 50*300); got.WatchSeconds != want || got.Viewers < 95 || got.Viewers > 105 || got.Stalls.Count != 5 || got.Stalls.PerHour != 0.4 {
		t.Errorf("%+v, want %v s", got, want)
	}
	if r := got.Retention; len(r) != 100 || r[0].Share != 1 || r[49].Share != 1 || r[50].Share != 0.5 || r[99].Share != 0.5 || r[50].At != 300 {
		t.Errorf("%+v", r)
	}
	if u := got.Startup; u.Count != 100 || u.MedianMS < 450 || u.MedianMS > 550 || u.P95MS < 900 || u.P95MS > 1000 {
		t.Errorf("%+v", u)
	}
	if err := s.Erase("v"); err != nil {
		t.Fatal(err)
	}
	if got, err = s.Read("v", 28, segments); err != nil || got.WatchSeconds != 0 || len(got.ByDay) != 0 {
		t.Errorf("after erasing: %+v %v", got, err)
	}
}

func TestImpossibleCountsAreIgnored(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	s := statistics.New(db, nil)
	for _, first := range []int{-1, 1_000_000, math.MaxInt} {
		raw, err := json.Marshal(model.Counted{First: first, Segments: []uint32{1, 1}})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Count([]model.Event{{Type: model.ViewingCounted, Time: time.Now(), Video: "v", Data: raw, Key: fmt.Sprint(first)}}); err != nil {
			t.Errorf("first segment %d: %v", first, err)
		}
	}
	if got, err := s.Read("v", 1, []time.Duration{time.Second}); err != nil || got.WatchSeconds != 0 {
		t.Errorf("%+v %v", got, err)
	}
}
