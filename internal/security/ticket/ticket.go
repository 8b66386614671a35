// Package ticket encrypts the data of a session into the string that a player has in its URLs. If
// an edge fails or drains, any other edge of the cluster can continue the session with the same id
// and expiry, after a new decision.
//
// A ticket is AES-256-GCM over Claims with a key from the cluster's secret, so only the cluster can
// create or read one. Anybody with a ticket can watch as long as the session and the right last.
// A renewal seals a new ticket with a later expiry. Never log a ticket.
package ticket

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"encoding/binary"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

const (
	// A ticket's first byte is its version: plain, plus a flag for each optional field after
	// the wallet, in this order.
	plain     = 1
	vouched   = 1
	withBlock = 2
	withLogin = 4
	withSite  = 8
	newest    = plain + vouched + withBlock + withLogin + withSite

	keySize = 32
	// maxBlocks is enough for gates with up to four chains.
	maxBlocks = 4
	// maxName limits the ids of session and video, which have 26 characters.
	maxName = 64
	// maxLogin limits the login, which has about 150 bytes, depending on the domain.
	maxLogin = 512
	// maxSite limits the host of a site: a name of 253 bytes with its port.
	maxSite = 253 + 6
	// maxTicket is checked before a ticket is decoded.
	maxTicket = 1792
	fixed     = 8 + 8 + 20 + 1 // opened, expires, wallet, length of the session's id
)

// Claims is the content of a ticket. Times are in whole milliseconds.
type Claims struct {
	Session model.SessionID
	Video   model.VideoID
	Wallet  model.Wallet
	Voucher model.VoucherID // only set for a contract account
	Opened  time.Time
	Expires time.Time
	// AtLeast are the blocks at which the right existed, with chain and number only. No edge
	// may decide by an older block. Only the first four are stored.
	AtLeast []model.BlockRef
	// Login is the viewer's signed login. It proves that the wallet has signed in, which a
	// ticket alone does not.
	Login model.Login
	// Site is the host of the customer's page that plays the session, empty for our own pages.
	Site string
	// Preview is the origin's grant if the session shows a preview. It is not stored: previews cannot be
	// continued elsewhere.
	Preview *model.Receipt
	// Old is set by Open if the key that encrypted the ticket is no longer in use. The login must
	// then be as old.
	Old *secret.Key
}

// Sealer encrypts and decrypts tickets. Safe for concurrent use.
type Sealer struct {
	keys    *secret.Keys
	ciphers atomic.Pointer[ciphers]
}

// ciphers are made from the keys once, until those change.
type ciphers struct {
	keys []secret.Key
	all  []cipher.AEAD // one for each key
}

// New makes a Sealer with keys of 32 bytes, which must be the same on every edge of the cluster.
func New(keys *secret.Keys) (*Sealer, error) {
	s := &Sealer{keys: keys}
	_, err := s.current()
	return s, err
}

// current returns the ciphers of the current keys.
func (s *Sealer) current() (*ciphers, error) {
	const op = "internal/security/ticket.New"
	keys := s.keys.All()
	if c := s.ciphers.Load(); c != nil && &c.keys[0] == &keys[0] {
		return c, nil
	}
	c := &ciphers{keys: keys}
	for _, k := range keys {
		if len(k.Bytes) != keySize {
			return nil, fault.New(op, fault.Invalid, "key is %d bytes, want %d", len(k.Bytes), keySize)
		}
		block, err := aes.NewCipher(k.Bytes)
		if err != nil {
			return nil, fault.As(op, fault.Internal, err)
		}
		// Random 96-bit nonces are safe for 2^32 tickets with one key (NIST SP 800-38D, 8.3). That
		// is a thousand a second for 49 days, after which the secret must be rotated.
		aead, err := cipher.NewGCMWithRandomNonce(block)
		if err != nil {
			return nil, fault.As(op, fault.Internal, err)
		}
		c.all = append(c.all, aead)
	}
	s.ciphers.Store(c)
	return c, nil
}

