package gctune

import (
	"bytes"
	"os"
	"runtime/debug"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

// piece is how much of the heap is reserved at a time. Go clears a whole allocation if any part of it
// was in use before, so a single large one could make all of it resident.
const piece = 8 << 20

// UseHugePages asks Linux to back the next size bytes of the heap with transparent huge pages, if
// it gives them only to programs that ask (docs/decisions/0081). They take no memory until the heap
// grows into them. It runs a collection, and must not be called while Run runs.
func UseHugePages(size uint64) error {
	if !hugePagesOnRequest() {
		return nil
	}
	defer debug.FreeOSMemory()
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a collection would free pieces for reuse
	// The advice is lost if it is given before Go has mapped the addresses. Once mapped, they stay so.
	for range size / piece {
		b := make([]byte, piece)
		skip := int(-uintptr(unsafe.Pointer(&b[0])) % uintptr(os.Getpagesize())) // to the start of a page
		if err := unix.Madvise(b[skip:], unix.MADV_HUGEPAGE); err != nil {
			return fault.New("internal/gctune.UseHugePages", fault.Unavailable, "madvise on the heap: %v", err)
		}
	}
	return nil
}

// hugePagesOnRequest reports whether this kernel should be asked for huge pages.
func hugePagesOnRequest() bool {
	// Without these files, the kernel has no huge pages or hides its settings.
	enabled, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	overcommit, _ := os.ReadFile("/proc/sys/vm/overcommit_memory")
	return worthAsking(enabled, overcommit)
}

// worthAsking reports whether these settings of the kernel make a request necessary and harmless.
// With strict overcommit, memory counts as taken as soon as it is mapped.
func worthAsking(enabled, overcommit []byte) bool {
	return bytes.Contains(enabled, []byte("[madvise]")) && !bytes.HasPrefix(overcommit, []byte("2"))
}
