package conf_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestSecondAdminIsAnAddressThatSomebodyCanHave(t *testing.T) {
	privateKey := "0x" + strings.Repeat("ab", 32)
	for text, valid := range map[string]bool{
		"": true,
		"0x70997970C51812dc3A010C7d01b50e0d17dc79C8": true,
		"0x70997970C51812dc3A010C7d01b50e0d17dc79C9": false, // a typing mistake
		"0x0000000000000000000000000000000000000000": false,
		privateKey: false,
	} {
		admin, err := conf.Claims{Admin: text}.SecondAdmin()
		repeatsText := err != nil && strings.Contains(err.Error(), text)
		if (err == nil) != valid || admin.IsZero() == (valid && text != "") || repeatsText {
			t.Errorf("%q: %v, %v", text, admin, err)
		}
	}
}
