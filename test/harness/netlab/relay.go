package netlab

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// frameBytes is more than the largest Ethernet frame.
	frameBytes = 2048
	// queueFrames limits what is on the way from one region to another, whatever the profile:
	// 12 MB, which is 640 Mbit/s over 150 ms.
	queueFrames = 8192
)

// relay is a switch between the regions, with a path for each direction. (This kernel may lack netem, which would do
// the same.) Its devices have no offloads, so the kernel hands over single packets, of TCP and UDP alike.
type relay struct {
	taps  []*os.File
	paths [][]*path // from, to

	mu    sync.RWMutex // guards where
	where map[[6]byte]int
}

type path struct {
	frames    chan frame
	delivered atomic.Int64 // bytes

	mu     sync.Mutex // guards shaper
	shaper Shaper
}

type frame struct {
	due  time.Time
	data []byte
}

// newRelay makes a tap device for each name. The relay works until the process ends.
func newRelay(names []string, seed uint64) (*relay, error) {
	r := &relay{where: map[[6]byte]int{}}
	for _, name := range names {
		tap, err := openTap(name)
		if err != nil {
			return nil, fmt.Errorf("tap device %s: %w", name, err)
		}
		r.taps = append(r.taps, tap)
	}

	r.paths = make([][]*path, len(names))
	for from := range names {
		for to := range names {
			p := &path{frames: make(chan frame, queueFrames)}
			p.shaper.Random = rand.New(rand.NewPCG(seed, uint64(from*len(names)+to)))
			r.paths[from] = append(r.paths[from], p)
			go p.deliver(r.taps[to])
		}
		go r.read(from)
	}
	return r, nil
}

func openTap(name string) (*os.File, error) {
	// Without O_NONBLOCK, each read would occupy a thread.
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	req, err := unix.NewIfreq(name)
	if err != nil {
		return nil, err
	}
	req.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI)
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, req); err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(fd), name), nil
}

// read passes on what a region sends to others.
func (r *relay) read(from int) {
	buf := make([]byte, frameBytes)
	for {
		n, err := r.taps[from].Read(buf)
		if err != nil {
			panic(err) // the device exists as long as the process
		}
		if n < 14 {
			continue
		}
		now, data := time.Now(), append([]byte(nil), buf[:n]...)
		for _, to := range r.route(from, [6]byte(data), [6]byte(data[6:])) {
			r.paths[from][to].send(now, data)
		}
	}
}

// route learns where a sender is, and returns the regions that a frame goes to.
func (r *relay) route(from int, dst, src [6]byte) []int {
	r.mu.RLock()
	at, known := r.where[src]
	to, found := r.where[dst]
	r.mu.RUnlock()
	if !known || at != from {
		r.mu.Lock()
		r.where[src] = from
		r.mu.Unlock()
	}
	switch {
	case found && to != from:
		return []int{to}
	case found:
		return nil
	}
	var others []int
	for i := range r.taps {
		if i != from {
			others = append(others, i)
		}
	}
	return others
}

func (p *path) set(profile Profile) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.shaper.Profile, p.shaper.Traffic = profile, Traffic{}
}

func (p *path) traffic() Traffic {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.shaper.Traffic
}

func (p *path) send(now time.Time, data []byte) {
	due, arrives := now, true
	// Real regions are routed, so ARP does not cross the link. A lost request would cost a second.
	if binary.BigEndian.Uint16(data[12:]) != unix.ETH_P_ARP {
		p.mu.Lock()
		due, arrives = p.shaper.Pass(now, len(data))
		p.mu.Unlock()
	}
	if !arrives {
		return
	}

	select {
	case p.frames <- frame{due, data}:
	default:
	}
}

// deliver writes frames when they are due.
func (p *path) deliver(tap *os.File) {
	for f := range p.frames {
		time.Sleep(time.Until(f.due))
		_, _ = tap.Write(f.data) // fails while the device is being set up: the frame is lost
		p.delivered.Add(int64(len(f.data)))
	}
}
