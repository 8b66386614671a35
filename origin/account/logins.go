package account

import (
	"cmp"
	"encoding/hex"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// loginIDBytes is how much of the hash of a cookie or code makes its id. The secret cannot be derived from it.
const loginIDBytes = 8

// Login is a studio session or an unused login link.
type Login struct {
	ID   string
	Name string // of the person
	Maker
	Need      Need
	CreatedAt time.Time
	ExpiresAt time.Time
}

// LoginID returns the id of the session with a cookie, or of the login link with a code.
func LoginID(secret string) string { return loginID(hash(secret), session{}) }

func loginID(key []byte, _ session) string { return hex.EncodeToString(key[:loginIDBytes]) }

// toLogIn is what a login link needs of its maker.
func toLogIn() Need { return ToUse(PeopleWrite) }

// maker returns whose session or login link it is. Links of an early release have no epoch, so the time of
// their creation stands in.
func (s session) maker() Maker {
	if s.Member == "" {
		return AdminCaller().Maker()
	}
	return Maker{By: Caller{Kind: Member, ID: s.Member}.Actor(), Epoch: cmp.Or(s.Epoch, s.Until.Add(-linkLife).UnixMilli())}
}

// EachSession calls fn for the studio sessions that have not expired, including lapsed ones. token is the hash of
// the current admin token.
func (a *Accounts) EachSession(token []byte, fn func(Login)) error {
	return a.eachLogin(a.sessions, token, Need{}, fn)
}

// EachLoginLink is EachSession for unused login links.
func (a *Accounts) EachLoginLink(token []byte, fn func(Login)) error {
	return a.eachLogin(a.codes, token, toLogIn(), fn)
}

func (a *Accounts) eachLogin(b *kv.Bucket, token []byte, need Need, fn func(Login)) error {
	var all []Login
	now := a.cfg.Now()
	err := each(b, func(key []byte, s session) {
		var err error
		s.Member, err = a.memberOf(s)
		if err == nil && now.Before(s.Until) && (s.Member != "" || sameHash(s.Token, token)) {
			all = append(all, Login{ID: loginID(key, s), Name: s.Name, Maker: s.maker(), Need: need, CreatedAt: s.BeganAt.UTC(), ExpiresAt: s.Until.UTC()})
		}
	})
	for _, l := range all {
		a.mu.RLock()
		member, _ := a.actor(l.By)
		a.mu.RUnlock()
		l.Name = cmp.Or(member.Name, l.Name)
		fn(l)
	}
	return err
}

// EndSessions signs studio sessions out.
func (a *Accounts) EndSessions(ids []string) error { return deleteRows(a, a.sessions, ids, loginID) }

// EndLoginLinks deletes login links.
func (a *Accounts) EndLoginLinks(ids []string) error { return deleteRows(a, a.codes, ids, loginID) }

// endLoginsOf deletes the sessions and login links that name a member.
func (a *Accounts) endLoginsOf(member string) error {
	ids, memberOf := []string{member}, func(_ []byte, s session) string { return s.Member }
	return cmp.Or(deleteRows(a, a.codes, ids, memberOf), deleteRows(a, a.sessions, ids, memberOf))
}
