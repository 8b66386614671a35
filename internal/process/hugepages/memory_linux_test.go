package hugepages

import (
	"bytes"
	"slices"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

func TestOnlyWholeBlocksOfAnonymousMemoryCount(t *testing.T) {
	const maps = `00400000-02400000 r-xp 00000000 fe:00 131 /usr/bin/streamgate
04000000-04400000 rw-p 00000000 fe:00 131 /usr/bin/streamgate
10100000-10700000 rw-p 00000000 00:00 0 
10700000-14000000 ---p 00000000 00:00 0 
20000000-20200000 rw-p 00000000 00:00 0 [anon: Go: heap]
30001000-30201000 rw-p 00000000 00:00 0 
40000000-40400000 rw-s 00000000 fe:00 77 /var/lib/streamgate/00001.mem
`
	if got, want := blocksOf(maps), []block{0x10200000, 0x10400000, 0x20000000}; !slices.Equal(got, want) {
		t.Errorf("blocks %x, want %x", got, want)
	}
}

// newBlock maps a block of which so many small pages are filled with ones.
func newBlock(t *testing.T, pages int) (block, []byte) {
	t.Helper()
	mapped, err := unix.Mmap(-1, 0, 2*hugePage, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = unix.Munmap(mapped) })
	memory := mapped[-uintptr(unsafe.Pointer(&mapped[0]))%hugePage:][:hugePage]
	for i := range pages * smallPage {
		memory[i] = 1
	}
	return block(uintptr(unsafe.Pointer(&memory[0]))), memory
}

func TestOnlyDenseBlocksAreJoinedAndReleasedMemoryStaysFree(t *testing.T) {
	if !OnRequest() {
		t.Skip("this kernel does not give huge pages on request")
	}
	if b, _ := newBlock(t, smallPages); b.join() != nil {
		t.Skip("this kernel cannot join pages")
	}
	b, memory := newBlock(t, dense)
	if !slices.Contains(ownBlocks(), b) {
		t.Errorf("%#x is not among the blocks of the process", b)
	}
	for range 100 { // the kernel may be busy with one of the pages
		joinIfDense(b)
	}
	if got, ones := b.resident(), bytes.Count(memory, []byte{1}); got != smallPages || ones != dense*smallPage {
		t.Errorf("a dense block has %d pages and %d ones, want %d and %d", got, ones, smallPages, dense*smallPage)
	}
	if err := unix.Madvise(memory[(dense-1)*smallPage:], unix.MADV_DONTNEED); err != nil { // as Go releases memory
		t.Fatal(err)
	}
	if joinIfDense(b); b.resident() != dense-1 {
		t.Errorf("a sparse block has %d pages, want %d", b.resident(), dense-1)
	}
}