// Seal encrypts claims into a ticket.
func (s *Sealer) Seal(c Claims) (model.Ticket, error) {
	if len(c.Session) == 0 || len(c.Session) > maxName || len(c.Video) == 0 || len(c.Video) > maxName {
		return "", fault.New("internal/security/ticket.Seal", fault.Invalid, "session id is %d bytes, video id %d: want 1 to 64", len(c.Session), len(c.Video))
	}
	if len(c.Login) > maxLogin {
		return "", fault.New("internal/security/ticket.Seal", fault.Invalid, "login is %d bytes, limit %d", len(c.Login), maxLogin)
	}
	if len(c.Site) > maxSite {
		return "", fault.New("internal/security/ticket.Seal", fault.Invalid, "site is %d bytes, limit %d", len(c.Site), maxSite)
	}
	version := byte(plain)
	text := make([]byte, 0, fixed+len(c.Voucher)+1+maxBlocks*2*binary.MaxVarintLen64+len(c.Session)+len(c.Video))
	text = binary.BigEndian.AppendUint64(text, uint64(c.Opened.UnixMilli()))
	text = binary.BigEndian.AppendUint64(text, uint64(c.Expires.UnixMilli()))
	text = append(text, c.Wallet[:]...)
	if !c.Voucher.IsZero() {
		version += vouched
		text = append(text, c.Voucher[:]...)
	}
	if n := min(len(c.AtLeast), maxBlocks); n > 0 {
		version += withBlock
		text = append(text, byte(n))
		for _, b := range c.AtLeast[:n] {
			text = binary.AppendUvarint(binary.AppendUvarint(text, uint64(b.Chain)), b.Number)
		}
	}
	if c.Login != "" {
		version += withLogin
		text = binary.BigEndian.AppendUint16(text, uint16(len(c.Login)))
		text = append(text, c.Login...)
	}
	if c.Site != "" {
		version += withSite
		text = binary.BigEndian.AppendUint16(text, uint16(len(c.Site)))
		text = append(text, c.Site...)
	}
	text = append(text, byte(len(c.Session)))
	text = append(text, c.Session...)
	text = append(text, c.Video...)
	now, err := s.current()
	if err != nil {
		return "", fault.Wrap("internal/security/ticket.Seal", err)
	}
	sealed := now.all[0].Seal([]byte{version}, nil, text, []byte{version})
	return model.Ticket(base64.RawURLEncoding.EncodeToString(sealed)), nil
}

// Open decrypts a ticket of this cluster. For anything else it returns NotFound, as for an unknown
// session. The caller must check the expiry.
func (s *Sealer) Open(t model.Ticket) (Claims, error) {
	notFound := func() (Claims, error) {
		return Claims{}, fault.New("internal/security/ticket.Open", fault.NotFound, "no such session")
	}
	if len(t) > maxTicket {
		return notFound()
	}
	// Strict, so that different strings cannot stand for the same ticket.
	raw, err := base64.RawURLEncoding.Strict().DecodeString(string(t))
	if err != nil || len(raw) < 1 || raw[0] < plain || raw[0] > newest {
		return notFound()
	}
	now, err := s.current()
	if err != nil {
		return Claims{}, fault.Wrap("internal/security/ticket.Open", err)
	}
	for i, aead := range now.all {
		text, err := aead.Open(nil, nil, raw[1:], raw[:1])
		if err != nil {
			continue
		}
		c, ok := read(text, raw[0]-plain)
		if !ok || !now.keys[i].Accepts(c.Opened, time.Now()) {
			break
		}
		if i > 0 {
			c.Old = &now.keys[i]
		}
		return c, nil
	}
	return notFound()
}

// read parses the decrypted text. Optional has the flags of the optional fields.
func read(text []byte, optional byte) (c Claims, ok bool) {
	if len(text) < fixed {
		return c, false
	}
	c.Opened = time.UnixMilli(int64(binary.BigEndian.Uint64(text)))
	c.Expires = time.UnixMilli(int64(binary.BigEndian.Uint64(text[8:])))
	copy(c.Wallet[:], text[16:])
	text = text[fixed-1:]
	if optional&vouched != 0 {
		if text = text[copy(c.Voucher[:], text):]; c.Voucher.IsZero() || len(text) == 0 {
			return c, false
		}
	}
	if optional&withBlock != 0 {
		if c.AtLeast, text = blocks(int(text[0]), text[1:]); len(text) == 0 {
			return c, false
		}
	}
	if optional&withLogin != 0 {
		var l string
		if l, text = field(text, maxLogin); len(text) == 0 {
			return c, false
		}
		c.Login = model.Login(l)
	}
	if optional&withSite != 0 {
		if c.Site, text = field(text, maxSite); len(text) == 0 {
			return c, false
		}
	}
	n, ids := int(text[0]), text[1:]
	if n == 0 || n > maxName || len(ids) <= n || len(ids)-n > maxName {
		return c, false
	}
	c.Session, c.Video = model.SessionID(ids[:n]), model.VideoID(ids[n:])
	return c, true
}

// field splits a string of at most limit bytes off text. The rest is empty if the text is invalid.
func field(text []byte, limit int) (string, []byte) {
	if len(text) < 2 {
		return "", nil
	}
	n, text := int(binary.BigEndian.Uint16(text)), text[2:]
	if n == 0 || n > limit || n > len(text) {
		return "", nil
	}
	return string(text[:n]), text[n:]
}

// blocks splits n blocks off text. The rest is empty if the text is invalid.
func blocks(n int, text []byte) ([]model.BlockRef, []byte) {
	if n == 0 || n > maxBlocks {
		return nil, nil
	}
	out := make([]model.BlockRef, 0, n)
	for range n {
		chain, i := binary.Uvarint(text)
		number, j := binary.Uvarint(text[max(i, 0):])
		if i <= 0 || j <= 0 {
			return nil, nil
		}
		out, text = append(out, model.BlockRef{Chain: model.ChainID(chain), Number: number}), text[i+j:]
	}
	return out, text
}
