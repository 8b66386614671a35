package upgrade

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// stored is the data of the cluster before an upgrade.
type stored struct {
	videos map[string]model.Video
	audit  int               // lines
	lines  map[string]string // receipts by edge
}

// store records the existing data.
func (s *site) store(t *testing.T) *stored {
	t.Helper()
	st := &stored{videos: s.videos(t), audit: len(s.audit(t)), lines: map[string]string{}}
	for _, node := range []string{"edge-1", "edge-2"} {
		st.lines[node] = s.receipts(t, node)
	}
	return st
}

// check verifies that all data is still there and correct.
func (st *stored) check(t *testing.T, s *site) {
	t.Helper()
	if diff := cmp.Diff(st.videos, s.videos(t), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("videos changed:\n%s", diff)
	}
	if now := len(s.audit(t)); now < st.audit {
		t.Errorf("%d audit lines, want at least %d", now, st.audit)
	}
	for node, lines := range st.lines {
		now := s.receipts(t, node)
		for line := range strings.Lines(lines) {
			if !strings.Contains(now, line) {
				t.Errorf("%s lost receipt %s", node, line)
			}
		}
		s.verify(t, node, now)
	}
}

// videos returns the stored videos without the fields that change with the owner.
func (s *site) videos(t *testing.T) map[string]model.Video {
	t.Helper()
	out := map[string]model.Video{}
	for _, id := range s.Videos {
		var v model.Video
		must(t, s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+id, nil, &v))
		v.Epoch, v.Version, v.UpdatedAt = 0, 0, time.Time{}
		v.WatchURL, v.Playable = "", false // not stored
		out[id] = v
	}
	return out
}

// audit returns the latest page of the audit log.
func (s *site) audit(t *testing.T) []json.RawMessage {
	t.Helper()
	var page struct{ Lines []json.RawMessage }
	must(t, s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/audit?page_size=200", nil, &page))
	return page.Lines
}

// receipts returns the receipts that an edge has signed since the cluster started, one per line. The
// settled cluster has at least one at each edge, which may not be written yet.
func (s *site) receipts(t *testing.T, node string) string {
	t.Helper()
	var log strings.Builder
	wait.Eventually(t, node+" has written a receipt", func(ctx context.Context) error {
		log.Reset()
		for day, now := s.started, time.Now(); !day.After(now); day = day.AddDate(0, 0, 1) {
			a, err := s.Get(ctx, s.Admin[node]+"/receipts?day="+day.UTC().Format(time.DateOnly))
			if err != nil || a.Status != http.StatusOK {
				return fmt.Errorf("%d %s %w", a.Status, a.Detail, err)
			}
			log.Write(a.Body)
		}
		if log.Len() == 0 {
			return errors.New("no receipts")
		}
		return nil
	})
	return log.String()
}

// verify checks every receipt in an edge's log.
func (s *site) verify(t *testing.T, node, lines string) {
	t.Helper()
	err := receipt.ReadLog(strings.NewReader(lines), func(line int, r model.Receipt) error {
		if err := receipt.Verify(r, s.TLS().RootCAs); err != nil {
			return fmt.Errorf("line %d: %w", line, err)
		}
		return nil
	})
	if err != nil {
		t.Errorf("receipts of %s: %v", node, err)
	}
}
