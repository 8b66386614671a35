package activity

import (
	"encoding/json"
	"maps"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// sameCause is how far apart the revocations of a viewer's sessions may be to count as one cut-off.
const sameCause = time.Minute

// cutOff counts a revocation, unless its viewer was not watching or was counted already: each of a wallet's sessions
// reports one, at each edge that has the session. S is nil for an unknown session. The caller holds t.mu.
func (t *Tracker) cutOff(e model.Event, s *viewing) (by counts) {
	if !e.Presence().Watching() {
		return by
	}
	if e.Wallet.IsZero() {
		if s != nil && s.revoked {
			return by
		}
	} else {
		who := viewer{e.Video, e.Wallet}
		if at, known := t.cutOffs[who]; known && (s == nil || s.revoked || e.Time.Sub(at).Abs() < sameCause) {
			return by
		}
		if len(t.cutOffs) < maxSessions {
			t.cutOffs[who] = e.Time
		}
	}
	var data struct {
		Reason string `json:"reason"`
	}
	_ = json.Unmarshal(e.Data, &data) // no reason for damaged data
	switch by.revoked = 1; data.Reason {
	case "gate-changed", "sign-in", "site-not-allowed":
		by.ruleChanged = 1
	}
	return by
}

// backIn ends a viewer's cut-off, and reports whether there was one. The caller holds t.mu.
func (t *Tracker) backIn(e model.Event, s *viewing) bool {
	if e.Wallet.IsZero() {
		return s != nil && s.revoked
	}
	who := viewer{e.Video, e.Wallet}
	_, was := t.cutOffs[who]
	delete(t.cutOffs, who)
	return was
}

// forgetCutOffs forgets the cut-offs of sessions that cannot come back any more.
func (t *Tracker) forgetCutOffs() {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	maps.DeleteFunc(t.cutOffs, func(_ viewer, at time.Time) bool { return now.Sub(at) > longestSession })
}
