// Package webauthn checks the passkeys of members: that one was created for the studio, and that one has signed a
// challenge on the studio's own page. It stores nothing but used challenges.
//
// It ignores the signature counter and changes of the backup flags, which password managers get wrong
// (docs/decisions/0104-members-passkeys.md). Viewers' passkeys are wallets; see internal/security/passkey.
package webauthn

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/protocol/webauthncose"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// maxKeyBytes has room for an RSA key of 4,096 bits. The library limits ids to 1,023 bytes.
const maxKeyBytes = 600

// Bytes are base64url in JSON, as browsers write the id of a credential.
type Bytes = protocol.URLEncodedBase64

// Credential is the public part of a passkey.
type Credential struct {
	ID        Bytes  `json:"id"`
	PublicKey Bytes  `json:"public_key"` // in COSE format
	Domain    string `json:"domain"`     // the relying party
	// DeviceBound is true if the passkey could not be synced when it was created.
	DeviceBound bool `json:"device_bound,omitempty"`
}

// Registration is the result of navigator.credentials.create.
type Registration struct {
	ID          Bytes `json:"credential_id"`
	ClientData  Bytes `json:"client_data"`
	Attestation Bytes `json:"attestation"`
}

// Assertion is the result of navigator.credentials.get.
type Assertion struct {
	ID                Bytes `json:"credential_id"`
	ClientData        Bytes `json:"client_data"`
	AuthenticatorData Bytes `json:"authenticator_data"`
	Signature         Bytes `json:"signature"`
}

// Nonces remembers what was used; *catalog.Catalog implements it.
type Nonces interface {
	// Consume fails with Conflict for a nonce that was used or has expired.
	Consume(ctx context.Context, nonce string, expires time.Time) error
}

// Config configures a Verifier.
type Config struct {
	// URL is the studio's address without a path. Its host is the relying party.
	URL string
	// Unavailable says why this origin cannot have passkeys. If it is set, the Verifier refuses everything.
	Unavailable string
	Keys        *secret.Keys // sign challenges; only origins that share Nonces may share them
	Nonces      Nonces
	Now         func() time.Time // nil for time.Now
}

// Verifier issues challenges and checks the answers. Safe for concurrent use.
type Verifier struct {
	cfg    Config
	domain string
}

