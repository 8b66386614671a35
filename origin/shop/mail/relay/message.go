package relay

import (
	"cmp"
	"encoding/base64"
	netmail "net/mail"
	"strings"
	"time"
	"unicode/utf8"

	gomail "github.com/wneessen/go-mail"
	"golang.org/x/net/idna"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/locale"
)

// wordBytes is how much text fits into an encoded word of 75 characters (RFC 2047, 2).
const wordBytes = 45

// Message is plain text for one recipient. All texts may come from strangers.
type Message struct {
	ID       string // the part of the Message-ID before the @
	Date     time.Time
	FromName string // empty for the name in origin.mail.from
	To       string
	ReplyTo  string // left out unless it is an address
	Subject  string
	Text     string
	Language locale.Language // empty for English
}

// Address returns an email address as SMTP needs it. It fails with Invalid for anything but one bare address.
func Address(text string) (string, error) {
	invalid := fault.New("origin/shop/mail/relay.Address", fault.Invalid, "this is not an address to which email can be sent")
	parsed, err := netmail.ParseAddress(text)
	if err != nil || parsed.Address != text {
		return "", invalid
	}
	at := strings.LastIndexByte(text, '@')
	domain, err := idna.Lookup.ToASCII(text[at+1:])
	if err != nil {
		return "", invalid
	}
	return text[:at+1] + domain, nil
}

func (r *Relay) build(m Message) (*gomail.Msg, error) {
	to, err := Address(m.To)
	if err != nil {
		return nil, err
	}
	msg := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	msg.FromMailAddress(&netmail.Address{Name: cmp.Or(m.FromName, r.from.Name), Address: r.from.Address})
	msg.ToMailAddress(&netmail.Address{Address: to})
	if replyTo, err := Address(m.ReplyTo); err == nil {
		msg.ReplyToMailAddress(&netmail.Address{Address: replyTo})
	}
	msg.SetMessageIDWithValue(m.ID + "@" + r.Domain())
	msg.SetDateWithValue(m.Date)
	msg.SetGenHeader("Auto-Submitted", "auto-generated") // RFC 3834: no out-of-office replies
	msg.SetGenHeader(gomail.HeaderContentLang, string(cmp.Or(m.Language, locale.English)))
	msg.Subject(literal(m.Subject))
	msg.SetBodyString(gomail.TypeTextPlain, m.Text)
	return msg, nil
}

// literal encodes a text that looks like an encoded word. The library would leave it alone, and mail programs would
// show what it decodes to.
func literal(text string) string {
	if !strings.Contains(text, "=?") {
		return text
	}
	var words []string
	for text != "" {
		n := min(len(text), wordBytes)
		for n < len(text) && n > wordBytes-utf8.UTFMax && !utf8.RuneStart(text[n]) {
			n--
		}
		words = append(words, "=?UTF-8?b?"+base64.StdEncoding.EncodeToString([]byte(text[:n]))+"?=")
		text = text[n:]
	}
	return strings.Join(words, " ")
}
