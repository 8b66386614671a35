package worker

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

func TestSourcesInUseStayWithinTheLimit(t *testing.T) {
	s := newSourceCache(filepath.Join(t.TempDir(), "cache"), 100*minBlock)
	if err := s.empty(); err != nil {
		t.Fatal(err)
	}
	take := func(name string, blocks int64) *source {
		t.Helper()
		src, err := s.take(name, blocks*minBlock)
		if err != nil {
			t.Fatal(err)
		}
		return src
	}
	a, b := take("a", 20), take("b", 20)
	if room := s.room(); room != 10*minBlock {
		t.Errorf("room for a source of %d bytes beside those in use, want %d", room, 10*minBlock)
	}
	if _, err := s.take("c", 11*minBlock); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("above the limit: %v", err)
	}
	a.release()
	b.arrived(0, 10*minBlock) // the rest was not needed
	b.release()
	if take("a", 20) != a {
		t.Error("the source was fetched again")
	}
	take("d", 25)
	if _, err := os.Stat(b.dir); err != nil {
		t.Errorf("the unused source is gone, although there is space for it: %v", err)
	}
	take("../e", 1) // needs the space of b
	if _, err := os.Stat(b.dir); !os.IsNotExist(err) {
		t.Errorf("the unused source is still there: %v", err)
	}
	if _, err := os.Stat(a.dir); err != nil {
		t.Error(err)
	}
	if files, err := os.ReadDir(s.dir); err != nil || len(files) != 3 {
		t.Errorf("%v, %v", files, err)
	}
}

func TestRunsOfAChunkWaitForEachOther(t *testing.T) {
	s := newSourceCache(filepath.Join(t.TempDir(), "cache"), 100)
	src, err := s.take("a", 20)
	if err != nil {
		t.Fatal(err)
	}
	begin := func(ctx context.Context, chunk int) func() {
		t.Helper()
		end, err := src.begin(ctx, chunk)
		if err != nil {
			t.Fatal(err)
		}
		return end
	}
	end := begin(t.Context(), 1)
	begin(t.Context(), 2)()
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := src.begin(over, 1); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("the chunk runs twice at a time: %v", err)
	}
	end()
	begin(t.Context(), 1)()
}
