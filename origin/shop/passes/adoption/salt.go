package adoption

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"github.com/streamgate/streamgate/internal/model"
)

// The contract of a collection knows neither its duration nor its supply. So its salt has both, after 16 random bytes,
// and ends in a signature. These are the offsets. Salts of release 0.5 are random throughout.
const (
	saltLasts     = 16 // 32 bits hold a century
	saltSupply    = 20
	saltSignature = 24 // of only 64 bits, because each guess costs a transaction
)

// SignSalt keeps the random start of a salt, and with it the page id in the code. The signature covers the chain,
// because anybody can repeat a deployment on another.
func SignSalt(key []byte, chain model.ChainID, salt model.Hash, code []byte, t Terms) model.Hash {
	binary.BigEndian.PutUint32(salt[saltLasts:], uint32(t.Lasts))
	binary.BigEndian.PutUint32(salt[saltSupply:], uint32(t.Supply))

	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "salt %d %x %x", uint64(chain), salt[:saltSignature], code)
	copy(salt[saltSignature:], mac.Sum(nil))
	return salt
}

// termsInSalt returns the terms of a deployment, if this origin has signed its salt.
func termsInSalt(key []byte, chain model.ChainID, d model.PassDeployment) (_ Terms, isSigned bool) {
	t := Terms{
		Lasts:  int64(binary.BigEndian.Uint32(d.Salt[saltLasts:])),
		Supply: uint64(binary.BigEndian.Uint32(d.Salt[saltSupply:])),
	}

	if want := SignSalt(key, chain, d.Salt, d.Code, t); !hmac.Equal(want[:], d.Salt[:]) {
		return Terms{IsGuess: true}, false
	}
	return t, true
}
