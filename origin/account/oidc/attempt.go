package oidc

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"encoding/json"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// AttemptLife is how long somebody may take at the provider.
const AttemptLife = 10 * time.Minute

// Purpose is what an attempt is for. With its zero value, a member signs in.
type Purpose struct {
	Invitation string `json:"invitation,omitempty"` // the code of an invitation or a recovery link
	Member     string `json:"member,omitempty"`     // the id of a member who links an account
}

// attempt is what the browser keeps, sealed, while it is at the provider.
type attempt struct {
	Purpose
	BeganAt  time.Time `json:"began_at"`
	State    string    `json:"state"`
	Nonce    string    `json:"nonce"`
	Verifier string    `json:"verifier"` // for PKCE
	// Prompted is true if the provider was told to ask the person, instead of relying on its own session.
	Prompted bool `json:"prompted,omitempty"`
}

func aeadOf(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

func (p *Provider) seal(a attempt) (string, error) {
	const op = "origin/account/oidc.seal"
	plain, err := json.Marshal(a)
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	aead, err := aeadOf(p.cfg.Keys.All()[0].Bytes)
	if err != nil {
		return "", fault.Wrap(op, err)
	}
	return base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, plain, []byte(p.cfg.Issuer))), nil
}

// open returns an attempt that was sealed here and has not expired.
func (p *Provider) open(text string) (a attempt, ok bool) {
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return a, false
	}

	now := p.cfg.Now()
	for _, key := range p.cfg.Keys.All() {
		aead, err := aeadOf(key.Bytes)
		if err != nil {
			continue
		}
		plain, err := aead.Open(nil, nil, sealed, []byte(p.cfg.Issuer))
		if err == nil && json.Unmarshal(plain, &a) == nil {
			return a, key.Accepts(a.BeganAt, now) && now.Before(a.BeganAt.Add(AttemptLife))
		}
	}
	return a, false
}
