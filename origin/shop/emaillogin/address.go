package emaillogin

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/idna"
	"golang.org/x/text/unicode/norm"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Customers' passes are at the wallets that this file derives. Its results must never change: see the test's vectors.

// DeriveKey returns Config.Key for an origin's master key.
func DeriveKey(master []byte) ([]byte, error) {
	key, err := hkdf.Key(sha256.New, master, nil, "streamgate email accounts", sha256.Size)
	return key, fault.Wrap("origin/shop/emaillogin.DeriveKey", err)
}

// Account is an email address and its wallet.
type Account struct {
	Email  string // normalized
	Wallet model.Wallet
	signer passkey.Signer
}

// Recipient returns the account as one of passes.
func (a Account) Recipient() passes.Recipient {
	return passes.Recipient{Wallet: a.Wallet, Passkey: passes.Credential{Key: a.signer.Key}, IsAccount: true, Email: a.Email}
}

// AccountOf returns the account of an address, which proves nothing. It fails with Invalid if no email can be sent there.
func (s *Service) AccountOf(typed string) (Account, error) {
	const op = "origin/shop/emaillogin.AccountOf"
	address := normalize(typed)
	ascii, err := relay.Address(address)
	if err != nil || len(ascii) > walletlist.MaxEmail || !walletlist.IsEmail(address) {
		return Account{}, fault.At(op, fault.Invalid, "/email", "want one email address")
	}

	for attempt := range byte(8) { // each fails with a chance of 2^-32
		mac := hmac.New(sha256.New, s.cfg.Key)
		mac.Write(append([]byte{attempt}, ascii...))
		if signer, err := passkey.NewSigner(mac.Sum(nil)); err == nil {
			return Account{Email: address, Wallet: signer.Account(), signer: signer}, nil
		}
	}
	return Account{}, fault.New(op, fault.Internal, "no key could be derived")
}

// normalize returns the address that stands for all spellings of one. Codes go to that and never to what was typed, so
// whoever owns a look-alike mailbox gets none.
func normalize(typed string) string {
	// Addresses that are copied from contacts or chats come with invisible marks.
	typed = strings.TrimFunc(typed, func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) })
	at := strings.LastIndexByte(typed, '@')
	if at < 0 || len(typed) > 2*walletlist.MaxEmail {
		return ""
	}

	domain, err := idna.Lookup.ToUnicode(typed[at+1:])
	if err != nil {
		return ""
	}

	// strings.ToLower would make İ an i, which is another letter.
	local := strings.ReplaceAll(norm.NFC.String(typed[:at]), "İ", "i\u0307")
	return norm.NFC.String(strings.ToLower(local)) + "@" + domain
}

// secretBytes has 160 bits, and leaves base32 no spare ones.
const secretBytes = 20

var alphabet = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567")

// newToken returns a secret for a link or a cookie, and the hash that is stored. It names its account's row.
func newToken(w model.Wallet) (token string, hash model.Hash) {
	secret := make([]byte, secretBytes)
	_, _ = rand.Read(secret) // never fails
	raw := slices.Concat(w[:], secret)
	return alphabet.EncodeToString(raw), sha256.Sum256(raw)
}

func readToken(token string) (w model.Wallet, hash model.Hash, isValid bool) {
	raw, err := alphabet.DecodeString(token)
	if err != nil || len(raw) != len(w)+secretBytes {
		return w, hash, false
	}
	return model.Wallet(raw), sha256.Sum256(raw), true
}
