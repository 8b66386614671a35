package emaillogin_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
)

// Customers' passes are at these wallets. If this test fails, mend the code, not the vectors.
func TestWalletsOfAddressesNeverChange(t *testing.T) {
	s := open(t)
	for _, c := range []struct {
		email, wallet string
		spellings     []string
	}{
		{ida, "0xa3f2da737120962d08cf3edb2a582d5efa96866e",
			[]string{"IDA@Yard.Example", " ida@yard.example\n", "\u202aida@yard.example\u202c", "ida@ｙard.example"}},
		{"ida+course@yard.example", "0xe5d91fc084f1f6670efc077514ccc48de8133dbd", nil},
		{"i.da@yard.example", "0x9fce5ea0ae8229d29d254fc8a2f615ccc9bf64e9", nil},
		{"jürgen@bücher.example", "0x5d1e8dec63b7aca503eca1e8afb8897a3bdfef42", []string{"JU\u0308RGEN@BÜCHER.example", "jürgen@xn--bcher-kva.example"}},
		{"i\u0307da@yard.example", "0xbc0e57bb56623573b41f2beffd64f943ccc48257", []string{"İda@yard.example"}},
		{"kai@straße.example", "0x32c18e8f04f8ff90076b077b9e0115d3d2d633c5", []string{"\u212aai@straße.example"}},
		{"kai@strasse.example", "0xddc06fcd4b492c761c6567dc81d738c75963d78b", nil},
	} {
		for _, typed := range append(c.spellings, c.email) {
			a, err := s.AccountOf(typed)
			if err != nil || a.Email != c.email || a.Wallet.String() != c.wallet {
				t.Errorf("%q is %q at %s (%v), want %q at %s", typed, a.Email, a.Wallet, err, c.email, c.wallet)
			}
		}
	}
}

var notAddresses = []string{"", "ida", "ida@yard", "Ida <ida@yard.example>", "ida@yard.example,uwe@yard.example",
	"ida@yard.example\r\nBcc: uwe@yard.example", `"uwe@yard.example"@evil.example`, strings.Repeat("a", 300) + "@yard.example"}

func TestOnlyOneBareAddressHasAnAccount(t *testing.T) {
	s := open(t)
	for _, typed := range notAddresses {
		if a, err := s.AccountOf(typed); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%q: %q, %v", typed, a.Email, err)
		}
	}
}

// Devices store the normalized address, and derive the wallet from that.
func FuzzNormalizedAddressHasTheSameAccount(f *testing.F) {
	for _, seed := range append(notAddresses, "İDA@BÜCHER.example", "ida@xn--bcher-kva.example", "J\u030c@yard.example") {
		f.Add(seed)
	}

	s := open(f)
	f.Fuzz(func(t *testing.T, typed string) {
		a, err := s.AccountOf(typed)
		if err != nil {
			return
		}
		if again, err := s.AccountOf(a.Email); err != nil || again.Wallet != a.Wallet {
			t.Errorf("%q is %q, which is %q (%v)", typed, a.Email, again.Email, err)
		}
	})
}
