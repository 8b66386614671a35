package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness"
)

// process is something that is measured.
type process int

const (
	origin process = iota
	watcher
	database // all processes of PostgreSQL
	chain
	edges // this process
	processes
)

// pids returns the IDs of all measured processes.
func (c *cluster) pids() (all [processes][]int, err error) {
	all[origin], all[edges] = []int{c.origin.PID()}, []int{os.Getpid()}
	if c.watcher != nil {
		all[watcher], all[chain] = []int{c.watcher.PID()}, []int{c.chain.PID()}
	}
	if c.postgres == nil {
		return all, nil
	}
	all[database] = []int{c.postgres.PID()}
	children, err := os.ReadFile(fmt.Sprintf("/proc/%[1]d/task/%[1]d/children", c.postgres.PID()))
	for child := range strings.FieldsSeq(string(children)) {
		if pid, err := strconv.Atoi(child); err == nil {
			all[database] = append(all[database], pid)
		}
	}
	return all, err
}

// each calls do for every measured process. PostgreSQL's workers may end meanwhile.
func (c *cluster) each(do func(p process, pid int) error) error {
	all, err := c.pids()
	for p, pids := range all {
		for i, pid := range pids {
			if failed := do(process(p), pid); i == 0 || !errors.Is(failed, fs.ErrNotExist) && !errors.Is(failed, syscall.ESRCH) {
				err = errors.Join(err, failed)
			}
		}
	}
	return err
}

func (n *counters) readCPU(c *cluster) error {
	n.at = time.Now()
	return c.each(func(p process, pid int) error {
		used, err := harness.CPUWithChildren(pid)
		n.cpu[p] += used
		return err
	})
}

// memory returns proportional set sizes, in which PostgreSQL's shared memory counts once.
func (c *cluster) memory() (bytes [processes]float64, err error) {
	err = c.each(func(p process, pid int) error {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", pid))
		if _, rest, ok := strings.Cut(string(text), "\nPss:"); ok {
			var kib float64
			_, err = fmt.Sscan(rest, &kib)
			bytes[p] += kib * 1024
		}
		return err
	})
	return bytes, err
}

// snapshot is the size of the keys and values in the databases of origin and watcher. The size of their files would say
// little: it jumps with each compaction.
type snapshot struct {
	at     time.Time
	copies [watcher + 1]string // of data folders
	bytes  [watcher + 1]int64  // complete after countRows
}

// snapshot copies the embedded databases, which only one process can open, and asks PostgreSQL.
func (c *cluster) snapshot() *snapshot {
	s := &snapshot{at: time.Now()}
	for p, n := range []*harness.Node{origin: c.origin, watcher: c.watcher} {
		s.copies[p] = c.Path(fmt.Sprintf("edges/copy-%d-%s", len(c.snapshots), n.Name))
		c.check(n.Freeze())
		out, err := exec.Command("cp", "-r", "--sparse=auto", n.Config.Node.DataDir, s.copies[p]).CombinedOutput()
		if err != nil {
			err = fmt.Errorf("copying the data of %s: %w: %s", n.Name, err, out)
		}
		c.check(errors.Join(err, n.Thaw()))
	}
	if c.postgres != nil {
		out, err := c.postgres.Query(c.t, "SELECT sum(octet_length(key) + coalesce(octet_length(value), 0)) FROM streamgate_rows")
		if err == nil {
			s.bytes[origin], err = strconv.ParseInt(strings.TrimSpace(string(out)), 10, 64)
		}
		if err != nil {
			c.check(fmt.Errorf("size of the rows in PostgreSQL: %w: %s", err, out))
		}
	}
	c.snapshots = append(c.snapshots, s)
	return s
}

// countRows reads the copies. It would disturb the measurements, so it runs after them.
func (c *cluster) countRows() {
	for _, s := range c.snapshots {
		for p, folder := range s.copies {
			for _, name := range []string{"db", "events", "index"} {
				bytes, err := rowBytes(filepath.Join(folder, name))
				if err != nil {
					c.t.Fatal(err)
				}
				s.bytes[p] += bytes
			}
		}
	}
}

// rowBytes returns the size of all keys and values in an embedded database, 0 if there is none.
func rowBytes(dir string) (bytes int64, err error) {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	db, err := kv.Open(kv.Config{Dir: dir})
	if err != nil {
		return 0, err
	}
	err = db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		bytes += int64(len(r.Key) + len(r.Value))
		return nil
	})
	return bytes, errors.Join(err, db.Close(), os.RemoveAll(dir))
}
