package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/machine"
)

const dnsCheck = "DNS"

// sharedByProvider has addresses behind a provider's NAT (RFC 6598).
var sharedByProvider = netip.MustParsePrefix("100.64.0.0/10")

// checkNames checks that the names of the node's certificate lead to this machine.
func checkNames(ctx context.Context, c conf.Config) (found []cli.Finding) {
	own := ownAddresses(c.Node)
	for _, name := range c.PublicNames() {
		lookup, cancel := context.WithTimeout(ctx, answerWithin)
		answers, err := net.DefaultResolver.LookupNetIP(lookup, "ip", name+".") // the dot turns search domains off
		cancel()
		found = append(found, judgeName(name, answers, err, own))
	}
	return found
}

// warnOfWrongNames is checkNames for a site that exists, which may have got a balancer in front of it since.
func warnOfWrongNames(ctx context.Context, c conf.Config) []cli.Finding {
	if !c.SharesPort() || c.Cluster.Zone != "" {
		return nil
	}

	var found []cli.Finding
	for _, f := range checkNames(ctx, c) {
		if !f.OK {
			found = append(found, warn(f.Check, f.Fix, "%s", f.Says))
		}
	}
	return found
}

// ownAddresses returns those at which others may reach this machine, the configured ones first.
func ownAddresses(n conf.Node) (own []netip.Addr) {
	for _, text := range n.PublicAddresses {
		if a, err := netip.ParseAddr(text); err == nil {
			own = append(own, a)
		}
	}
	own = append(own, machine.Addresses()...)
	return slices.DeleteFunc(own, func(a netip.Addr) bool { return !a.IsGlobalUnicast() })
}

// judgeName fails only where the answers must be wrong. Otherwise the authority decides, which sees them from outside.
func judgeName(name string, answers []netip.Addr, lookup error, own []netip.Addr) cli.Finding {
	const delay = ". Resolvers may keep the old answer for some minutes"
	target := "this server's public address"
	public := slices.IndexFunc(own, isPublicIPv4)
	if public >= 0 {
		target = own[public].String()
	}

	if dns, is := errors.AsType[*net.DNSError](lookup); is && dns.IsNotFound {
		return bad(dnsCheck, fmt.Sprintf("at your DNS provider, add an A record for %s with %s", name, target)+delay, "%s has no address", name)
	}
	if lookup != nil {
		return bad(dnsCheck, fmt.Sprintf("check /etc/resolv.conf, and that %s has an A record with %s", name, target), "%v", lookup)
	}

	result := good(dnsCheck, "%s leads to this server", name)
	for _, a := range answers {
		a = a.Unmap()
		switch {
		case slices.Contains(own, a):
		case !a.IsGlobalUnicast(): // many providers put the server's name into /etc/hosts
			result = warn(dnsCheck, "make sure that its A record has "+target, "%s is %s on this server, so its record cannot be checked", name, a)
		case isPublicIPv4(a) && public < 0: // behind NAT, as in most clouds
			result = warn(dnsCheck, "make sure that this is "+target, "%s leads to %s, which cannot be checked behind NAT", name, a)
		case a.Is6(): // authorities and browsers try IPv6 first
			return bad(dnsCheck, "delete the AAAA record of "+name+", or give it this server's IPv6 address"+delay,
				"%s leads to %s, which is not this server", name, a)
		default:
			fix := fmt.Sprintf("give %s one A record, with %s, and turn off your DNS provider's proxy%s. "+
				"If %s is forwarded here, name it with --public-address (node.public_addresses)", name, target, delay, a)
			return bad(dnsCheck, fix, "%s leads to %s, which is not this server", name, a)
		}
	}
	return result
}

func isPublicIPv4(a netip.Addr) bool {
	return a.Is4() && !a.IsPrivate() && !sharedByProvider.Contains(a)
}
