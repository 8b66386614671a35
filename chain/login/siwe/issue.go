package siwe

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/internal/security/secret"
)

const (
	defaultTTL = 5 * time.Minute
	// LongTTL is the lifetime of a message for a contract account: its owners sign one after the
	// other, some the next morning. An origin remembers used nonces for 24 hours; LongTTL is
	// shorter by more than our clocks can differ.
	LongTTL     = 23 * time.Hour
	minKeyBytes = 32
	randomBytes = 15 // 24 characters
	claimBytes  = 20 // 32 characters
	macBytes    = 20 // 32 characters
	// maxClockSkew is how far another edge's clock may be ahead of ours.
	maxClockSkew = 30 * time.Second
	statement    = "Sign in to watch. This costs nothing and moves nothing."
)

// alphabet has only letters and digits, as EIP-4361 requires for nonces.
var alphabet = base32.StdEncoding.WithPadding(base32.NoPadding)

// Config of an Issuer.
type Config struct {
	Keys    *secret.Keys    // at least 32 bytes each, the same on every edge
	Domains []string        // authorities that a message may name, or patterns such as *.example.org
	More    func() []string // further authorities, which may change; nil for none
	TTL     time.Duration   // lifetime of a message that a key signs; default 5 minutes
	// Statement says what the message is for. Empty for the one that viewers sign.
	Statement string
}

// Issuer issues and checks login messages. Safe for concurrent use.
type Issuer struct{ cfg Config }

// New creates an Issuer.
func New(cfg Config) (*Issuer, error) {
	const op = "chain/login/siwe.New"
	if n := len(cfg.Keys.All()[0].Bytes); n < minKeyBytes {
		return nil, fault.New(op, fault.Invalid, "key has %d bytes, minimum %d", n, minKeyBytes)
	}
	if len(cfg.Domains) == 0 {
		return nil, fault.New(op, fault.Invalid, "at least one domain is required")
	}
	for _, d := range cfg.Domains {
		if !isDomain(strings.TrimPrefix(d, "*.")) {
			return nil, fault.New(op, fault.Invalid, "domain %q is not host or host:port", d)
		}
	}
	if cfg.TTL == 0 {
		cfg.TTL = defaultTTL
	}
	return &Issuer{cfg}, nil
}

// AtSite returns an Issuer that also issues and accepts messages that name a customer's site. The
// caller must have checked that the site may sign viewers in.
func (i *Issuer) AtSite(domain string) *Issuer {
	if domain == "" || !isDomain(domain) {
		return i
	}
	cfg := i.cfg
	cfg.Domains = append([]string{domain}, cfg.Domains...)
	return &Issuer{cfg}
}

// Issue creates the message for an address to sign at a domain.
func (i *Issuer) Issue(domain string, address model.Address, chain model.ChainID, now time.Time) (Message, error) {
	return i.issue(domain, address, chain, now, i.cfg.TTL, random(randomBytes), nil)
}

// IssueLong creates a message that is valid for LongTTL, for a contract account whose owners need
// time. Others can read such a message and its signatures, for example at the service that
// collects the signatures of a Safe. So the message is only accepted together with the claim, a
// secret that only the requester gets.
func (i *Issuer) IssueLong(domain string, address model.Address, chain model.ChainID, now time.Time) (m Message, claim string, err error) {
	claim = random(claimBytes)
	m, err = i.issue(domain, address, chain, now, LongTTL, nonceOfClaim(claim), nil)
	return m, claim, err
}

// serves reports whether a message may name an authority.
func (i *Issuer) serves(authority string) bool {
	return domain.In(authority, i.cfg.Domains, i.cfg.More)
}

func random(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never fails
	return alphabet.EncodeToString(b)
}

// nonceOfClaim returns the random part of the nonce that belongs to a claim.
func nonceOfClaim(claim string) string {
	sum := sha256.Sum256([]byte("claim of a login message " + claim))
	return alphabet.EncodeToString(sum[:randomBytes])
}

