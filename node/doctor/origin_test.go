//go:build !edge

package doctor

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestUnsetAuditRetentionIsAWarning(t *testing.T) {
	for keep, says := range map[conf.Retention]string{"": "origin.audit_keep is not set", "forever": "kept forever", "720h": "kept for 720h"} {
		if f := checkAudit(keep); !f.OK || f.Warning != (keep == "") || !strings.Contains(f.Says, says) {
			t.Errorf("%q: %+v", keep, f)
		}
	}
}

func TestMissingBackupsAreAWarning(t *testing.T) {
	off, on := checkBackupsOn(conf.Config{}), checkBackupsOn(conf.Config{Backup: conf.Backup{URL: "/backups"}})
	if len(off) != 1 || !off[0].Warning || len(on) != 0 {
		t.Errorf("off: %+v, on: %+v", off, on)
	}
}
