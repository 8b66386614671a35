package webhook

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/origin/media/crypt"
)

// The lengths of a webhook's two secrets, which are stored one after the other.
const (
	hmacBytes = 32
	seedBytes = ed25519.SeedSize
)

// keys are the secrets of a webhook. The receiver has the first one and the public part of the second.
type keys []byte

func newKeys() keys { return crypt.Random(hmacBytes + seedBytes) }

func (k keys) private() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(k[hmacBytes:]) }

// secret returns the text that the receiver needs for HMAC signatures.
func (k keys) secret() string { return "whsec_" + base64.StdEncoding.EncodeToString(k[:hmacBytes]) }

// public returns the text that the receiver needs for ed25519 signatures.
func (k keys) public() string {
	return "whpk_" + base64.StdEncoding.EncodeToString(k.private().Public().(ed25519.PublicKey))
}

// sign returns the value of the header webhook-signature: an HMAC (v1) with the secret, one with each replaced
// secret, and an ed25519 signature (v1a).
func (k keys) sign(id string, at time.Time, body []byte, replaced [][]byte) string {
	text := append([]byte(id+"."+strconv.FormatInt(at.Unix(), 10)+"."), body...)
	var out string
	for _, secret := range append([][]byte{k[:hmacBytes]}, replaced...) {
		mac := hmac.New(sha256.New, secret)
		mac.Write(text)
		out += "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil)) + " "
	}
	return out + "v1a," + base64.StdEncoding.EncodeToString(ed25519.Sign(k.private(), text))
}
