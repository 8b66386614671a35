package cli

import (
	"fmt"
	"net/netip"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/weburl"
	"github.com/streamgate/streamgate/internal/textfile"
)

// gossipOffset is the gossip port's distance from --ports.
const gossipOffset = 10

// flagSetting is a setting that a flag of `cluster init` or `join` decides.
type flagSetting struct {
	flag, path   string
	stored, want string
	remedy       string // if an existing node cannot change it
}

func (s flagSetting) variable() string {
	return conf.EnvPrefix + strings.ToUpper(strings.ReplaceAll(s.path, ".", "_"))
}

// withChangedFlags compares the flags with the configuration that an earlier call with the same --data made. It refuses
// a change that the node cannot make, and adds the others to d as variables. As at the first start, a variable that is
// already set takes precedence.
func withChangedFlags(d Deps, cmd *cobra.Command, o NodeOptions, zone string) (Deps, error) {
	if !o.Serve || o.DataDir == "" {
		return d, nil
	}
	file, c := filepath.Join(o.DataDir, "streamgate.yaml"), conf.Default()
	if text, err := textfile.ReadFile(file); err != nil || conf.Parse(text, &c) != nil {
		return d, nil // a new node, or serveExisting reports the fault
	}
	warnOfIdleFlags(d, cmd, c, o)
	for _, s := range flagSettings(c, o, zone) {
		name := s.variable() + "="
		isSet := slices.ContainsFunc(d.Environ, func(v string) bool { return strings.HasPrefix(v, name) && v != name })
		if !cmd.Flags().Changed(s.flag) || s.want == "" || s.want == s.stored || isSet {
			continue
		}
		if s.remedy != "" {
			return d, kit.Usagef("--%s wants %s to be %q, but this node has %q (%s): restore the flag, or %s", s.flag, s.path, s.want, s.stored, file, s.remedy)
		}
		fmt.Fprintf(d.Err, "--%s sets %s to %q; %s has %q\n", s.flag, s.path, s.want, file, s.stored)
		d.Environ = append(slices.Clip(d.Environ), name+s.want)
	}
	return d, nil
}

// flagSettings lists what the flags would write into the configuration c.
func flagSettings(c conf.Config, o NodeOptions, zone string) []flagSetting {
	const rejoin = "remove the node (streamgate cluster remove), delete its folder and invite it again"
	list := func(all []string) string { return strings.Join(all, ",") }
	var geoIP []string
	for _, file := range o.GeoIPFiles {
		if path, err := filepath.Abs(file); err == nil {
			geoIP = append(geoIP, path)
		}
	}
	out := []flagSetting{
		{"name", "node.name", string(c.Node.Name), o.Name, rejoin},
		{"domain", "cluster.zone", c.Cluster.Zone, strings.ToLower(strings.Trim(zone, ".")), "make a new cluster: the certificates of all nodes name the zone"},
		{"region", "node.region", c.Node.Region, o.Region, ""},
		{"location", "node.location", c.Node.Location, o.Location, ""},
		{"geoip", "dns.geoip_files", list(c.DNS.GeoIPFiles), list(geoIP), ""},
		{"public-address", "node.public_addresses", list(c.Node.PublicAddresses), list(o.PublicAddresses), ""},
	}
	if model.OnlyTranscodes(c.Roles) { // nobody connects to it
		return out
	}
	if at := strings.LastIndex(c.Cluster.GossipAddr, ":"); o.Ports != 0 {
		want := c.Cluster.GossipAddr[:at+1] + strconv.Itoa(o.Ports+gossipOffset)
		out = append(out, flagSetting{"ports", "cluster.gossip_addr", c.Cluster.GossipAddr, want, "leave it out and change the addresses in that file"})
	}
	out = append(out, advertiseSettings(c, o)...)
	isFirstOrigin := c.Cluster.Bootstrap && c.Has(model.OriginRole) // `cluster init` gives the URL to the origin
	switch public := weburl.Base(o.PublicURL); {
	case c.Has(model.EdgeRole) && !isFirstOrigin:
		s := flagSetting{"public-url", "edge.public_url", c.Edge.PublicURL, public, ""}
		if conf.DomainOf(s.stored) != conf.DomainOf(s.want) { // origins fix where viewers sign in when an edge joins
			s.remedy = rejoin
		}
		out = append(out, s)
	case c.Has(model.OriginRole):
		out = append(out, flagSetting{"public-url", "origin.public_url", c.Origin.PublicURL, public, ""})
	}
	return out
}

// advertiseSettings lists the settings that follow --advertise.
func advertiseSettings(c conf.Config, o NodeOptions) []flagSetting {
	host := flagSetting{"advertise", "cluster.advertise_host", c.Cluster.AdvertiseHost, o.Advertise, ""}
	was, _ := netip.ParseAddr(host.stored)
	now, notIP := netip.ParseAddr(host.want)
	if was.IsLoopback() && !now.IsLoopback() {
		host.remedy = "leave it out and change the addresses in that file: the node listens only on loopback"
	}
	out, moved := []flagSetting{host}, c.Cluster
	moved.AdvertiseHost = o.Advertise
	if own := slices.Index(c.Cluster.Origins, c.Cluster.Advertised(c.Cluster.PeerAddr)); own >= 0 && o.Advertise != "" {
		origins := slices.Clone(c.Cluster.Origins)
		origins[own] = moved.Advertised(moved.PeerAddr)
		out = append(out, flagSetting{"advertise", "cluster.origins", strings.Join(c.Cluster.Origins, ","), strings.Join(origins, ","), ""})
	}
	if notIP == nil && len(o.PublicAddresses) == 0 && slices.Equal(c.Node.PublicAddresses, []string{host.stored}) {
		out = append(out, flagSetting{"advertise", "node.public_addresses", host.stored, host.want, ""})
	}
	return out
}
