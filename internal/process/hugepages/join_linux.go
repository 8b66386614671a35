package hugepages

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	checkEvery = time.Second
	// dense is how many of a block's small pages must be resident. Joining makes the others resident too.
	dense = smallPages * 3 / 4
	// newPages is after how many page faults it is worth looking at all blocks again.
	newPages = 4 * smallPages
	// growing is the number of page faults between two checks from which the work waits. Memory grows when viewers
	// arrive, and a thread that touches a new page must wait while a block is copied.
	growing = smallPages / 4
	// workTime limits the work after each check.
	workTime = 25 * time.Millisecond
)

// Run joins the small pages of this process into huge ones until ctx ends.
func Run(ctx context.Context) error {
	tick := sharedtick.Ticker(checkEvery)
	defer tick.Stop()
	j := joiner{blocks: ownBlocks, visit: joinIfDense}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			j.check(pageFaults())
		}
	}
}

func joinIfDense(b block) {
	if b.resident() >= dense {
		_ = b.join() // the next pass tries again
	}
}

// joiner passes over all blocks whenever the process has taken enough new memory.
type joiner struct {
	blocks func() []block
	visit  func(block)

	atPass, atCheck int64   // page faults at the last of each
	left            []block // of this pass
}

// check does the work that is due after so many page faults since the start.
func (j *joiner) check(faults int64) {
	recent := faults - j.atCheck
	j.atCheck = faults
	if recent >= growing {
		return
	}
	if len(j.left) == 0 && faults-j.atPass >= newPages {
		j.left, j.atPass = j.blocks(), faults
	}
	for begun := time.Now(); len(j.left) > 0 && time.Since(begun) < workTime; j.left = j.left[1:] {
		j.visit(j.left[0])
	}
}