// issue creates a message. describe, if not nil, changes what it says.
func (i *Issuer) issue(domain string, address model.Address, chain model.ChainID, now time.Time, ttl time.Duration, random string, describe func(*Message)) (Message, error) {
	const op = "chain/login/siwe.Issue"
	if !i.serves(domain) {
		return Message{}, fault.New(op, fault.Invalid, "domain %q is not served here", domain)
	}
	if chain == 0 {
		return Message{}, fault.At(op, fault.Invalid, "/chain_id", "chain id must be above 0")
	}
	now = now.UTC().Truncate(time.Second)
	m := Template(domain, address, chain, At(now), At(now.Add(ttl)))
	if i.cfg.Statement != "" {
		m.Statement = i.cfg.Statement
	}
	if describe != nil {
		describe(&m)
	}
	m.Nonce = i.nonce(m, random, i.cfg.Keys.All()[0].Bytes)
	return m, nil
}

// Template returns the message that we issue, without its nonce.
func Template(domain string, address model.Address, chain model.ChainID, issued, expires DateTime) Message {
	return Message{Domain: domain, Address: address, Statement: statement, URI: "https://" + domain + "/", ChainID: chain,
		IssuedAt: issued, ExpirationTime: expires}
}

// nonce returns the random part followed by a MAC. The MAC is over the message with only the
// random part as its nonce, so that it covers every field.
func (i *Issuer) nonce(m Message, random string, key []byte) string {
	m.Nonce = random
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(m.String()))
	if i.isLong(m) {
		// This makes edges without support for claims refuse the message.
		mac.Write([]byte("\x00claimed"))
	}
	return random + alphabet.EncodeToString(mac.Sum(nil)[:macBytes])
}

// isLong reports whether a message needs its claim.
func (i *Issuer) isLong(m Message) bool {
	return m.ExpirationTime.Time().Sub(m.IssuedAt.Time()) > i.cfg.TTL
}

// Check checks that we issued exactly this text, and that it has not expired. Every refusal of a
// well-formed message is Unauthorized. The caller verifies the signature and uses up the nonce.
// claim is the one that IssueLong returned, empty for other messages.
func (i *Issuer) Check(text, claim string, now time.Time) (Message, error) {
	const op = "chain/login/siwe.Check"
	m, err := Parse(text)
	if err != nil {
		return m, err
	}
	randomLen := alphabet.EncodedLen(randomBytes)
	if len(m.Nonce) != randomLen+alphabet.EncodedLen(macBytes) || m.Nonce != strings.ToUpper(m.Nonce) {
		return m, fault.New(op, fault.Unauthorized, "this login message was not issued by this service: request a new one")
	}
	if !i.issued(m, m.Nonce[:randomLen], now) {
		return m, fault.At(op, fault.Unauthorized, "/message", "this login message was not issued by this service, or was changed: request a new one")
	}
	if i.isLong(m) && !m.ClaimedBy(claim) {
		return m, fault.New(op, fault.Unauthorized, "this login message needs the claim that was issued with it")
	}
	if !i.serves(m.Domain) {
		return m, fault.New(op, fault.Unauthorized, "domain %q is no longer served here", m.Domain)
	}
	if !now.Before(m.ExpirationTime.Time()) || now.Before(m.IssuedAt.Time().Add(-maxClockSkew)) {
		return m, fault.New(op, fault.Unauthorized, "the login message has expired: request a new one")
	}
	return m, nil
}

// issued reports whether one of our keys made the message's nonce from its random part.
func (i *Issuer) issued(m Message, random string, now time.Time) bool {
	for _, k := range i.cfg.Keys.All() {
		if subtle.ConstantTimeCompare([]byte(i.nonce(m, random, k.Bytes)), []byte(m.Nonce)) == 1 {
			return k.Accepts(m.IssuedAt.Time(), now)
		}
	}
	return false
}

// ClaimedBy reports whether a claim belongs to the message.
func (m Message) ClaimedBy(claim string) bool {
	own := m.Nonce[:min(len(m.Nonce), alphabet.EncodedLen(randomBytes))]
	return subtle.ConstantTimeCompare([]byte(nonceOfClaim(claim)), []byte(own)) == 1
}

// IsLong reports whether a message is valid for longer than the default for messages that a key
// signs.
func (m Message) IsLong() bool { return m.ExpirationTime.Time().Sub(m.IssuedAt.Time()) > defaultTTL }

// CheckKey refuses a message of IssueLong that a key signed too late. Keys sign at once, so the
// time limit of other messages applies to them.
func (i *Issuer) CheckKey(m Message, now time.Time) error {
	if now.Before(m.IssuedAt.Time().Add(i.cfg.TTL)) {
		return nil
	}
	return fault.New("chain/login/siwe.CheckKey", fault.Unauthorized, "the login message was not signed within %v: request a new one", i.cfg.TTL)
}
