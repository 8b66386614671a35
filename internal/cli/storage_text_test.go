package cli

import (
	"strings"
	"testing"
	"time"
)

func TestStorageAndRestoreSayWhatIsLeftToDo(t *testing.T) {
	due := time.Date(2026, 12, 27, 20, 0, 0, 0, time.UTC)
	for want, got := range map[string]string{
		"3 objects await deletion, due from 2026-12-27T20:00:00Z": StorageStatus{Bucket: &BucketSurvey{Pending: 3, FirstDue: due, LastDue: due}}.text(),
		"after the hold ends":        StorageStatus{Hold: &DeletionHold{}, Bucket: &BucketSurvey{Pending: 3}}.text(),
		"streamgate storage release": Restored{Hold: &DeletionHold{}}.text(false),
		"set backup.url":             Restored{BackupsOff: true}.text(false),
		"backups are off":            Restored{BackupsOff: true}.text(false),
		"systemctl enable --now":     Restored{}.text(true),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}
