package parent

import "os"

// maxSockets is more than a DNS server opens, with one for each processor.
const maxSockets = 2048

// sockets are the node's public sockets, by name. Not for concurrent use.
type sockets map[string]*socket

type socket struct {
	file *os.File
	addr string
	used bool // since the node's last start
}

// take returns the socket of a name, nil if there is none for this address.
func (s sockets) take(name, addr string) *os.File {
	if held := s[name]; held != nil && held.addr == addr {
		return held.file
	}
	s.drop(name) // its port may be needed for the new address
	return nil
}

func (s sockets) keep(name, addr string, f *os.File) {
	if s.drop(name); f == nil || len(s) >= maxSockets {
		f.Close()
		return
	}
	s[name] = &socket{file: f, addr: addr, used: true}
}

func (s sockets) drop(name string) {
	if held := s[name]; held != nil {
		held.file.Close()
		delete(s, name)
	}
}

// dropUnused closes the sockets that nobody reads, where clients would wait for ever.
func (s sockets) dropUnused() {
	for name, held := range s {
		if !held.used {
			s.drop(name)
		}
	}
	s.forgetUse()
}

func (s sockets) forgetUse() {
	for _, held := range s {
		held.used = false
	}
}

func (s sockets) close() {
	for name := range s {
		s.drop(name)
	}
}
