package rpctest

import (
	"bytes"
	"io"
	"net"
	"net/http"
	"sync"
)

// inEachLog occurs once in each log that a node sends.
const inEachLog = `"logIndex"`

// PushedLogs returns how many logs have passed through WebSockets.
func (p *Proxy) PushedLogs() int { return int(p.logs.Load()) }

// Sockets returns how many WebSockets are open.
func (p *Proxy) Sockets() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.sockets) / 2
}

// tunnel connects a client's WebSocket to the node. While the proxy is frozen, nothing passes.
func (p *Proxy) tunnel(w http.ResponseWriter, r *http.Request) {
	hijacker, ok := w.(http.Hijacker)
	if f, _ := p.now(); !ok || f.NoSockets {
		http.Error(w, "no socket here", http.StatusNotImplemented)
		return
	}
	out, err := net.Dial("tcp", p.target)
	if err != nil {
		http.Error(w, "no node", http.StatusBadGateway)
		return
	}
	in, _, err := hijacker.Hijack()
	if err != nil {
		_ = out.Close()
		return
	}
	p.mu.Lock()
	p.sockets[in], p.sockets[out] = struct{}{}, struct{}{}
	p.mu.Unlock()
	gone := make(chan struct{})
	var once sync.Once
	end := func() {
		once.Do(func() { close(gone) })
		_, _ = in.Close(), out.Close()
	}
	r.URL.Path, r.URL.RawQuery = "/", "" // the node knows no API keys
	if r.Write(out) != nil {
		end()
		return
	}
	var both sync.WaitGroup
	both.Go(func() { defer end(); p.pipe(out, in, gone) })
	both.Go(func() { defer end(); p.pipe(in, out, gone) })
	both.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.sockets, in)
	delete(p.sockets, out)
}

func (p *Proxy) pipe(to io.Writer, from io.Reader, gone <-chan struct{}) {
	buf := make([]byte, 32<<10)
	for tail := []byte(nil); ; {
		n, err := from.Read(buf)
		seen := append(tail, buf[:n]...)
		p.logs.Add(int64(bytes.Count(seen, []byte(inEachLog))))
		tail = seen[max(0, len(seen)-len(inEachLog)+1):]
		if n > 0 && p.thaw(gone) {
			if _, err := to.Write(buf[:n]); err != nil {
				return
			}
		}
		if err != nil {
			return
		}
	}
}
