package mail

import (
	"crypto/rand"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file has the emails of origin/shop/emaillogin. Codes wait only in memory: after a restart, people ask again.

const (
	// CodeTime and LinkTime are how long the two ways in an email sign somebody in.
	CodeTime, LinkTime = 10 * time.Minute, 24 * time.Hour
	// codeWait is how long a code is worth sending. It outlasts greylisting, after which the link still works.
	codeWait = time.Hour
)

// Code is an email that signs its reader in. Anybody can have one sent to any address, so none of its text is theirs.
type Code struct {
	To         string
	Digits     string
	Link       string // its secret
	IsCustomer bool
	Language   locale.Language // of the browser that has asked; may be empty
}

func codeKindFor(isCustomer bool) kind {
	if isCustomer {
		return customerCodeKind
	}
	return strangerCodeKind
}

func (k kind) isCode() bool { return k == customerCodeKind || k == strangerCodeKind }

// HasRoomForCode reports whether the day's limit allows another code. It is false for nil.
func (o *Outbox) HasRoomForCode(isCustomer bool) bool {
	if o == nil {
		return false
	}

	o.mu.Lock()
	defer o.mu.Unlock()
	return o.hasRoomForCode(isCustomer)
}

// hasRoomForCode needs o.mu.
func (o *Outbox) hasRoomForCode(isCustomer bool) bool {
	count := *o.today()
	count.add(customerCodeRank, o.waitingByRank[customerCodeRank]+o.waitingByRank[strangerCodeRank])
	return o.cfg.Relay != nil && o.room(rankOf[codeKindFor(isCustomer)], count) > 0
}

// AreCodesDelayed reports whether a code may not arrive now. That is the same for every address.
func (o *Outbox) AreCodesDelayed() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.isPaused() || !o.hasRoomForCode(false)
}

// SendCode sends a code before other emails to customers. The caller must have asked HasRoomForCode.
func (o *Outbox) SendCode(c Code) {
	o.mu.Lock()
	defer o.mu.Unlock()

	e := newEntry(codeKindFor(c.IsCustomer), passes.OrderRef{}, o.now())
	e.code = c
	o.keep(e)
}

func (o *Outbox) composeCode(e entry) (_ relay.Message, obsolete string) {
	if o.now().Sub(e.At) > codeWait {
		return relay.Message{}, "the code has expired"
	}

	l := o.newLetter(e.code.Language)
	l.subject = l.say("{code} is your code for {site}", "{code}", e.code.Digits, "{site}", l.site)
	l.add("Your code is {code}. It works once, for {n} minutes.", "{code}", e.code.Digits, "{n}", CodeTime.Minutes())
	l.addLink(l.origin+"/account#"+e.code.Link, "Or continue with this link, which works once, for a day:")
	l.add("Whoever has the code or the link can use your account, so do not pass them on. " +
		"If you did not ask for them, ignore this email.")
	return l.message(e, e.code.To, o.now()), ""
}

// AnnounceMove tells the owner of an email account that a pass is about to leave it. It is stored and sent like a
// notice to the team, so that no limit holds it back.
func (o *Outbox) AnnounceMove(address string, pass passes.Purchase, to model.Wallet) error {
	l := o.newLetter(o.languageOf(pass)) // not that of the request, which may be a thief's
	l.add("Somebody who is signed in with this address has asked to move your pass “{pass}” to the wallet {wallet}.",
		"{pass}", pass.PassName, "{wallet}", evm.Checksum(to))
	l.add("If that was you, there is nothing to do. From now on, sign in with that wallet to watch.")
	l.addLink(l.origin+"/account", "If not, somebody else can read your email. Change its password, "+
		"choose “Sign out everywhere” on this page, and contact us at once:")

	return o.Notify(Notice{ID: "move " + strings.ToLower(rand.Text()), To: address,
		Subject: l.say("Your pass is moving to a wallet"), Text: l.text(), Language: l.language})
}
