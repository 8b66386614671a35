package webauthn_test

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/account/webauthn/webauthntest"
)

const page = "https://yard.example"

// forgetful accepts every nonce. origin/api tests replays with the real store.
type forgetful struct{}

func (forgetful) Consume(context.Context, string, time.Time) error { return nil }

func verifier(t testing.TB, key byte, now *time.Time) *webauthn.Verifier {
	v, err := webauthn.New(webauthn.Config{URL: page, Keys: secret.Fixed(bytes.Repeat([]byte{key}, 32)), Nonces: forgetful{},
		Now: func() time.Time { return *now }})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestChallengeWorksForTenMinutesAtItsOrigin(t *testing.T) {
	now, p := time.Unix(1e9, 0), webauthntest.New()
	v := verifier(t, 1, &now)
	credential, err := v.Register(t.Context(), p.Create(page, v.Challenge()))
	if err != nil || credential.Domain != "yard.example" || credential.DeviceBound {
		t.Fatalf("%+v, %v", credential, err)
	}
	signed := p.Get(page, v.Challenge())
	if err := verifier(t, 2, &now).Confirm(t.Context(), signed, credential); fault.KindOf(err) != fault.Forbidden {
		t.Errorf("at another origin: %v", err)
	}
	now = now.Add(10*time.Minute - time.Second)
	if err := v.Confirm(t.Context(), signed, credential); err != nil {
		t.Errorf("in the last second: %v", err)
	}
	now = now.Add(time.Second)
	if err := v.Confirm(t.Context(), signed, credential); fault.KindOf(err) != fault.Forbidden {
		t.Errorf("after ten minutes: %v", err)
	}
}

func TestContradictoryBackupFlagsLockNobodyOut(t *testing.T) {
	const backedUpButNotEligible = 0x10

	now := time.Unix(1e9, 0)
	v := verifier(t, 1, &now)
	p := webauthntest.New()
	p.Flags = webauthntest.Present | webauthntest.Verified | backedUpButNotEligible

	credential, err := v.Register(t.Context(), p.Create(page, v.Challenge()))
	if err != nil {
		t.Fatal(err)
	}
	if err := v.Confirm(t.Context(), p.Get(page, v.Challenge()), credential); err != nil {
		t.Error(err)
	}
}

func FuzzForeignBytesSignNobodyIn(f *testing.F) {
	now, p := time.Now(), webauthntest.New()
	v := verifier(f, 1, &now)
	made, byStranger := p.Create(page, v.Challenge()), webauthntest.New().Get(page, v.Challenge())
	credential, err := v.Register(f.Context(), made)
	if err != nil {
		f.Fatal(err)
	}
	f.Add([]byte(made.ClientData), []byte(made.Attestation), []byte{})
	f.Add([]byte(byStranger.ClientData), []byte(byStranger.AuthenticatorData), []byte(byStranger.Signature))
	f.Fuzz(func(t *testing.T, client, data, signature []byte) {
		_, _ = v.Register(t.Context(), webauthn.Registration{ID: p.ID, ClientData: client, Attestation: data}) // must not panic
		a := webauthn.Assertion{ID: p.ID, ClientData: client, AuthenticatorData: data, Signature: signature}
		if v.Confirm(t.Context(), a, credential) == nil {
			t.Error("accepted")
		}
	})
}
