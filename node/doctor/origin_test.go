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
