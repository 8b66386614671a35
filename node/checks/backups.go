package checks

import (
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// lateFactor times the interval without a complete backup is too long, even if none has failed.
const lateFactor = 2

func (f facts) checkBackups() alert.Finding {
	const name = check.Backups
	const makeOne = "run 'streamgate backup create'"
	h := f.backups
	if h == nil {
		return f.checkNoBackups()
	}

	last := "there is no complete backup yet"
	if h.Last != nil {
		last = "the last complete backup is from " + moment(h.Last.Ended)
	}
	isLate := h.Last != nil && h.Every > 0 && f.now.Sub(h.Last.Ended) > lateFactor*h.Every

	switch {
	case h.Failure != "" && f.settings.Backup.Guard != nil:
		return finding(name, check.Failing, "backups fail", problem{fmt.Sprintf("%s (%s)", h.Failure, last),
			"repair the bucket and choose Try again now under Status in the studio, or enter new keys or another bucket under Setup"})
	case h.Failure != "":
		return finding(name, check.Failing, "backups fail", problem{fmt.Sprintf("%s (%s)", h.Failure, last),
			"repair the destination, or correct the backup settings and restart the origin. " +
				"Then choose Try again now under Status in the studio, or run 'streamgate status --retry'"})

	case h.Last == nil && h.Running:
		return finding(name, check.Warning, "the first backup is running", problem{last, "wait for it to end"})
	case h.Last == nil:
		return finding(name, check.Warning, "no backup has been made yet", problem{last, makeOne})

	case len(h.Last.Damaged) > 0:
		return finding(name, check.Failing, "the last backup lacks parts of some videos", problem{strings.Join(h.Last.Damaged, ", "),
			"keep the older backups, and replace the files of these videos. Then " + makeOne})
	case h.BeganAnew:
		return finding(name, check.Failing, "the earlier backups are gone", problem{"the last backup found its destination empty",
			"check that the disk is mounted, and that nothing deletes the backups. Then " + makeOne})
	case f.stock != nil && len(f.stock.missing) > 0:
		return finding(name, check.Warning, "new backups lack the missing videos",
			problem{"no older backup is deleted meanwhile", "bring the videos back, then " + makeOne})

	case isLate && f.uptime > h.Every: // one that fails would have said so
		return finding(name, check.Failing, "the running backup does not end", problem{last,
			"check the connection to the destination, and restart the origin; or raise backup.every"})
	case isLate:
		return finding(name, check.Warning, "the last backup is old", problem{last, "wait for the running backup, or " + makeOne})

	case h.Error != "":
		return finding(name, check.Warning, "backups are made, but expired ones are not deleted", problem{h.Error,
			"let the origin delete objects at the destination, or set backup.keep to 0"})
	}

	return ok(name, "backups are made", last)
}

// checkNoBackups fails until an owner has chosen, except on a new site that is still being tried out.
func (f facts) checkNoBackups() alert.Finding {
	const name = check.Backups
	const atRisk = "backups are off, so videos and customers would be lost with the server"
	const onHold = "the site takes no real money until a backup has succeeded, or an owner has declined backups"
	turnOn := f.inStudio("enters a bucket", "set backup.url and backup.key_file (docs/runbooks/restore.md)")
	undecided := problem{"no destination is configured",
		turnOn + ". To sell without backups, an owner declines them under Setup, or with 'streamgate backup decline'"}

	switch {
	case f.isPassive():
		return finding(name, check.Off, atRisk, problem{"no destination is configured", turnOn})
	case f.choice == backup.Declined:
		return finding(name, check.Off, atRisk, problem{"an owner has declined backups", turnOn})
	case f.cardsAwaitBackup():
		return finding(name, check.Failing, onHold, undecided)
	case f.choice == backup.Awaited:
		return finding(name, check.Off, onHold, undecided)
	}
	return finding(name, check.Failing, atRisk, undecided)
}

func (f facts) cardsAwaitBackup() bool {
	return f.choice == backup.Awaited && f.cards != nil && f.cards.Account != nil && f.cards.Account.Live
}
