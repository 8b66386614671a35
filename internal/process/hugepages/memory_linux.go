package hugepages

import (
	"fmt"
	"os"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	hugePage   = 2 << 20
	smallPage  = 4 << 10
	smallPages = hugePage / smallPage
)

// OnRequest reports whether the kernel gives huge pages of 2 MiB only to programs that ask for them. Otherwise,
// Run is of no use, or the operator does not want them.
func OnRequest() bool {
	// Without these files, the kernel has no huge pages or hides its settings.
	enabled, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	size, _ := os.ReadFile("/sys/kernel/mm/transparent_hugepage/hpage_pmd_size")
	return strings.Contains(string(enabled), "[madvise]") && string(size) == fmt.Sprintln(hugePage) && os.Getpagesize() == smallPage
}

// block is the address of a piece of memory that a huge page could back.
type block uintptr

// ownBlocks returns the blocks of this process's heap and other anonymous memory.
func ownBlocks() []block {
	maps, _ := os.ReadFile("/proc/self/maps") // without it, pages stay small
	return blocksOf(string(maps))
}

// blocksOf parses the format of /proc/self/maps.
func blocksOf(maps string) (all []block) {
	for line := range strings.Lines(maps) {
		var from, to block
		if _, err := fmt.Sscanf(line, "%x-%x rw-p 00000000 00:00 0", &from, &to); err != nil {
			continue // a file, or addresses that are only reserved
		}
		for b := (from + hugePage - 1) &^ (hugePage - 1); b+hugePage <= to; b += hugePage {
			all = append(all, b)
		}
	}
	return all
}

// resident returns how many of the block's small pages are in memory.
func (b block) resident() (n int) {
	var pages [smallPages]byte
	if _, _, err := unix.Syscall(unix.SYS_MINCORE, uintptr(b), hugePage, uintptr(unsafe.Pointer(&pages))); err != 0 {
		return 0 // no longer mapped
	}
	for _, p := range pages {
		n += int(p & 1)
	}
	return n
}

// join copies the block into a huge page, unless it is in one. It fails if the kernel has none or is older than
// 6.1. The content stays the same either way.
func (b block) join() error {
	if _, _, err := unix.Syscall(unix.SYS_MADVISE, uintptr(b), hugePage, unix.MADV_COLLAPSE); err != 0 {
		return err
	}
	return nil
}

// pageFaults returns how often the process has touched a page that was not mapped.
func pageFaults() int64 {
	var u unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &u) // fails only for wrong arguments
	return int64(u.Minflt)                   // an int32 on some architectures
}
