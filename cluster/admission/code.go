package admission

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"encoding/hex"
	"hash/crc32"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
)

// Code is what `cluster invite` prints: it names the origins, pins their CA, and proves that its
// bearer was invited.
type Code struct {
	Invitation string
	Secret     []byte
	CA         [sha256.Size]byte // of the CA's certificate in DER
	Origins    []string          // host:port
}

const (
	codePrefix  = "sgjoin"
	codeVersion = 1
	// maxCode limits what is pasted: a code with eight long host names has less than 4,000
	// characters.
	maxCode     = 8 << 10
	maxAddress  = 255
	maxInCode   = 8 // origins
	header      = 3 // version and length
	checkLength = 4
)

// codeText has only letters and digits that survive every terminal, chat and change of case.
var codeText = base32.StdEncoding.WithPadding(base32.NoPadding)

// String returns the text of a code.
func (c Code) String() string {
	id, _ := hex.DecodeString(c.Invitation) // made by newInvitation
	b := append([]byte{codeVersion, 0, 0}, id...)
	b = append(append(b, c.Secret...), c.CA[:]...)
	for _, o := range c.Origins[:min(len(c.Origins), maxInCode)] {
		if len(o) <= maxAddress {
			b = append(append(b, byte(len(o))), o...)
		}
	}
	binary.BigEndian.PutUint16(b[1:], uint16(len(b)+checkLength))
	b = binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
	return codePrefix + strings.ToLower(codeText.EncodeToString(b))
}

// ParseCode reads a code as people paste it: in any case, with spaces, line breaks, quotes, or the
// command around it.
func ParseCode(text string) (Code, error) {
	const op = "cluster/admission.ParseCode"
	if len(text) > maxCode {
		return Code{}, fault.New(op, fault.Invalid, "the text has %d characters, too many for a join code", len(text))
	}
	plain := strings.Map(func(r rune) rune {
		if r = unicode.ToLower(r); r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
			return r
		}
		return -1
	}, text)
	_, body, found := strings.Cut(plain, codePrefix)
	if !found {
		return Code{}, fault.New(op, fault.Invalid, "this is not a join code: codes start with %s, and `streamgate cluster invite` prints one on an origin", codePrefix)
	}
	// People who type a code mistake these for letters.
	b := decode(strings.NewReplacer("0", "o", "1", "l", "8", "b").Replace(body))
	if b == nil {
		return Code{}, fault.New(op, fault.Invalid, "the code is incomplete or mistyped: copy the whole line again")
	}
	if b[0] != codeVersion {
		return Code{}, fault.New(op, fault.Unsupported, "the code has version %d, but this release reads version %d: install the release that the origin runs", b[0], codeVersion)
	}
	b = b[header:]
	c := Code{Invitation: hex.EncodeToString(b[:idBytes]), Secret: b[idBytes : idBytes+secretBytes]}
	copy(c.CA[:], b[idBytes+secretBytes:])
	for rest := b[idBytes+secretBytes+sha256.Size:]; len(rest) > 0; {
		n := int(rest[0])
		if n == 0 || n >= len(rest) || len(c.Origins) == maxInCode {
			return Code{}, fault.New(op, fault.Invalid, "the code lists no valid addresses")
		}
		c.Origins, rest = append(c.Origins, string(rest[1:1+n])), rest[1+n:]
	}
	if len(c.Origins) == 0 {
		return Code{}, fault.New(op, fault.Invalid, "the code lists no origin")
	}
	return c, nil
}

// decode returns the bytes of a code without its checksum, nil if that is wrong. It ignores what
// follows the code, such as the flags of a pasted command.
func decode(text string) []byte {
	text = strings.ToUpper(text)
	head, err := codeText.DecodeString(text[:min(len(text), codeText.EncodedLen(5))])
	if err != nil || len(head) < header {
		return nil
	}
	length := int(binary.BigEndian.Uint16(head[1:]))
	chars := codeText.EncodedLen(length)
	if length < header+idBytes+secretBytes+sha256.Size+checkLength || chars > len(text) {
		return nil
	}
	b, err := codeText.DecodeString(text[:chars])
	if err != nil {
		return nil
	}
	body := b[:length-checkLength]
	if crc32.ChecksumIEEE(body) != binary.BigEndian.Uint32(b[len(body):]) {
		return nil
	}
	return body
}
