package siwe

import (
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/site"
)

// Link limits a sign-in to linking the wallet to an account at a customer's site. Until the given day,
// the site may show that account the videos that the wallet's tokens open.
type Link struct {
	Account string    // the site's own id of the viewer
	Until   time.Time // midnight, UTC
}

const (
	linkBefore = "Link this wallet to your account here: the site may then show you the videos that your tokens open, until "
	linkAfter  = ". This costs nothing and moves nothing."
)

// IssueLink creates the message for an address to sign at a customer's site. With long, it is valid for
// LongTTL and has a claim, as for IssueLong.
func (i *Issuer) IssueLink(domain string, address model.Address, chain model.ChainID, l Link, long bool, now time.Time) (m Message, claim string, err error) {
	const op = "chain/login/siwe.IssueLink"
	if err := site.CheckAccount(l.Account); err != nil {
		return m, "", fault.Wrap(op, err)
	}
	if !l.Until.Equal(l.Until.Truncate(day)) || !l.Until.After(now) {
		return m, "", fault.New(op, fault.Invalid, "%v is not a midnight in the future", l.Until)
	}
	if !long {
		m, err = i.issue(domain, address, chain, now, i.cfg.TTL, random(randomBytes), l.describe)
		return m, "", err
	}
	claim = random(claimBytes)
	m, err = i.issue(domain, address, chain, now, LongTTL, nonceOfClaim(claim), l.describe)
	return m, claim, err
}

// day is the unit in which a link ends.
const day = 24 * time.Hour

// LinkTemplate returns the message of IssueLink, without its nonce.
func LinkTemplate(domain string, address model.Address, chain model.ChainID, l Link, issued, expires DateTime) Message {
	m := Template(domain, address, chain, issued, expires)
	l.describe(&m)
	return m
}

func (l Link) describe(m *Message) {
	m.Statement = linkBefore + l.Until.UTC().Format(time.DateOnly) + linkAfter
	id := url.PathEscape(l.Account) // has only characters that EIP-4361 allows here
	m.RequestID = &id
}

// Link returns what a message of IssueLink allows. ok is false for other messages.
func (m Message) Link() (l Link, ok bool) {
	date, found := strings.CutPrefix(m.Statement, linkBefore)
	date, end := strings.CutSuffix(date, linkAfter)
	until, err := time.Parse(time.DateOnly, date)
	if !found || !end || err != nil || m.RequestID == nil {
		return Link{}, false
	}
	account, err := url.PathUnescape(*m.RequestID)
	if err != nil || site.CheckAccount(account) != nil {
		return Link{}, false
	}
	return Link{Account: account, Until: until}, true
}
