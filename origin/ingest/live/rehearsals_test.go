package live

import (
	"bytes"
	"math"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// addRehearsal registers a rehearsal with one segment, and returns the CID of that.
func addRehearsal(t *testing.T, s *Shows, show model.VideoID) (*rehearsal, string) {
	t.Helper()
	r, err := newRehearsal(show, s.cfg)
	if err != nil {
		t.Fatal(err)
	}
	s.rehearsals.add(r)
	blob, err := r.putBlob(t.Context(), []byte(r.id))
	if err != nil {
		t.Fatal(err)
	}
	r.update(func(h *hls.Head) { h.Manifest.Duration = 2 * time.Second })
	return r, blob.CID
}

func showsIn(t *testing.T) *Shows {
	s := &Shows{cfg: Config{Dir: t.TempDir()}}
	t.Cleanup(func() { s.rehearsals.discardIf(func(keptRehearsal) bool { return true }) })
	return s
}

func TestRehearsalsAreDiscardedInTime(t *testing.T) {
	s := showsIn(t)
	superseded, supersededBlock := addRehearsal(t, s, "a")
	s.rehearsals.finish(superseded)
	finished, finishedBlock := addRehearsal(t, s, "a")
	s.rehearsals.finish(finished)
	running, runningBlock := addRehearsal(t, s, "b")

	s.rehearsals.discardExpired(time.Now().Add(keepSuperseded + time.Second))
	if s.RehearsalBlock(supersededBlock) != nil || s.RehearsalBlock(finishedBlock) == nil || s.RehearsalOf("a") != finished.id {
		t.Error("a show must keep its latest rehearsal, and only that")
	}
	s.rehearsals.discardExpired(time.Now().Add(keepFinished + time.Second))
	if _, err := s.RehearsalOutline(finished.id); err == nil || s.RehearsalBlock(finishedBlock) != nil {
		t.Error("a finished rehearsal is kept for too long")
	}
	if !bytes.Equal(s.RehearsalBlock(runningBlock), []byte(running.id)) {
		t.Error("a running rehearsal is gone")
	}
	if files, err := os.ReadDir(s.cfg.Dir); err != nil || len(files) > 0 {
		t.Errorf("a crash would leave %v: %v", files, err)
	}
}

func TestFinishedRehearsalsMakeRoom(t *testing.T) {
	s := showsIn(t)
	running, _ := addRehearsal(t, s, "first")
	for n := range 2 * maxRehearsals {
		r, _ := addRehearsal(t, s, model.VideoID(strconv.Itoa(n)))
		s.rehearsals.finish(r)
	}
	if kept := len(s.rehearsals.all()); kept != maxRehearsals || s.RehearsalOf("first") != running.id {
		t.Errorf("%d are kept, and the running one is %q", kept, s.RehearsalOf("first"))
	}
}

func TestARehearsalDoesNotFillTheDisk(t *testing.T) {
	s := showsIn(t)
	r, _ := addRehearsal(t, s, "a")
	r.cfg.MinFree = math.MaxInt64
	if _, err := r.putBlob(t.Context(), []byte("segment")); err == nil {
		t.Error("a segment went into the disk's reserve")
	}
}
