package gctune

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/streamgate/streamgate/internal/machine"
)

func TestHugePagesAreRequestedOnlyWhereThatHelps(t *testing.T) {
	for _, c := range []struct {
		enabled, overcommit string
		want                bool
	}{
		{"always [madvise] never\n", "0\n", true},
		{"always [madvise] never\n", "", true},
		{"always [madvise] never\n", "2\n", false},
		{"[always] madvise never\n", "0\n", false},
		{"always madvise [never]\n", "1\n", false},
		{"", "0\n", false},
	} {
		if got := worthAsking([]byte(c.enabled), []byte(c.overcommit)); got != c.want {
			t.Errorf("%q, overcommit %q: %v, want %v", c.enabled, c.overcommit, got, c.want)
		}
	}
}

func TestHeapGrowsIntoHugePagesAndTakesNoMemoryUntilThen(t *testing.T) {
	if !hugePagesOnRequest() {
		t.Skip("this kernel does not give huge pages on request")
	}
	const size = 1 << 30
	used := make([]byte, 4<<20) // pieces will overlap with memory that was in use
	used[0] = 1
	runtime.KeepAlive(used)
	debug.FreeOSMemory()
	defer debug.SetGCPercent(debug.SetGCPercent(150))
	peak := peakMemory(t)
	if err := UseHugePages(size); err != nil {
		t.Fatal(err)
	}
	// Memory that other tests have used is cleared again, but that is no more than their peak.
	if now := peakMemory(t); now > peak+size/8 {
		t.Errorf("resident memory peaked at %d MiB, after %d MiB", now>>20, peak>>20)
	}
	if rss := machine.RSS(); rss > size/8 {
		t.Errorf("%d MiB stay resident", rss>>20)
	}
	if got := debug.SetGCPercent(150); got != 150 {
		t.Errorf("GOGC is %d, want 150", got)
	}
	grown := make([]byte, 32<<20)
	if flags := flagsAt(t, uintptr(unsafe.Pointer(&grown[len(grown)/2]))); !slices.Contains(flags, "hg") {
		t.Errorf("new heap memory has the flags %v, want hg among them", flags)
	}
}

// peakMemory returns the most resident memory that this process has had, in bytes.
func peakMemory(t *testing.T) (peak uint64) {
	t.Helper()
	for line := range strings.Lines(contentOf(t, "/proc/self/status")) {
		if _, err := fmt.Sscanf(line, "VmHWM: %d kB", &peak); err == nil {
			return peak << 10
		}
	}
	t.Fatal("no VmHWM in /proc/self/status")
	return 0
}

// flagsAt returns the kernel's flags of the mapping that contains an address.
func flagsAt(t *testing.T, address uintptr) []string {
	t.Helper()
	inside := false
	for line := range strings.Lines(contentOf(t, "/proc/self/smaps")) {
		var from, to uintptr
		if _, err := fmt.Sscanf(line, "%x-%x", &from, &to); err == nil {
			inside = from <= address && address < to
		} else if flags, ok := strings.CutPrefix(line, "VmFlags:"); ok && inside {
			return strings.Fields(flags)
		}
	}
	t.Fatalf("%#x is not mapped", address)
	return nil
}

func contentOf(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
