package emaillogin

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"
	"golang.org/x/text/unicode/norm"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

const (
	codeDigits = 8
	// maxGuesses wrong codes end those that were sent. Their links go on working, because anybody can guess.
	maxGuesses = 5
	// A mailbox gets so many emails a day that nobody has used, and one at a time. Used ones count only towards maxEmails.
	maxUnused, maxEmails = 5, 20
	emailGap             = time.Minute
	// One network address may ask for so many codes in an hour that are not used, and get so many wrong. It may be a school's.
	asksPerNetwork, guessesPerNetwork = 60, 100
	// maxRequests bounds the requests that are not looked at yet.
	maxRequests = 1_000
	// maxNext exceeds the address of any page that continues a sign-in.
	maxNext = 1 << 10
)

// request asks for an email.
type request struct {
	account  Account
	next     string
	language locale.Language
}

// mailbox is a row of the bucket customer_codes: the emails of the last day.
type mailbox struct {
	Email   string `json:"email"`
	Sent    []sent `json:"sent"`
	Guesses int    `json:"guesses,omitempty"` // since the last email
}

// sent is an email. Its code and its link are zero once they have ended.
type sent struct {
	At     time.Time  `json:"at"`
	Code   string     `json:"code,omitempty"`
	Link   model.Hash `json:"link,omitzero"`
	Next   string     `json:"next,omitempty"`
	IsUsed bool       `json:"used,omitempty"`
}

var errTooMany = fault.New("origin/shop/emaillogin", fault.TooMany, "too many attempts: try again in an hour")

// AskForCode has a code and a link sent to an address. next is the path of the page that the link continues with, or
// empty. Neither the result nor the time that it takes depends on whose address it is.
func (s *Service) AskForCode(address, next, network string, language locale.Language) error {
	account, err := s.AccountOf(address)
	if err != nil {
		return err
	}

	path := next[:strings.IndexAny(next+"?", "?#")]
	if len(next) > maxNext || !slices.Contains([]string{"", "/account", "/buy", "/claim"}, path) {
		return fault.At("origin/shop/emaillogin.AskForCode", fault.Invalid, "/next", "want the path of /account, /buy or /claim")
	}

	if !s.askers.Take(network, asksPerNetwork) {
		return errTooMany
	}
	select {
	case s.requests <- request{account, next, language}:
		return nil
	default:
		return errTooMany
	}
}

// Run answers requests for codes until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	for {
		select {
		case r := <-s.requests:
			if err := s.sendCode(r); err != nil {
				s.cfg.Log.Warn("code not stored", zap.Error(err))
			}
		case <-ctx.Done():
			return nil
		}
	}
}

func (s *Service) sendCode(r request) error {
	isCustomer := s.cfg.IsCustomer(r.account)
	if !s.cfg.Mail.HasRoomForCode(isCustomer) {
		return nil
	}

	w := r.account.Wallet
	defer s.lock(w)()
	box, err := s.mailboxOf(w)
	if err != nil || !box.hasRoom(s.now()) {
		return err
	}

	number, err := rand.Int(rand.Reader, big.NewInt(1e8))
	if err != nil {
		return err
	}
	link, hash := newToken(w)
	email := sent{At: s.now(), Code: fmt.Sprintf("%0*d", codeDigits, number), Link: hash, Next: r.next}

	box.Email = r.account.Email
	box.Sent = append(box.Sent, email)
	box.Guesses = 0
	if err := s.store(s.codes, w, box, mail.LinkTime); err != nil {
		return err
	}

	s.cfg.Mail.SendCode(mail.Code{To: box.Email, Digits: email.Code, Link: link, IsCustomer: isCustomer,
		Language: r.language})
	return nil
}

// mailboxOf leaves out the emails whose links have expired. It needs the account's lock.
func (s *Service) mailboxOf(w model.Wallet) (box mailbox, err error) {
	err = s.load(s.codes, w, &box)
	box.Sent = slices.DeleteFunc(box.Sent, func(e sent) bool { return s.now().Sub(e.At) >= mail.LinkTime })
	return box, err
}

