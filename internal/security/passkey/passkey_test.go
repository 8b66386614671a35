package passkey_test

import (
	"bytes"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
)

// node/origin compares Verify with the contract.
func FuzzOnlyTheSignatureItselfIsAccepted(f *testing.F) {
	key, hash := passkeytest.New(), model.Hash{1}
	signature := key.Assert("https://video.example", hash).Signature()
	for at := range signature {
		f.Add(uint16(at), []byte{1}, false)
		f.Add(uint16(at), []byte{}, true)
	}
	f.Add(uint16(0), []byte{}, false)
	f.Fuzz(func(t *testing.T, at uint16, flip []byte, cut bool) {
		changed := slices.Clone(signature)
		for i, bits := range flip {
			changed[(int(at)+i)%len(changed)] ^= bits
		}
		if cut {
			changed = changed[:int(at)%len(changed)]
		}
		if _, ok := passkey.Verify(key.Account(), hash, changed); ok != bytes.Equal(changed, signature) {
			t.Errorf("accepted: %v", ok)
		}
	})
}

func TestKeyMustBeOnTheCurve(t *testing.T) {
	for key, valid := range map[passkey.Key]bool{passkeytest.New().Key: true, {1}: false, {}: false} {
		text, _ := key.MarshalText()
		if err := new(passkey.Key).UnmarshalText(text); (err == nil) != valid {
			t.Errorf("%s: %v", text, err)
		}
	}
}
