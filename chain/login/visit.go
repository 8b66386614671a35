package login

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"time"

	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// visit is the version of a login with a Visit. The video, the end and the stamp follow, then the login
	// of the link.
	visit         = 4
	stampBytes    = 16
	secondsPerDay = 24 * 60 * 60
)

// Visit lets an account at a customer's site watch one video for a while, with the wallet that is linked
// to it. The origin that has the video's keys stamps it. So an edge that has seen the login of a link
// cannot use it for other videos, or afterwards.
type Visit struct {
	Video model.VideoID
	Until time.Time
}

// Stamp returns the login for a visit. link is what Pack returned for the message of the link, and key is
// the origin's own.
func (v Visit) Stamp(link model.Login, key []byte) (model.Login, error) {
	if len(link) == 0 || link[0] != linked || v.Video == "" || len(v.Video) > 255 || len(key) == 0 {
		return "", fault.New("chain/login.Stamp", fault.Invalid, "no link, video or key")
	}
	head := append([]byte{visit, byte(len(v.Video))}, v.Video...)
	head = binary.AppendUvarint(head, uint64(v.Until.Unix()))
	return model.Login(string(head) + string(stamp(head, link, key)) + string(link)), nil
}

func stamp(head []byte, link model.Login, key []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write(head)
	mac.Write([]byte(link))
	return mac.Sum(nil)[:stampBytes]
}

// cutVisit splits the visit off a login, if it has one. The login of a link counts only with one.
func (c *Checker) cutVisit(l model.Login) (Visit, model.Login, error) {
	const op = "chain/login.cutVisit"
	if len(l) == 0 || l[0] != visit {
		if len(l) > 0 && l[0] == linked {
			return Visit{}, "", fault.New(op, fault.Unauthorized, "the wallet is only linked to an account: open a session for the account")
		}
		return Visit{}, l, nil
	}
	malformed := fault.New(op, fault.Unauthorized, "the login is malformed: sign in again")
	video, rest := cutText([]byte(l[1:]))
	until, n := binary.Uvarint(rest)
	if video == "" || n <= 0 || until > 1<<62 || len(rest) < n+stampBytes {
		return Visit{}, "", malformed
	}
	head := []byte(l[:len(l)-len(rest)+n])
	given, link := rest[n:n+stampBytes], model.Login(rest[n+stampBytes:])
	switch {
	case len(link) == 0 || link[0] != linked:
		return Visit{}, "", malformed
	case c.cfg.VisitKey != nil && !hmac.Equal(given, stamp(head, link, c.cfg.VisitKey)):
		return Visit{}, "", fault.New(op, fault.Unauthorized, "this origin did not open the session: open a new one")
	}
	return Visit{Video: model.VideoID(video), Until: time.Unix(int64(until), 0)}, link, nil
}

// cutLink splits the account and the end of a link off b. The account is empty if b is malformed.
func cutLink(b []byte) (siwe.Link, []byte) {
	account, b := cutText(b)
	days, n := binary.Uvarint(b)
	if account == "" || n <= 0 || days > 1<<32 {
		return siwe.Link{}, nil
	}
	return siwe.Link{Account: account, Until: time.Unix(int64(days)*secondsPerDay, 0).UTC()}, b[n:]
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}