func (b mailbox) hasRoom(now time.Time) bool {
	unused := slices.DeleteFunc(slices.Clone(b.Sent), func(e sent) bool { return e.IsUsed })
	isTooSoon := slices.ContainsFunc(unused, func(e sent) bool { return e.Code != "" && now.Sub(e.At) < emailGap })
	return len(b.Sent) < maxEmails && len(unused) < maxUnused && !isTooSoon
}

// Proof is an address with its code, or else the secret of a link.
type Proof struct {
	Email, Code string
	Link        string
}

var (
	errWrongCode = fault.At("origin/shop/emaillogin", fault.Forbidden, "/code", "the code is wrong, was used or has expired")
	errLinkEnded = fault.At("origin/shop/emaillogin", fault.Forbidden, "/link", "the link was used or has expired: ask for a new code")
)

// useCode uses up a code, and the link that came with it. An earlier email's code still works, because emails overtake
// each other.
func (s *Service) useCode(address, typed string) (Account, error) {
	account, err := s.AccountOf(address)
	if err != nil {
		return Account{}, err
	}
	code := digitsIn(typed)
	if len(code) != codeDigits {
		return Account{}, fault.At("origin/shop/emaillogin.useCode", fault.Invalid, "/code", "want %d digits", codeDigits)
	}

	w := account.Wallet
	defer s.lock(w)()
	box, err := s.mailboxOf(w)
	if err != nil {
		return Account{}, err
	}

	isLive := func(e sent) bool { return e.Code != "" && s.now().Sub(e.At) < mail.CodeTime }
	if !slices.ContainsFunc(box.Sent, isLive) {
		return Account{}, errWrongCode
	}

	match := slices.IndexFunc(box.Sent, func(e sent) bool {
		return isLive(e) && subtle.ConstantTimeCompare([]byte(e.Code), []byte(code)) == 1
	})
	if match >= 0 {
		box.Sent[match] = sent{At: box.Sent[match].At, IsUsed: true}
	} else {
		box.countGuess()
	}

	if err := s.store(s.codes, w, box, mail.LinkTime); err != nil {
		return Account{}, err
	}
	if match < 0 {
		return Account{}, errWrongCode
	}
	return account, nil
}

func (b *mailbox) countGuess() {
	b.Guesses++
	if b.Guesses < maxGuesses {
		return
	}
	for i := range b.Sent {
		b.Sent[i].Code = ""
	}
}

// digitsIn drops what is pasted with a code, and reads the wide digits of East Asian keyboards.
func digitsIn(typed string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, norm.NFKC.String(typed))
}

// ReadLink returns the address that a link would sign in, and changes nothing.
func (s *Service) ReadLink(link string) (email string, err error) {
	w, hash, isValid := readToken(link)
	if !isValid {
		return "", errLinkEnded
	}

	defer s.lock(w)()
	box, _, err := s.findLink(w, hash)
	return box.Email, err
}

// findLink needs the account's lock.
func (s *Service) findLink(w model.Wallet, hash model.Hash) (mailbox, *sent, error) {
	box, err := s.mailboxOf(w)
	if err != nil {
		return mailbox{}, nil, err
	}

	i := slices.IndexFunc(box.Sent, func(e sent) bool { return e.Link == hash })
	if i < 0 {
		return mailbox{}, nil, errLinkEnded
	}
	return box, &box.Sent[i], nil
}

// useLink uses up a link, but not its code: some mail scanners even press buttons.
func (s *Service) useLink(link string) (_ Account, next string, _ error) {
	w, hash, isValid := readToken(link)
	if !isValid {
		return Account{}, "", errLinkEnded
	}

	defer s.lock(w)()
	box, email, err := s.findLink(w, hash)
	if err != nil {
		return Account{}, "", err
	}

	next = email.Next
	*email = sent{At: email.At, Code: email.Code, IsUsed: true}
	if err := s.store(s.codes, w, box, mail.LinkTime); err != nil {
		return Account{}, "", err
	}

	account, err := s.AccountOf(box.Email)
	return account, next, err
}
