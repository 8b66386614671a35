package tripwire_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/streamgate/streamgate/origin/workers/tripwire"
)

func files(t *testing.T, n int) []string {
	t.Helper()
	var out []string
	for i := range n {
		path := filepath.Join(t.TempDir(), strconv.Itoa(i))
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Truncate(path, 4096)); err != nil {
			t.Fatal(err)
		}
		out = append(out, path)
	}
	return out
}

func TestReadEndsTheRun(t *testing.T) {
	paths := files(t, 3)
	w, err := tripwire.Watch(paths)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	for _, want := range []int{2, 0} {
		read, err := w.During(t.Context(), func(ctx context.Context) error {
			if out, err := exec.CommandContext(ctx, "head", "-c1", paths[want]).Output(); len(out) != 1 && ctx.Err() == nil {
				t.Errorf("%q, %v", out, err)
			}
			<-ctx.Done()
			return ctx.Err()
		})
		if read != want || !errors.Is(err, context.Canceled) {
			t.Errorf("file %d, %v; want %d", read, err, want)
		}
	}
}

// The last thing that a process did must count, even if it has ended before anybody looks.
func TestReadJustBeforeTheEndIsSeen(t *testing.T) {
	paths := files(t, 2)
	w, err := tripwire.Watch(paths)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	for i := range 400 {
		read, err := w.During(t.Context(), func(context.Context) error {
			if i%2 == 0 {
				return nil
			}
			_, err := os.ReadFile(paths[1])
			return err
		})
		if want := []int{tripwire.None, 1}[i%2]; read != want || err != nil {
			t.Fatalf("run %d: file %d, %v; want %d", i, read, err, want)
		}
	}
}

func TestOpeningAFileIsNotReadingIt(t *testing.T) {
	paths := files(t, 1)
	w, err := tripwire.Watch(paths)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	broken := errors.New("broken")
	read, err := w.During(t.Context(), func(context.Context) error {
		f, err := os.Open(paths[0])
		if err != nil {
			return err
		}
		if _, err := f.Seek(5, 0); err != nil {
			return err
		}
		return errors.Join(broken, f.Close())
	})
	if read != tripwire.None || !errors.Is(err, broken) {
		t.Errorf("file %d, %v", read, err)
	}
}

func TestFileWhoseReadsGoUnnoticedIsRefused(t *testing.T) {
	empty := filepath.Join(t.TempDir(), "empty")
	if err := os.WriteFile(empty, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{empty, "/proc/self/missing"} {
		if w, err := tripwire.Watch([]string{path}); err == nil {
			t.Errorf("%s is watched", path)
			_ = w.Close()
		}
	}
}
