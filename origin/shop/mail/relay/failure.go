package relay

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	gomail "github.com/wneessen/go-mail"

	"github.com/streamgate/streamgate/internal/walletlist"
)

// maxReason limits what is kept of a server's reply, in characters.
const maxReason = 300

// FailureKind says what to do after a Failure.
type FailureKind int

// The kinds of failures.
const (
	// ServerDown means that no message can be sent now, and that the connection is of no more use.
	ServerDown FailureKind = iota
	// Deferred means that this message may be accepted later.
	Deferred
	// Refused means that it will not be.
	Refused
)

// Failure is why a message was not sent.
type Failure struct {
	Kind   FailureKind
	Reason string // without addresses, links and the password, so it can be stored and logged
}

// Error returns the reason.
func (f *Failure) Error() string { return f.Reason }

// Replies to a recipient or a message that are really about us (RFC 5321, 4.2.3; RFC 4954, 6).
const (
	closingConnection = 421
	loginRequired     = 530
	// overQuota is the enhanced code with which Gmail refuses all messages for the rest of the day.
	overQuota = "5.4.5"
)

func kindOf(err error) FailureKind {
	sent, ok := errors.AsType[*gomail.SendError](err)
	if !ok {
		return ServerDown
	}
	code := sent.ErrorCode()
	aboutMessage := sent.Reason == gomail.ErrSMTPRcptTo || sent.Reason == gomail.ErrSMTPData || sent.Reason == gomail.ErrSMTPDataClose
	switch {
	case !aboutMessage, code == closingConnection, code == loginRequired, sent.EnhancedStatusCode() == overQuota:
		return ServerDown
	case code/100 == 4:
		return Deferred
	case code/100 == 5:
		return Refused
	}
	return ServerDown // it did not answer
}

var (
	// affected is what the library appends to the server's reply.
	affected = regexp.MustCompile(`(?s), affected (recipient|message).*`)
	// quotedReply is a server's reply as package textproto prints it: the code, and the text as a Go string.
	quotedReply = regexp.MustCompile(`(\d{3}) ("(?:[^"\\]|\\.)*")`)
	// personal matches addresses and links, which servers quote.
	personal = regexp.MustCompile(`\S*(@|https?://)\S*`)
)

func (r *Relay) scrub(err error) string {
	text := affected.ReplaceAllString(err.Error(), "")
	if reply := quotedReply.FindStringSubmatch(text); reply != nil {
		if said, err := strconv.Unquote(reply[2]); err == nil {
			text = "the mail server answered " + reply[1] + " " + said
		}
	}
	if r.password != "" {
		text = strings.ReplaceAll(text, r.password, "…")
	}
	reason := []rune(walletlist.Plain(personal.ReplaceAllString(text, "…")))
	return string(reason[:min(len(reason), maxReason)])
}
