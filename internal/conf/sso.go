package conf

import (
	"cmp"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
)

// GoogleIssuer is the issuer of all Google accounts, private ones included.
const GoogleIssuer = "https://accounts.google.com"

// entraForAnyTenant matches addresses of Microsoft Entra ID that have no fixed issuer.
var entraForAnyTenant = regexp.MustCompile(`(?i)^https://login\.microsoftonline\.[a-z]+/(common|organizations|consumers)(/|$)`)

// SSO is the OpenID Connect provider with which the team signs in. It is off without an issuer.
type SSO struct {
	Issuer           string `yaml:"issuer,omitempty" env:"ISSUER"`
	ClientID         string `yaml:"client_id,omitempty" env:"CLIENT_ID"`
	ClientSecretFile string `yaml:"client_secret_file,omitempty" env:"CLIENT_SECRET_FILE"`
	Name             string `yaml:"name,omitempty" env:"NAME"`                     // on the button
	RequiredClaim    string `yaml:"required_claim,omitempty" env:"REQUIRED_CLAIM"` // as in hd=example.org
	CAFile           string `yaml:"ca_file,omitempty" env:"CA_FILE"`               // for a private certificate
	// Required refuses the wallets and passkeys of all members.
	Required bool `yaml:"required,omitempty" env:"REQUIRED"`
}

// IsOn reports whether there is a provider.
func (s SSO) IsOn() bool { return s.Issuer != "" }

// Label returns what the studio calls the provider.
func (s SSO) Label() string {
	u, err := url.Parse(s.Issuer)
	if err != nil {
		return s.Name
	}
	return cmp.Or(s.Name, u.Hostname())
}

// Claim splits RequiredClaim. Both parts are empty if there is none.
func (s SSO) Claim() (name, value string) {
	name, value, _ = strings.Cut(s.RequiredClaim, "=")
	name = strings.TrimSpace(name)
	if name == "hd" { // Google writes the domain in lower case
		value = strings.ToLower(value)
	}
	return name, strings.TrimSpace(value)
}

// IsSecureURL reports whether an address uses HTTPS, or stays on this machine.
func IsSecureURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil {
		return false
	}

	ip, _ := netip.ParseAddr(u.Hostname()) // a name gives the zero value, which is not loopback
	isLocal := ip.IsLoopback() || u.Hostname() == "localhost"
	return u.Scheme == "https" || (u.Scheme == "http" && isLocal)
}

func (v *validator) sso(o Origin) {
	const issuer = "origin.sso.issuer"
	s := o.SSO
	if !s.IsOn() {
		v.require(s == SSO{}, issuer, "missing, want the provider's address, such as %s", GoogleIssuer)
		return
	}

	isPlain := !strings.ContainsAny(s.Issuer, "?#")
	v.require(IsSecureURL(s.Issuer) && isPlain, issuer, "want an https:// address without a query, such as %s", GoogleIssuer)
	v.require(!strings.Contains(s.Issuer, "/.well-known/"), issuer, "want only the part before /.well-known/")
	v.require(!entraForAnyTenant.MatchString(s.Issuer), issuer, "want your own tenant: https://login.microsoftonline.com/TENANT_ID/v2.0")

	v.require(s.ClientID != "", "origin.sso.client_id", "missing")
	v.require(s.ClientSecretFile != "", "origin.sso.client_secret_file", "missing")
	v.require(o.PublicURL != "", "origin.public_url", "missing: origin.sso sends people back to it")

	name, value := s.Claim()
	isPair := name != "" && value != ""
	v.require(s.RequiredClaim == "" || isPair, "origin.sso.required_claim", "%q: want NAME=VALUE, such as hd=example.org", s.RequiredClaim)
}
