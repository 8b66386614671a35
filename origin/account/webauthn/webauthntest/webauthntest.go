// Package webauthntest has a member's passkey in software, together with the browser around it.
package webauthntest

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/big"
	"net/url"
	"slices"

	"github.com/go-webauthn/webauthn/protocol/webauthncbor"

	"github.com/streamgate/streamgate/origin/account/webauthn"
)

// The flags of the authenticator data (WebAuthn, 6.1).
const (
	Present   = 0x01
	Verified  = 0x04
	Synced    = 0x18
	hasNewKey = 0x40
)

// Passkey signs what it is asked to. Its methods panic if the system has no random numbers.
type Passkey struct {
	ID      []byte
	Flags   byte
	Counter uint32
	InFrame bool // the browser says that the page is in another one

	private crypto.Signer
	public  map[int]any // in COSE format
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// New makes a synced passkey with a P-256 key.
func New() *Passkey {
	private := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	point := must(private.PublicKey.Bytes())
	return &Passkey{ID: []byte(rand.Text()), Flags: Present | Verified | Synced, private: private,
		public: map[int]any{1: 2, 3: -7, -1: 1, -2: point[1:33], -3: point[33:]}}
}

// NewRSA makes a passkey as older versions of Windows Hello do.
func NewRSA() *Passkey {
	private := must(rsa.GenerateKey(rand.Reader, 2048))
	return &Passkey{ID: []byte(rand.Text()), Flags: Present | Verified, private: private,
		public: map[int]any{1: 3, 3: -257, -1: private.N.Bytes(), -2: big.NewInt(int64(private.E)).Bytes()}}
}

// begin returns the client data and the authenticator data for a page, whose host is the relying party.
func (p *Passkey) begin(kind, page string, challenge webauthn.Bytes, flags byte) (client, authenticator []byte) {
	client = fmt.Appendf(nil, `{"type":"webauthn.%s","challenge":%q,"origin":%q,"crossOrigin":%t}`, kind, challenge, page, p.InFrame)
	domain := sha256.Sum256([]byte(must(url.Parse(page)).Hostname()))
	return client, binary.BigEndian.AppendUint32(append(domain[:], flags), p.Counter)
}

// Create answers navigator.credentials.create on a page.
func (p *Passkey) Create(page string, challenge webauthn.Bytes) webauthn.Registration {
	client, data := p.begin("create", page, challenge, p.Flags|hasNewKey)
	data = append(data, make([]byte, 16)...) // the model of the authenticator
	data = binary.BigEndian.AppendUint16(data, uint16(len(p.ID)))
	data = slices.Concat(data, p.ID, must(webauthncbor.Marshal(p.public)))
	object := map[string]any{"fmt": "none", "attStmt": map[string]any{}, "authData": data}
	return webauthn.Registration{ID: p.ID, ClientData: client, Attestation: must(webauthncbor.Marshal(object))}
}

// Get answers navigator.credentials.get on a page.
func (p *Passkey) Get(page string, challenge webauthn.Bytes) webauthn.Assertion {
	client, data := p.begin("get", page, challenge, p.Flags)
	clientHash := sha256.Sum256(client)
	digest := sha256.Sum256(slices.Concat(data, clientHash[:]))
	signature := must(p.private.Sign(rand.Reader, digest[:], crypto.SHA256))
	return webauthn.Assertion{ID: p.ID, ClientData: client, AuthenticatorData: data, Signature: signature}
}
