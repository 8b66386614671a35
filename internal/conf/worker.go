package conf

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// processorsPerSlot is how many one run of ffmpeg uses well.
	processorsPerSlot = 8
	maxSlots          = 64
	minWorkerDisk     = 1 << 30 // for a short film
)

// Worker configures the worker role, which transcodes chunks of videos for the origins.
type Worker struct {
	Slots     int   `yaml:"slots" env:"SLOTS"`           // chunks at a time
	DiskBytes int64 `yaml:"disk_bytes" env:"DISK_BYTES"` // for sources and chunks; 0 for half of the free space
	Threads   int   `yaml:"threads" env:"THREADS"`       // of an encoder; 0 for its share of the processors
}

// slotsFor returns how many chunks a machine transcodes at a time. A second one uses the processors
// while the first one waits for its source. Memory is 0 if it is unknown.
func slotsFor(memory uint64, processors int) int {
	n := min(processors, max(2, processors/processorsPerSlot), maxSlots)
	if memory > 0 {
		n = min(n, int(memory/memoryPerWorker))
	}
	return max(1, n)
}

// worker checks the settings of the worker role.
func (v *validator) worker(c *Config) {
	if !c.Has(model.WorkerRole) {
		return
	}
	w := c.Worker
	v.require(!c.Has(model.OriginRole), "roles", "an origin transcodes without the role worker: origin.workers sets its capacity")
	v.require(w.Slots >= 1 && w.Slots <= maxSlots, "worker.slots", "%d: want 1 to %d", w.Slots, maxSlots)
	v.require(w.DiskBytes == 0 || w.DiskBytes >= minWorkerDisk, "worker.disk_bytes", "%d: want at least %d MiB, or 0 for half of the free space", w.DiskBytes, minWorkerDisk>>20)
	v.require(w.Threads >= 0 && w.Threads <= maxSlots, "worker.threads", "%d: want 1 to %d, or 0 for its share of the processors", w.Threads, maxSlots)
}

// outside checks what a node needs that only connects to the origins.
func (v *validator) outside(c Cluster) {
	v.require(len(c.Origins) > 0, "cluster.origins", "missing, want host and port of the origins' cluster.peer_addr, such as origin-1.example.org:7948")
	for _, o := range slices.Compact(slices.Sorted(slices.Values(c.Origins))) {
		v.addr(o, "cluster.origins")
	}
	v.nodeCertificate(c.TLS)
}
