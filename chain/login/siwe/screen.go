package siwe

import (
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Screen limits a sign-in to one video on one paired device. The wallet shows it to the viewer, and
// nobody can use the signature for anything else.
type Screen struct {
	Video model.VideoID
	Code  string // shown on that screen
}

const (
	screenBefore = "Play one video on another screen. It shows the code "
	screenAfter  = ". Sign only if you see that screen."
	watchPath    = "/watch/"
	// maxScreenField limits the video's id and the code, which have 26 and 6 characters.
	maxScreenField = 64
)

// IssueForScreen creates the message for an address to sign at a domain, so that another screen may
// play a video.
func (i *Issuer) IssueForScreen(domain string, address model.Address, chain model.ChainID, s Screen, now time.Time) (Message, error) {
	if !isPlain(string(s.Video)) || !isPlain(s.Code) {
		return Message{}, fault.New("chain/login/siwe.IssueForScreen", fault.Invalid, "video %.80q with the code %.80q: want letters and digits", s.Video, s.Code)
	}
	return i.issue(domain, address, chain, now, i.cfg.TTL, random(randomBytes), s.describe)
}

// ScreenTemplate returns the message of IssueForScreen, without its nonce.
func ScreenTemplate(domain string, address model.Address, chain model.ChainID, s Screen, issued, expires DateTime) Message {
	m := Template(domain, address, chain, issued, expires)
	s.describe(&m)
	return m
}

func (s Screen) describe(m *Message) {
	m.Statement = screenBefore + s.Code + screenAfter
	m.URI = "https://" + m.Domain + watchPath + string(s.Video)
}

// Screen returns what a message of IssueForScreen allows. ok is false for other messages.
func (m Message) Screen() (s Screen, ok bool) {
	code, found := strings.CutPrefix(m.Statement, screenBefore)
	code, end := strings.CutSuffix(code, screenAfter)
	video, page := strings.CutPrefix(m.URI, "https://"+m.Domain+watchPath)
	if !found || !end || !page || !isPlain(code) || !isPlain(video) {
		return Screen{}, false
	}
	return Screen{Video: model.VideoID(video), Code: code}, true
}

// isPlain reports whether s has only letters, digits, hyphens and underscores, as ids of videos do.
func isPlain(s string) bool {
	return s != "" && len(s) <= maxScreenField && allBytes(s, func(c byte) bool {
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_'
	})
}
