package site

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
)

// MaxAccount limits a site's id of a viewer, in bytes.
const MaxAccount = 64

// CheckAccount refuses a site's id of a viewer that people could not read in a message.
func CheckAccount(id string) error {
	unreadable := func(r rune) bool { return !unicode.IsPrint(r) }
	if id == "" || len(id) > MaxAccount || !utf8.ValidString(id) || strings.ContainsFunc(id, unreadable) {
		return fault.At("internal/net/site.CheckAccount", fault.Invalid, "/external_id", "%.80q: want 1 to %d printable characters", id, MaxAccount)
	}
	return nil
}
