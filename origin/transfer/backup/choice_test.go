package backup_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// assertChoice also restarts the origin, which has videos by then.
func (r *running) assertChoice(want backup.Choice) {
	r.t.Helper()
	before := r.Choice()
	r.isEmpty = false
	r.restart()
	if before != want || r.Choice() != want {
		r.t.Errorf("the choice is %q, and %q after a restart, want %q", before, r.Choice(), want)
	}
}

func TestNewSiteWaitsUntilABackupHasSucceeded(t *testing.T) {
	simulate(t, func(t *testing.T, r *running) {
		r.isEmpty = true
		r.to.isDown.Store(true)
		r.restart()
		r.assertChoice(backup.Awaited)

		r.to.isDown.Store(false)
		r.assertAfter(2*time.Minute, 1)
		r.assertChoice(backup.Expected)
		if err := r.Decline(); fault.KindOf(err) != fault.Conflict {
			t.Errorf("declining while backups are made: %v", err)
		}
	})
}

func TestExistingSiteSellsAndDecliningLastsUntilABackup(t *testing.T) {
	simulate(t, func(t *testing.T, r *running) {
		r.to.isDown.Store(true)
		r.restart()
		r.assertChoice(backup.Expected)

		if err := r.Decline(); err != nil {
			t.Fatal(err)
		}
		r.assertChoice(backup.Declined)

		r.to.isDown.Store(false)
		r.assertAfter(2*time.Minute, 1)
		r.assertChoice(backup.Expected)
	})
}
