package conf

import (
	"fmt"
	"strings"
	"testing"
)

func TestSSOSettingsThatCannotWorkAreRefused(t *testing.T) {
	issuer := func(address string) func(*Origin) { return func(o *Origin) { o.SSO.Issuer = address } }
	for name, c := range map[string]struct {
		change func(*Origin)
		want   string // empty if it is valid
	}{
		"off":                    {func(o *Origin) { o.SSO = SSO{} }, ""},
		"a tenant":               {issuer("https://login.microsoftonline.com/8eaef023-2b34-4da1-9baa-8bc8c9d6a490/v2.0"), ""},
		"loopback":               {issuer("http://[::1]:8080/realms/staff"), ""},
		"plain HTTP":             {issuer("http://localhost.example/realms/staff"), "want an https://"},
		"no scheme":              {issuer("accounts.google.com"), "want an https://"},
		"the discovery document": {issuer("https://id.example/.well-known/openid-configuration"), "before /.well-known/"},
		"any tenant":             {issuer("https://login.microsoftonline.com/Common/v2.0"), "your own tenant"},
		"required, but off":      {func(o *Origin) { o.SSO = SSO{Required: true} }, "origin.sso.issuer"},
		"no secret":              {func(o *Origin) { o.SSO.ClientSecretFile = "" }, "origin.sso.client_secret_file"},
		"no address to return":   {func(o *Origin) { o.PublicURL = "" }, "origin.public_url"},
		"only a domain":          {func(o *Origin) { o.SSO.RequiredClaim = "example.org" }, "NAME=VALUE"},
	} {
		o := Origin{PublicURL: "https://studio.example", SSO: SSO{Issuer: GoogleIssuer, ClientID: "studio", ClientSecretFile: "secret"}}
		c.change(&o)

		var v validator
		v.sso(o)
		got := fmt.Sprint(v.faults)
		if (len(v.faults) == 0) != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: %s", name, got)
		}
	}
}
