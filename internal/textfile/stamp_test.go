package textfile_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestStampChangesWithTheFile(t *testing.T) {
	tier.Slow(t)
	name := filepath.Join(t.TempDir(), "f")
	write := func(text string) {
		t.Helper()
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if s := textfile.Stamp(name); s != "" {
			t.Fatalf("a file that may still change has the stamp %q", s)
		}
	}
	settled := func() string {
		t.Helper()
		for until := time.Now().Add(time.Minute); time.Now().Before(until); <-time.After(20 * time.Millisecond) {
			if s := textfile.Stamp(name); s != "" {
				return s
			}
		}
		t.Fatal("no stamp after a minute")
		return ""
	}
	write("one")
	first := settled()
	if again := textfile.Stamp(name); again != first {
		t.Errorf("stamps %q and %q of the same file", first, again)
	}
	write("two")
	if err := os.Chtimes(name, time.Unix(0, 0), time.Unix(0, 0)); err != nil { // as rsync -t does
		t.Fatal(err)
	}
	if second := settled(); second == first {
		t.Error("the file has changed, its stamp has not")
	}
	if s := textfile.Stamp(name, name+".missing"); s != "" {
		t.Errorf("a missing file has the stamp %q", s)
	}
}
