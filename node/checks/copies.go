package checks

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/node/passive"
	"github.com/streamgate/streamgate/origin/events/alert"
)

// heldBack has the checks whose work a passive copy does not do.
var heldBack = []check.Name{check.PayingAccount, check.Cards, check.Mail, check.Backups}

func (f facts) isPassive() bool { return len(f.restored) > 0 && f.restored[0].Code == passive.Code }

// withCopies corrects the findings of an origin that is a passive copy, or runs twice.
func (f facts) withCopies(all []alert.Finding) []alert.Finding {
	if len(f.restored) == 0 {
		return all
	}

	cause := problem{f.restored[0].Says, lowerFirst(f.restored[0].Fix)}
	summary := "the site runs on two servers, so customers may get its emails twice or not at all"
	if f.isPassive() {
		summary = "this server is a restored copy that is passive, so nobody can buy or get a pass"
	}

	for i, one := range all {
		switch {
		case one.Name == check.Nodes:
			all[i] = finding(check.Nodes, check.Failing, summary, cause)
		case f.isPassive() && one.State != check.Off && slices.Contains(heldBack, one.Name):
			all[i] = finding(one.Name, check.Warning, "on hold while this copy is passive",
				problem{"the work waits", "it continues after 'streamgate backup activate'"})
		}

		// Its alerts would arrive only after the activation.
		all[i].Quiet = f.isPassive()
	}
	return all
}
