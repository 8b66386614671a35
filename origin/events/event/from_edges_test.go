package event_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
)

// heldCounts records the size of each batch, and holds it until release is closed.
type heldCounts struct {
	event.Counts
	release chan struct{}
	batches []int
}

func (h *heldCounts) Count(events []model.Event) error {
	<-h.release
	h.batches = append(h.batches, len(events))
	return nil
}

func TestReportsOfWaitingEdgesShareOneWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, err := kv.Open(kv.Config{})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		counts := &heldCounts{release: make(chan struct{})}
		s := open(t, db, event.Config{Counts: counts})
		const edges, invalid = 100, 50
		errs := make([]error, edges)
		for i := range edges {
			e := decision(i)
			if i == invalid {
				e.Key = strings.Repeat("k", 200)
			}
			go func() { _, errs[i] = s.Report(t.Context(), model.NodeName(fmt.Sprint("edge-", i)), []model.Event{e}) }()
			synctest.Wait()
		}
		close(counts.release)
		synctest.Wait()
		for i, err := range errs {
			if i != invalid && err != nil || i == invalid && fault.KindOf(err) != fault.Invalid {
				t.Errorf("edge %d: %v", i, err)
			}
		}
		if want := []int{1, edges - 2}; !slices.Equal(counts.batches, want) {
			t.Errorf("batches of %v events, want %v", counts.batches, want)
		}
		stored := all(t, s, event.Query{})
		if len(stored) != edges-1 || stored[0].Node != "edge-99" {
			t.Errorf("%d events are stored, want %d, the newest of edge-99", len(stored), edges-1)
		}
	})
}
