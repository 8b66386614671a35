package doctor

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	// advisedFreeBytes leaves room for some videos, or a useful cache.
	advisedFreeBytes = 10 << 30
	// maxClockDifference is how far the time of an origin may differ from this machine's. A chain's time may differ by
	// a few blocks more.
	maxClockDifference = 30 * time.Second

	fixClock = "check the date, and let chrony or systemd-timesyncd synchronise the clocks of all machines"
)

func checkLog(c conf.Config) cli.Finding {
	if _, err := obs.NewLogger(c.Log.Format, c.Log.Level); err != nil {
		return bad("log", "correct log.format or log.level", "%v", err)
	}
	return good("log", "%s, level %s", c.Log.Format, c.Log.Level)
}

func checkDataFolder(n conf.Node) cli.Finding {
	const what = "data folder"
	dir := n.DataDir
	const writable = unix.W_OK | unix.X_OK
	exists, note := dir, ""
	for parent := filepath.Dir(dir); exists != parent; parent = filepath.Dir(parent) { // until the root
		if _, err := os.Lstat(exists); !errors.Is(err, fs.ErrNotExist) {
			break
		}
		exists, note = parent, ", made when the node starts"
	}
	if info, err := os.Stat(exists); err == nil && !info.IsDir() {
		return bad(what, "set node.data_dir to a folder", "%s is not a folder", exists)
	}
	if err := unix.Access(exists, writable); err != nil {
		return bad(what, "give this process write access to it, or set node.data_dir to another folder", "%s: %v", exists, err)
	}
	var st unix.Statfs_t
	if err := unix.Statfs(exists, &st); err != nil {
		return bad(what, "check the disk", "%v", err)
	}
	f := judgeSpace(what, n, int64(st.Bavail)*st.Bsize)
	f.Says += note
	return f
}

// judgeSpace fails only where the node would refuse to write.
func judgeSpace(what string, n conf.Node, free int64) cli.Finding {
	const fix = "free some space, or set node.data_dir to a folder on a larger disk"
	has, reserve := conf.FormatSize(free), conf.FormatSize(n.MinFreeBytes)
	switch {
	case free < n.MinFreeBytes:
		return bad(what, fix, "%s has %s free; the node writes nothing below %s (node.min_free_bytes)", n.DataDir, has, reserve)
	case free < advisedFreeBytes || free/2 < n.MinFreeBytes: // uploads stop at twice the reserve
		return warn(what, fix, "%s has only %s free; the node stops writing below %s (node.min_free_bytes)", n.DataDir, has, reserve)
	}
	return good(what, "%s, %s free", n.DataDir, has)
}

// checkClock compares the clock with the node's certificate, and asks the kernel whether it is synchronised. Gates do
// not depend on it, but certificates and logins do.
func checkClock(c conf.Config) cli.Finding {
	node := tlsutil.Files(c.Cluster.TLS)
	_, err := tlsutil.Load(node)
	// A node that has signed its own certificate may have done so while the clock was ahead.
	if early, is := errors.AsType[*tlsutil.NotYetValidError](err); is && admission.FindUnusable(&c, node) == nil {
		return bad("clock", fixClock, "this machine's clock is probably wrong: the node certificate begins only in %v", early.Begins.Sub(early.Now).Round(time.Second))
	}
	var tx unix.Timex
	state, err := unix.Adjtimex(&tx)
	if err != nil {
		return bad("clock", "run as a user who may read the clock's state", "%v", err)
	}
	if state == unix.TIME_ERROR {
		return warn("clock", fixClock, "not synchronised: gates do not depend on it, but certificates and logins do")
	}
	return good("clock", "synchronised, within %v", time.Duration(tx.Maxerror)*time.Microsecond)
}
