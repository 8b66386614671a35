package payments

import (
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestBackupToAnotherDiskWorksWhileThisOneIsNearlyFull(t *testing.T) {
	tier.Slow(t)
	disk, leave := harness.SmallDisk(t)
	w := newCardWorld(t, noPoll)
	w.origin.Kill()
	w.origin.Config.Node.DataDir = filepath.Join(disk, "data")
	w.origin.Config.Node.MinFreeBytes = kv.DefaultReserve
	w.restart()
	course := w.createCourse()

	w.must(leave(207 << 20))
	w.backUp()
	if w.logged("result of backup not stored") > 0 {
		t.Error("the backup's result did not get into the reserve")
	}

	w.must(leave(32 << 20)) // too little for any row
	w.backUp()
	if w.logged("result of backup not stored") == 0 {
		t.Error("the backup's result has used the last of the reserve")
	}

	w.origin.Kill()
	var restore func()
	for _, free := range []int64{207 << 20, 100 << 20} { // a database does not open with less than 64 MiB
		w.must(leave(free))
		restore = w.backUp()
	}

	adoptions := w.logged("collection adopted")
	restore()
	if got := w.awaitListed(); got != course || w.logged("collection adopted") > adoptions {
		t.Errorf("the backup has %+v, want %+v", got, course)
	}
}
