// Package ports reserves ports for servers that cannot listen on port 0, because their addresses are
// configured before they start or must survive a restart.
//
// Ports come in blocks below the kernel's ephemeral range, so no outgoing connection takes one. A block
// belongs to the process that listens on its last port at 127.0.0.1. The kernel releases this lock when the
// process ends. The browser tests follow the same convention.
package ports

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
	"syscall"
	"testing"
)

const (
	first  = 20_000
	blocks = 200
	// Size is the number of usable ports in a block. The lock is the port after them.
	Size = 49
)

// Block is a reserved range of ports, for TCP and UDP on all loopback addresses.
type Block struct {
	Base int // the first of Size ports
	lock net.Listener
}

// Reserve reserves a block until Release.
func Reserve() (*Block, error) {
	start := rand.N(blocks)
	for i := range blocks {
		if b := reserve(first + (start+i)%blocks*(Size+1)); b != nil {
			return b, nil
		}
	}
	return nil, errors.New("all blocks of ports are reserved")
}

// reserve returns nil if the block is taken.
func reserve(base int) *Block {
	lock, err := net.Listen("tcp", loopback(base+Size))
	if err != nil {
		return nil
	}
	b := &Block{Base: base, lock: lock}
	for port := base; port < base+Size; port++ {
		if inUse(port) {
			b.Release()
			return nil
		}
	}
	return b
}

// inUse detects a listener that holds no lock: an unrelated server, or a node that is still shutting down
// after its test crashed. A socket that is bound but does not listen blocks nobody.
func inUse(port int) bool {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return true
	}
	defer syscall.Close(fd)
	return syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1) != nil ||
		syscall.Bind(fd, &syscall.SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}}) != nil
}

// Release gives the block back. The servers that use it must have stopped.
func (b *Block) Release() { _ = b.lock.Close() }

// Addr returns the address of port Base+offset at 127.0.0.1.
func (b *Block) Addr(offset int) string { return loopback(b.Base + offset) }

// For reserves a block until the test ends.
func For(t testing.TB) *Block {
	t.Helper()
	b, err := Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Release)
	return b
}

// Addr returns an address at 127.0.0.1 that belongs to the test. Connections to it are refused until the
// test listens there.
func Addr(t testing.TB) string {
	t.Helper()
	return For(t).Addr(0)
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }
