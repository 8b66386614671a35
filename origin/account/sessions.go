package account

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// SessionLife is how long a session lasts after it was last used.
	SessionLife = 12 * time.Hour
	// renewEvery is how often a session in use is renewed.
	renewEvery = time.Hour
	// maxSession is how long after signing in a session ends, even if it is in use.
	maxSession = 30 * 24 * time.Hour
	// linkLife is how long a login link works.
	linkLife = 5 * time.Minute
)

// session is somebody who is signed in to the studio.
type session struct {
	Member string `json:"member,omitempty"` // id; empty for the operator
	// Passkey is the id of the one that began the session, which ends with it. Such a session has no Member.
	// A login link has both Member and Passkey.
	Passkey string `json:"passkey,omitempty"`
	// Identity is the id of the one that began the session. Such sessions and login links have no Member.
	Identity string `json:"identity,omitempty"`
	// Deadline is when the provider's word runs out. A login link passes it on. It is zero without an Identity.
	Deadline time.Time `json:"deadline,omitzero"`
	Name     string    `json:"name,omitempty"` // of the operator
	// Token is the hash of the admin token with which the operator's session was made. Another
	// token ends it.
	Token   []byte    `json:"token_sha256,omitempty"`
	BeganAt time.Time `json:"began_at"`
	Until   time.Time `json:"until"`
	Epoch   int64     `json:"maker_epoch,omitempty"` // of a login link, as in Maker
	// Signed is true if a passkey, a wallet or a fresh authentication at the provider began the session.
	Signed bool `json:"signed,omitempty"`
}

// SignIn begins a session of a member whose wallet has signed. The result is the secret for the cookie.
func (a *Accounts) SignIn(member Entry) (string, error) {
	s := session{Member: member.ID, Signed: true}
	if _, err := a.memberOf(s); err != nil {
		return "", err
	}
	a.used(member)
	return a.begin(s)
}

// SignInWith begins a session of a passkey's member, and returns it with the secret for the cookie.
func (a *Accounts) SignInWith(passkey Entry) (Caller, string, error) {
	s := session{Passkey: passkey.ID, BeganAt: a.cfg.Now(), Signed: true}
	who, err := a.callerOf(s, nil)
	if fault.KindOf(err) == fault.NotFound {
		err = fault.New("origin/account.SignInWith", fault.Forbidden, "the passkey has just been removed")
	}
	if err != nil {
		return Caller{}, "", err
	}
	cookie, err := a.begin(s)
	return who, cookie, err
}

// capped returns the earlier of t and the session's Deadline.
func (s session) capped(t time.Time) time.Time {
	if !s.Deadline.IsZero() && s.Deadline.Before(t) {
		return s.Deadline
	}
	return t
}

func (a *Accounts) begin(s session) (string, error) {
	now := a.cfg.Now()
	s.BeganAt = now
	s.Until = s.capped(now.Add(SessionLife))
	raw, err := json.Marshal(s)
	if err != nil {
		return "", fault.Wrap("origin/account.begin", err)
	}
	cookie := newSecret()
	return cookie, fault.Wrap("origin/account.begin", a.sessions.PutTTL(hash(cookie), raw, SessionLife))
}

// BySession returns whose session a cookie is. Renewed means that the cookie must be sent again,
// for another SessionLife. token is the hash of the current admin token. A session that has ended
// is Unauthorized.
func (a *Accounts) BySession(cookie string, token []byte) (who Caller, renewed bool, err error) {
	const op = "origin/account.BySession"
	ended := fault.New(op, fault.Unauthorized, "you are not signed in, or your login has ended: sign in again")
	if len(cookie) != secretChars {
		return who, false, ended
	}
	raw, err := a.sessions.Get(hash(cookie))
	if fault.KindOf(err) == fault.NotFound && err != nil {
		return who, false, ended
	}
	var s session
	if err == nil {
		err = json.Unmarshal(raw, &s)
	}
	if err != nil {
		return who, false, fault.Wrap(op, err)
	}
	now := a.cfg.Now()
	if !now.Before(s.Until) {
		return who, false, ended
	}
	if who, err = a.callerOf(s, token); err != nil {
		return who, false, ended
	}
	if who.SSO || s.Until.Sub(now) > SessionLife-renewEvery || now.Sub(s.BeganAt) > maxSession-SessionLife {
		return who, false, nil
	}
	return who, true, fault.Wrap(op, a.renew(cookie, now))
}

// memberOf returns the id of a session's member, empty for the operator. It fails with NotFound if the wallet, the
// passkey or the identity that began the session has ended,
// and with Forbidden if the member must use single sign-on instead.
func (a *Accounts) memberOf(s session) (string, error) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	if s.Identity != "" {
		identity, err := a.findLocked(Identity, s.Identity)
		return identity.Member, err
	}

	if s.Passkey != "" {
		passkey, err := a.findLocked(Passkey, s.Passkey)
		if err != nil {
			return "", err
		}
		s.Member = passkey.Member
	}
	if s.Member == "" {
		return "", nil
	}
	if err := a.allowsOtherLogins(s.Member); err != nil {
		return "", err
	}
	if s.Passkey == "" && a.entries[s.Member].Wallet == placeholder(s.Member) {
		return "", fault.New("origin/account.memberOf", fault.NotFound, "the member's wallet was removed")
	}
	return s.Member, nil
}

