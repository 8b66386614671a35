package zonekey

import (
	"bytes"
	"crypto"
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

// The key and the records of RFC 6605, 6.1, in PKCS #8.
const exampleKey = `-----BEGIN PRIVATE KEY-----
MEECAQAwEwYHKoZIzj0CAQYIKoZIzj0DAQcEJzAlAgEBBCAZTpKdD8677ELlG6a4
hQi4lm15dPbPQ7+iTWzfwS3qZA==
-----END PRIVATE KEY-----
`

func TestRecordsOfTheExampleInTheStandard(t *testing.T) {
	path := filepath.Join(t.TempDir(), "zone.key")
	if err := os.WriteFile(path, []byte(exampleKey), 0o600); err != nil {
		t.Fatal(err)
	}
	k, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	const want = "example.net. IN DS 55648 13 2 B4C8C1FE2E7477127B27115656AD6256F424625BF5C1E2770CE6D6E37DF61D17"
	if got := k.DS("example.net"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestKeyFileIsNeverOverwritten(t *testing.T) {
	path := filepath.Join(t.TempDir(), "zone.key")
	k, err := Create(path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Create(path); fault.KindOf(err) != fault.Invalid {
		t.Errorf("second key: %v", err)
	}
	again, err := Read(path)
	if err != nil || again.DS("video.test.") != k.DS("Video.Test") {
		t.Errorf("read another key: %v", err)
	}
	if info, _ := os.Stat(path); info.Mode().Perm() != 0o600 {
		t.Errorf("mode %v", info.Mode())
	}
}

func TestServersMakeTheSameSignatures(t *testing.T) {
	k, err := New()
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256([]byte("answer"))
	a, errA := k.Sign(nil, sum[:], crypto.SHA256)
	b, errB := k.Sign(nil, sum[:], crypto.SHA256)
	if errA != nil || errB != nil || !bytes.Equal(a, b) {
		t.Errorf("%v, %v, %x and %x", errA, errB, a, b)
	}
}

func TestOtherKeysAreRejected(t *testing.T) {
	for text, want := range map[string]string{
		"": "no PEM block",
		"-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g\n-----END PRIVATE KEY-----\n": "ECDSA P-256",
	} {
		path := filepath.Join(t.TempDir(), "zone.key")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Read(path); fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