// New creates a Verifier.
func New(cfg Config) (*Verifier, error) {
	u, err := url.Parse(cfg.URL)
	if err != nil || cfg.Keys == nil || cfg.Nonces == nil || (u.Hostname() == "" && cfg.Unavailable == "") {
		return nil, fault.New("origin/account/webauthn.New", fault.Invalid, "URL, Keys or Nonces is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	return &Verifier{cfg, strings.ToLower(u.Hostname())}, nil
}

// Site returns the relying party, and the only address at which its passkeys work.
func (v *Verifier) Site() (domain, address string) { return v.domain, v.cfg.URL }

// Available fails with Conflict if the origin's name does not allow passkeys.
func (v *Verifier) Available() error {
	if v.cfg.Unavailable == "" {
		return nil
	}
	return fault.New("origin/account/webauthn", fault.Conflict, "members cannot use passkeys here: %s", v.cfg.Unavailable)
}

// algorithms are those that the studio asks for. Older versions of Windows Hello have only RSA.
func algorithms() []protocol.CredentialParameter {
	var all []protocol.CredentialParameter
	for _, a := range []webauthncose.COSEAlgorithmIdentifier{webauthncose.AlgES256, webauthncose.AlgEdDSA, webauthncose.AlgRS256} {
		all = append(all, protocol.CredentialParameter{Type: protocol.PublicKeyCredentialType, Algorithm: a})
	}
	return all
}

// What the library is asked to check.
const (
	allowFrames       = false
	needsVerification = true // a fingerprint, a face or a PIN
	needsPresence     = true
)

func credentialWith(id Bytes) protocol.PublicKeyCredential {
	named := protocol.Credential{ID: id.String(), Type: string(protocol.PublicKeyCredentialType)}
	return protocol.PublicKeyCredential{Credential: named, RawID: id}
}

// ignoreBackupState keeps the library from refusing a passkey that says it is synced but cannot be. The signature is
// checked against the raw bytes, which stay as they are.
func ignoreBackupState(parsed *protocol.AuthenticatorData) {
	parsed.Flags &^= protocol.FlagBackupState
}

// Register returns a passkey that was created on the studio's page, and uses up its challenge.
func (v *Verifier) Register(ctx context.Context, r Registration) (Credential, error) {
	const op = "origin/account/webauthn.Register"
	if err := v.Available(); err != nil {
		return Credential{}, err
	}
	raw := protocol.CredentialCreationResponse{PublicKeyCredential: credentialWith(r.ID)}
	raw.AttestationResponse.ClientDataJSON = r.ClientData
	raw.AttestationResponse.AttestationObject = r.Attestation
	made, err := raw.Parse()
	if err != nil {
		return Credential{}, refusal(op, fault.Invalid, err)
	}
	// Any make of authenticator is welcome, so its certificates are not even read.
	object := &made.Response.AttestationObject
	object.Format = string(protocol.AttestationFormatNone)
	object.AttStatement = nil
	ignoreBackupState(&object.AuthData)

	challenge := made.Response.CollectedClientData.Challenge
	_, err = made.Verify(ctx, challenge, v.domain, []string{v.cfg.URL}, nil, nil, protocol.TopOriginExplicitVerificationMode,
		allowFrames, needsVerification, needsPresence, nil, algorithms(), protocol.AttestationPolicy{}, protocol.SignaturePolicy{})
	if err != nil {
		return Credential{}, refusal(op, fault.Forbidden, err)
	}
	key := object.AuthData.AttData.CredentialPublicKey
	if _, err := webauthncose.ParsePublicKey(key); err != nil || len(key) > maxKeyBytes {
		return Credential{}, fault.New(op, fault.Invalid, "the passkey's public key is damaged, or longer than %d bytes", maxKeyBytes)
	}
	if err := v.useChallenge(ctx, challenge); err != nil {
		return Credential{}, err
	}
	return Credential{ID: r.ID, PublicKey: key, Domain: v.domain, DeviceBound: !object.AuthData.Flags.HasBackupEligible()}, nil
}

// Confirm fails unless a passkey has signed a challenge on the studio's page. It uses up the challenge.
func (v *Verifier) Confirm(ctx context.Context, a Assertion, by Credential) error {
	const op = "origin/account/webauthn.Confirm"
	if err := v.Available(); err != nil {
		return err
	}
	raw := protocol.CredentialAssertionResponse{PublicKeyCredential: credentialWith(a.ID)}
	raw.AssertionResponse.ClientDataJSON = a.ClientData
	raw.AssertionResponse.AuthenticatorData = a.AuthenticatorData
	raw.AssertionResponse.Signature = a.Signature
	signed, err := raw.Parse()
	if err != nil {
		return refusal(op, fault.Invalid, err)
	}
	ignoreBackupState(&signed.Response.AuthenticatorData)

	// An edge may share the domain, and can fetch a challenge. Only the page's address tells its assertions from ours.
	challenge := signed.Response.CollectedClientData.Challenge
	err = signed.Verify(challenge, v.domain, "", []string{v.cfg.URL}, nil, nil, protocol.TopOriginExplicitVerificationMode,
		allowFrames, needsVerification, needsPresence, by.PublicKey, protocol.SignaturePolicy{})
	if err != nil {
		return refusal(op, fault.Forbidden, err)
	}
	return v.useChallenge(ctx, challenge)
}

// refusal words an error of the library, which quotes the request.
func refusal(op string, kind fault.Kind, err error) error {
	reason := err.Error()
	if detailed, ok := errors.AsType[*protocol.Error](err); ok {
		reason = cmp.Or(detailed.DevInfo, reason)
	}
	return fault.New(op, kind, "the passkey was not accepted: %.200q", reason)
}
