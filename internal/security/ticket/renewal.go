package ticket

import (
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// A session's id says for how long after its opening it may be renewed: renewalMark as its second character, then
// the minutes as two digits in base 36. The ticket seals the id, so its format stays one that all releases read. Random
// ids never contain the mark.
const (
	renewalMark = '8'
	renewalAt   = 1
	renewalEnd  = renewalAt + 3

	// MaxRenewal is how long after its opening a session may be renewed at most.
	MaxRenewal = 12 * time.Hour
)

// Renewable returns a new session's id, marked as renewable for d, rounded down to minutes and at most MaxRenewal.
func Renewable(id model.SessionID, d time.Duration) model.SessionID {
	minutes := int64(min(d, MaxRenewal) / time.Minute)
	if minutes < 1 || id.Login() == "" {
		return id
	}
	digits := "0" + strconv.FormatInt(minutes, 36)
	return id[:renewalAt] + model.SessionID(string(renewalMark)+digits[len(digits)-2:]) + id[renewalEnd:]
}

// RenewableFor returns for how long after its opening a session may be renewed, 0 if never.
func RenewableFor(id model.SessionID) time.Duration {
	if id.Login() == "" || id[renewalAt] != renewalMark {
		return 0
	}
	minutes, _ := strconv.ParseUint(string(id[renewalAt+1:renewalEnd]), 36, 16) // 0 if it is malformed
	return min(time.Duration(minutes)*time.Minute, MaxRenewal)
}
