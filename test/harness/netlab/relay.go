package netlab

import (
	"fmt"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// frameBytes is more than the largest Ethernet frame.
	frameBytes = 2048
	// queueFrames limits what is on the way from one region to another, as a router's queue does:
	// 12 MB, which is 640 Mbit/s over 150 ms.
	queueFrames = 8192
)

// relay is a switch between the regions. A frame arrives after half of the round trip between its
// region and the other one. (This kernel may lack netem, which would do the same.)
type relay struct {
	taps   []*os.File
	queues [][]chan frame // from, to

	mu    sync.RWMutex // guards where
	where map[[6]byte]int
}

type frame struct {
	due  time.Time
	data []byte
}

// newRelay makes a tap device for each name. The relay works until the process ends.
func newRelay(names []string, roundTrip func(a, b int) time.Duration) (*relay, error) {
	r := &relay{where: map[[6]byte]int{}}
	for _, name := range names {
		tap, err := openTap(name)
		if err != nil {
			return nil, fmt.Errorf("tap device %s: %w", name, err)
		}
		r.taps = append(r.taps, tap)
	}
	for from := range names {
		r.queues = append(r.queues, make([]chan frame, len(names)))
		for to := range names {
			if to != from {
				r.queues[from][to] = make(chan frame, queueFrames)
				go r.deliver(r.queues[from][to], r.taps[to])
			}
		}
		go r.read(from, func(to int) time.Duration { return roundTrip(from, to) / 2 })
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
func (r *relay) read(from int, delay func(to int) time.Duration) {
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
			select {
			case r.queues[from][to] <- frame{now.Add(delay(to)), data}:
			default: // full, as a router's queue can be
			}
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

// deliver writes frames when they are due.
func (r *relay) deliver(queue <-chan frame, tap *os.File) {
	for f := range queue {
		time.Sleep(time.Until(f.due))
		_, _ = tap.Write(f.data) // fails while the device is being set up: the frame is lost
	}
}
