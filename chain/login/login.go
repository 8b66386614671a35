// Package login packs a viewer's login into tickets and bearer tokens, and checks it on any node.
// The proof is the wallet's signature of our sign-in message, which no node can forge.
//
// The text of the message is fixed, so a packed login has only the variable parts: some 150 bytes.
package login

import (
	"encoding/base32"
	"encoding/binary"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/domain"
)

const (
	// version is the first byte of a packed login. It also identifies the text of the message.
	version = 1
	// forScreen is the version of a login that lets another screen play one video. The video's id
	// and the code follow the domain.
	forScreen = 2
	// linked is the version of what a wallet signed to be linked to an account at a customer's site. The
	// account and the day on which the link ends follow the domain. It opens videos only as part of a Visit.
	linked = 3
	// cacheSize is how many valid logins a Checker remembers, so that it need not verify their
	// signatures again: some 300 bytes each.
	cacheSize = 32_768
	// maxClockSkew is how far the clock of the node that issued a message may be ahead of ours.
	maxClockSkew = 30 * time.Second
	// nonceBytes is the length of a decoded nonce.
	nonceBytes = 35
	keyBytes   = 65 // a signature by a key
	claimBytes = 20 // the claim of a message that the owners of a contract account sign
)

var alphabet = base32.StdEncoding.WithPadding(base32.NoPadding)

// Pack packs a message that we issued and its signature. A signature that only the wallet's
// contract can check is left out, because it is sent as a voucher. Others may know that message
// and its signature, so the claim of a long-lived message is packed instead.
func Pack(m siwe.Message, signature []byte, claim string) (model.Login, error) {
	const op = "chain/login.Pack"
	nonce, err := alphabet.DecodeString(m.Nonce)
	if err != nil || len(nonce) != nonceBytes || len(m.Domain) == 0 || len(m.Domain) > 255 {
		return "", fault.New(op, fault.Invalid, "message for domain %.80q with nonce %.80q was not issued here", m.Domain, m.Nonce)
	}
	b := append([]byte{version, byte(len(m.Domain))}, m.Domain...)
	if s, ok := m.Screen(); ok {
		b[0] = forScreen
		b = append(append(b, byte(len(s.Video))), s.Video...)
		b = append(append(b, byte(len(s.Code))), s.Code...)
	}
	if k, ok := m.Link(); ok {
		b[0] = linked
		b = append(append(b, byte(len(k.Account))), k.Account...)
		b = binary.AppendUvarint(b, uint64(k.Until.Unix()/secondsPerDay))
	}
	b = binary.AppendUvarint(b, uint64(m.ChainID))
	b = binary.AppendUvarint(b, uint64(m.IssuedAt.Time().Unix()))
	b = binary.AppendUvarint(b, uint64(m.ExpirationTime.Time().Unix()))
	b = append(b, nonce...)
	if hash := sig.Hash(m.String()); sig.ByKey(m.Address, hash, signature) {
		b = append(b, signature...)
	} else if m.IsLong() {
		secret, err := alphabet.DecodeString(claim)
		if err != nil || len(secret) != claimBytes {
			return "", fault.New(op, fault.Invalid, "invalid claim of a login message: %d characters", len(claim))
		}
		b = append(b, secret...)
	}
	l := model.Login(b)
	again, _, err := unpack(l, m.Address)
	if err == nil && again.String() != m.String() {
		err = fault.New(op, fault.Invalid, "message for domain %q differs from our text", m.Domain)
	}
	return l, fault.Wrap(op, err)
}

// unpack returns the message that a wallet signed, and the signature by its key or the claim, if
// there is one.
func unpack(l model.Login, w model.Wallet) (siwe.Message, []byte, error) {
	bad := func() (siwe.Message, []byte, error) {
		return siwe.Message{}, nil, fault.New("chain/login.unpack", fault.Unauthorized, "the login is malformed: sign in again")
	}
	if len(l) < 2 || l[0] != version && l[0] != forScreen && l[0] != linked {
		return bad()
	}
	domain, b := cutText([]byte(l[1:]))
	var screen siwe.Screen
	if l[0] == forScreen {
		var video string
		video, b = cutText(b)
		screen.Video = model.VideoID(video)
		if screen.Code, b = cutText(b); video == "" || screen.Code == "" {
			return bad()
		}
	}
	var link siwe.Link
	if l[0] == linked {
		if link, b = cutLink(b); link.Account == "" {
			return bad()
		}
	}
	if domain == "" {
		return bad()
	}
	var numbers [3]uint64 // chain, issued, expires
	for i := range numbers {
		n := 0
		if numbers[i], n = binary.Uvarint(b); n <= 0 || numbers[i] > 1<<62 {
			return bad()
		}
		b = b[n:]
	}
	switch len(b) - nonceBytes {
	case 0, keyBytes, claimBytes:
	default:
		return bad()
	}
	at := func(seconds uint64) siwe.DateTime { return siwe.At(time.Unix(int64(seconds), 0)) }
	m := siwe.Template(domain, w, model.ChainID(numbers[0]), at(numbers[1]), at(numbers[2]))
	switch l[0] {
	case forScreen:
		m = siwe.ScreenTemplate(domain, w, model.ChainID(numbers[0]), screen, at(numbers[1]), at(numbers[2]))
	case linked:
		m = siwe.LinkTemplate(domain, w, model.ChainID(numbers[0]), link, at(numbers[1]), at(numbers[2]))
	}
	m.Nonce = alphabet.EncodeToString(b[:nonceBytes])
	return m, b[nonceBytes:], nil
}

