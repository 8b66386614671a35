package handover

import (
	"os"
	"sync"
	"syscall"
)

// own is state of the process, like the sockets themselves. It stands in for a parent while a node restarts its roles.
var own = ownSockets{open: map[socketKey]syscall.Conn{}, held: map[socketKey]*os.File{}}

type socketKey struct{ name, addr string }

type ownSockets struct {
	mu   sync.Mutex // guards the rest
	open map[socketKey]syscall.Conn
	held map[socketKey]*os.File
}

// Hold keeps the sockets at some addresses open when their servers stop, until this process listens there again.
// Connections wait meanwhile. A socket that cannot be held is opened anew.
func Hold(isWanted func(addr string) bool) {
	own.mu.Lock()
	defer own.mu.Unlock()

	for key, socket := range own.open {
		withFile, ok := socket.(interface{ File() (*os.File, error) })
		if !ok || !isWanted(key.addr) || own.held[key] != nil {
			continue
		}
		if f, err := withFile.File(); err == nil {
			own.held[key] = f
		}
	}
}

// CloseHeld closes the held sockets that nobody has listened at again, because they would swallow packets.
func CloseHeld() {
	own.mu.Lock()
	defer own.mu.Unlock()

	for _, f := range own.held {
		_ = f.Close() // it has no data of ours
	}
	clear(own.held)
}

func (s *ownSockets) keep(key socketKey, socket syscall.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open[key] = socket
}

func (s *ownSockets) take(key socketKey) *os.File {
	s.mu.Lock()
	defer s.mu.Unlock()

	f := s.held[key]
	delete(s.held, key)
	return f
}