func (a *Accounts) callerOf(s session, token []byte) (Caller, error) {
	member, err := a.memberOf(s)
	if err != nil {
		return Caller{}, err
	}
	if p, err := a.find(Passkey, s.Passkey); err == nil {
		a.used(p)
	}

	if member == "" {
		if !sameHash(s.Token, token) {
			return Caller{}, fault.New("origin/account.callerOf", fault.Unauthorized, "the admin token was replaced")
		}
		who := AdminCaller()
		who.Name = s.Name
		who.proof = noProof // only a login link begins such a session
		return who, nil
	}
	e, err := a.find(Member, member)
	if err != nil {
		return Caller{}, err
	}
	a.used(e)
	who := e.Caller()
	who.Passkey = s.Passkey
	who.SignedInAt = s.BeganAt
	who.SSO = s.Identity != ""
	who.identity = s.Identity
	who.deadline = s.Deadline
	if s.Signed {
		who.proof = bySignature
	}
	return who, nil
}

// renew prolongs a session, unless it was ended meanwhile.
func (a *Accounts) renew(cookie string, now time.Time) error {
	return a.db.Update(func(t *kv.Txn) error {
		raw, err := t.Get(a.sessions, hash(cookie))
		if fault.KindOf(err) == fault.NotFound && err != nil {
			return nil
		}
		var s session
		if err == nil {
			err = json.Unmarshal(raw, &s)
		}
		if err != nil {
			return err
		}
		s.Until = now.Add(SessionLife)
		if raw, err = json.Marshal(s); err != nil {
			return err
		}
		return t.PutTTL(a.sessions, hash(cookie), raw, SessionLife)
	})
}

// SignOut ends a session.
func (a *Accounts) SignOut(cookie string) error {
	if err := a.sessions.Delete(hash(cookie)); err != nil {
		return fault.Wrap("origin/account.SignOut", err)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.wake()
	return nil
}

// LoginLink makes a code that signs somebody in as the caller, once and within minutes. token is
// the hash of the current admin token.
func (a *Accounts) LoginLink(who Caller, token []byte) (code string, until time.Time, err error) {
	const op = "origin/account.LoginLink"
	now := a.cfg.Now().UTC().Truncate(time.Second)
	s := session{Member: who.ID, Passkey: who.Passkey, Name: who.Name, Epoch: who.epoch, BeganAt: now, Until: now.Add(linkLife)}
	switch {
	case who.Kind == Admin:
		s.Token = token
	case who.SSO:
		s = session{Identity: who.identity, Deadline: who.deadline, Epoch: who.epoch, BeganAt: now}
		s.Until = s.capped(now.Add(linkLife))
	case who.Kind == Member:
		s.Name = ""
	default:
		return "", until, fault.New(op, fault.Forbidden, "only members and the admin token can create login links")
	}
	raw, err := json.Marshal(s)
	if err != nil {
		return "", until, fault.Wrap(op, err)
	}
	code = newSecret()
	return code, s.Until, fault.Wrap(op, a.codes.PutTTL(hash(code), raw, linkLife))
}

// UseLoginLink begins the session of a login link. name names the operator in the audit log.
func (a *Accounts) UseLoginLink(code, name string, token []byte) (Caller, string, error) {
	const op = "origin/account.UseLoginLink"
	var s session
	if name != "" {
		if err := checkName(name); err != nil {
			return Caller{}, "", err
		}
	}
	err := a.db.Update(func(t *kv.Txn) error {
		raw, err := t.Get(a.codes, hash(code))
		if err != nil {
			return err
		}
		if err := json.Unmarshal(raw, &s); err != nil {
			return err
		}
		return t.Delete(a.codes, hash(code))
	})
	var who Caller
	if err == nil {
		who, err = a.callerOf(s, token)
	}
	hasEnded := slices.Contains([]fault.Kind{fault.NotFound, fault.Unauthorized, fault.Forbidden}, fault.KindOf(err))
	if err != nil && !hasEnded {
		return Caller{}, "", fault.Wrap(op, err)
	}

	named := s
	named.Member = who.ID // a link with an Identity has none
	if err != nil || !a.cfg.Now().Before(s.Until) || !a.Valid(named.maker(), toLogIn()) {
		return Caller{}, "", fault.New(op, fault.Forbidden, "this login link has expired, or was used or revoked: make a new one (streamgate studio)")
	}
	if who.Kind == Admin && name != "" {
		s.Name, who.Name = name, name
	}
	cookie, err := a.begin(s)
	return who, cookie, err
}
