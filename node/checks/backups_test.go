package checks

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

func TestSiteWithoutBackupsFailsUntilAnOwnerChooses(t *testing.T) {
	for name, c := range map[string]struct {
		choice         backup.Choice
		isLive         bool
		backups, cards check.State
	}{
		"new, in test mode":    {backup.Awaited, false, check.Off, check.OK},
		"new, with a live key": {backup.Awaited, true, check.Failing, check.Warning},
		"existing":             {backup.Expected, true, check.Failing, check.OK},
		"declined":             {backup.Declined, true, check.Off, check.OK},
	} {
		f := healthy()
		f.backups, f.choice = nil, c.choice
		f.cards.Account.Live = c.isLive

		if backups, cards := f.checkBackups(), f.checkCards(nil); backups.State != c.backups || cards.State != c.cards {
			t.Errorf("%s: %+v, %+v", name, backups, cards)
		}
	}
}
