package health

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	// probeEvery is the time between two probes. Each costs one fsync.
	probeEvery = 2 * time.Second
	// slowDisk is how long a probe may take. Journals and receipts wait just as long.
	slowDisk = time.Second
	// probeBytes is more than a file system stores inside an inode.
	probeBytes = 16 << 10
	// lowFactor times the reserve is the free space below which there is a warning.
	lowFactor = 4
)

const freeSpace = "Free some space (on an origin, first with 'streamgate video empty-trash') or enlarge the disk"

// Disk checks the disk of a folder: free space, whether writing works, and how long it takes.
type Disk struct {
	dir     string
	reserve int64
	try     func() error

	mu    sync.Mutex // guards what follows
	began time.Time  // of the current probe, zero if there is none
	took  time.Duration
	err   error
}

// NewDisk checks the disk of dir, which needs reserve bytes of free space. Run must run.
func NewDisk(dir string, reserve int64) *Disk {
	d := &Disk{dir: dir, reserve: reserve}
	d.try = d.write
	return d
}

// Run probes the disk until ctx ends.
func (d *Disk) Run(ctx context.Context) error {
	tick := sharedtick.Ticker(probeEvery)
	defer tick.Stop()
	for ctx.Err() == nil {
		began := time.Now()
		d.set(func() { d.began = began })
		err := d.try()
		d.set(func() { d.began, d.took, d.err = time.Time{}, time.Since(began), err })
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
	return nil
}

func (d *Disk) set(f func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f()
}

// write writes a file and removes it.
func (d *Disk) write() error {
	const op = "internal/obs/health.Disk"
	name := filepath.Join(d.dir, ".probe")
	f, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	_, err = f.Write(make([]byte, probeBytes))
	if err == nil {
		err = f.Sync()
	}
	if cerr := f.Close(); err == nil {
		err = cerr
	}
	if rerr := os.Remove(name); err == nil {
		err = rerr
	}
	return fault.As(op, fault.Unavailable, err)
}

// Check reports the problems of the disk.
func (d *Disk) Check() []Reason {
	var out []Reason
	free, size, err := d.space()
	switch {
	case err != nil:
		out = append(out, Reason{Code: "disk-failing", Says: err.Error(), Fix: "Check the disk of node.data_dir"})
	case free < d.reserve:
		out = append(out, Reason{Code: "disk-full", Says: fmt.Sprintf("%s has %d of %d MiB free, want at least %d", d.dir, free>>20, size>>20, d.reserve>>20),
			Fix: freeSpace + "; the node recovers on its own"})
	case free < lowFactor*d.reserve:
		out = append(out, Reason{Code: "disk-low", Says: fmt.Sprintf("%s has %d of %d MiB free", d.dir, free>>20, size>>20),
			Fix: freeSpace, Warning: true})
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.err != nil && (len(out) == 0 || out[0].Warning) { // a full disk explains failed writes
		out = append(out, Reason{Code: "disk-failing", Says: "a write failed: " + fault.Detail(d.err), Fix: "Check the disk of node.data_dir, its mount options and permissions"})
	}
	took := d.took
	if !d.began.IsZero() {
		took = max(took, time.Since(d.began))
	}
	if took > slowDisk {
		out = append(out, Reason{Code: "disk-slow", Says: fmt.Sprintf("%s took %v for a write of %d KiB", d.dir, took.Round(time.Millisecond), probeBytes>>10),
			Fix: "Check what else uses the disk; everything that the node writes is delayed"})
	}
	return out
}

func (d *Disk) space() (free, size int64, err error) {
	var s unix.Statfs_t
	if err := unix.Statfs(d.dir, &s); err != nil {
		return 0, 0, fault.As("internal/obs/health.Disk", fault.Unavailable, fmt.Errorf("%s: %w", d.dir, err))
	}
	return int64(s.Bavail) * s.Bsize, int64(s.Blocks) * s.Bsize, nil
}