// cutText splits a text off b, whose first byte is its length. The text is empty if b is malformed.
func cutText(b []byte) (string, []byte) {
	if len(b) == 0 {
		return "", nil
	}
	end := 1 + int(b[0])
	if len(b) < end {
		return "", nil
	}
	return string(b[1:end]), b[end:]
}

// Config of a Checker. Zero values set no limits.
type Config struct {
	Domains []string        // where the viewer may have signed in, or patterns such as *.example.org
	More    func() []string // further domains, which may change; not used if Domains is empty
	// Sites accepts logins at customers' sites as well. The caller must then check that the creator
	// of the video allows the site (model.SignIn.AtSite).
	Sites bool
	TTL   time.Duration // lifetime of a login
	// VisitKey is the key of an origin's Visits. Only origins have one; edges cannot check who made a Visit,
	// and leave it nil.
	VisitKey []byte
}

// Checker checks packed logins. Safe for concurrent use.
type Checker struct {
	cfg   Config
	cache *lru.Cache[cacheKey, model.SignIn]
}

type cacheKey struct {
	login  model.Login
	wallet model.Wallet
}

// NewChecker creates a Checker.
func NewChecker(cfg Config) *Checker {
	good, _ := lru.New[cacheKey, model.SignIn](cacheSize) // fails only for a size below 1
	return &Checker{cfg: cfg, cache: good}
}

// Check returns who signed in, and when. The error is Unauthorized unless the wallet's key signed
// one of our messages, or the login is of a contract account (ByContract): the caller must then
// ask the contract about the hash.
func (c *Checker) Check(l model.Login, w model.Wallet, now time.Time) (model.SignIn, error) {
	const op = "chain/login.Check"
	who := cacheKey{l, w}
	s, known := c.cache.Get(who)
	if !known {
		visit, signed, err := c.cutVisit(l)
		if err != nil {
			return s, fault.Wrap(op, err)
		}
		m, proof, err := unpack(signed, w)
		if err != nil {
			return s, fault.Wrap(op, err)
		}
		s = model.SignIn{Wallet: w, Domain: m.Domain, At: m.IssuedAt.Time(), Until: m.ExpirationTime.Time(), Hash: sig.Hash(m.String()), ByContract: len(proof) != keyBytes}
		if screen, ok := m.Screen(); ok {
			s.Video = screen.Video
		}
		if link, ok := m.Link(); ok {
			s.Video, s.Ends = visit.Video, earlier(visit.Until, link.Until)
		}
		switch {
		case !s.ByContract && !sig.ByKey(w, s.Hash, proof):
			return model.SignIn{}, fault.New(op, fault.Unauthorized, "the login was not signed by %s: sign in again", w)
		case s.ByContract && m.IsLong() && !m.ClaimedBy(alphabet.EncodeToString(proof)):
			return model.SignIn{}, fault.New(op, fault.Unauthorized, "the login of %s lacks its claim: sign in again", w)
		}
		c.cache.Add(who, s)
	}
	s.AtSite = !s.Ends.IsZero() || len(c.cfg.Domains) > 0 && !domain.In(s.Domain, c.cfg.Domains, c.cfg.More)
	expired := c.cfg.TTL > 0 && now.After(s.At.Add(c.cfg.TTL))
	if !s.Ends.IsZero() {
		expired = !now.Before(s.Ends)
	}
	switch {
	case s.AtSite && !c.cfg.Sites:
		return model.SignIn{}, fault.New(op, fault.Unauthorized, "the login is for the domain %q, which this service does not serve", s.Domain)
	case expired, s.At.After(now.Add(maxClockSkew)):
		return model.SignIn{}, fault.New(op, fault.Unauthorized, "the login of %s has expired: sign in again", s.At.UTC().Format(time.RFC3339))
	}
	return s, nil
}
