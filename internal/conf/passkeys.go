package conf

import (
	"net"
	"net/url"
	"strings"
)

// PasskeysOff, as origin.passkey_domain, turns passkeys off.
const PasskeysOff = "off"

// PasskeyDomain returns the domain to which viewers' passkeys belong. If there is none, it says why.
func (c Config) PasskeyDomain() (domain, missing string) {
	o := c.Origin
	host, noHost := o.StudioPasskeyDomain()
	switch {
	case o.PasskeyDomain == PasskeysOff:
		return "", "origin.passkey_domain is off"
	case o.Claims.KeyFile == "":
		return "", "origin.claims.key_file is not set, so there are no claim links"
	case host == "":
		return "", noHost
	case o.PasskeyDomain != "" && !UnderDomain(o.PublicURL, o.PasskeyDomain):
		return "", "origin.public_url is not under origin.passkey_domain"
	case o.PasskeyDomain != "":
		return o.PasskeyDomain, ""
	case UnderDomain(o.PublicURL, c.Cluster.Zone):
		return c.Cluster.Zone, ""
	}
	return host, ""
}

// StudioPasskeyDomain returns the domain to which members' passkeys belong. If there is none, it says why.
func (o Origin) StudioPasskeyDomain() (domain, missing string) {
	u, err := url.Parse(o.PublicURL)
	switch {
	case err != nil || u.Hostname() == "":
		return "", "origin.public_url is not set"
	case net.ParseIP(u.Hostname()) != nil:
		return "", "origin.public_url has an IP address, but passkeys need a name"
	}
	return strings.ToLower(u.Hostname()), ""
}

// UnderDomain reports whether the host of a URL is a domain, or a name below it.
func UnderDomain(address, domain string) bool {
	u, err := url.Parse(address)
	return err == nil && domain != "" && strings.HasSuffix("."+strings.ToLower(u.Hostname()), "."+domain)
}
