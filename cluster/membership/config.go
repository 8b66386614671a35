package membership

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Profile is a set of timings. All nodes of a cluster must use the same one.
type Profile string

// The profiles, by distance between nodes. A killed node is noticed after 3.1 to 3.8 s with Edge, and
// after 5.7 to 6.9 s with Geo. Both tolerate a stall of 2.5 s.
const (
	Local Profile = "local" // one machine
	Edge  Profile = "edge"  // one region
	Geo   Profile = "geo"   // the world
)

const (
	// streamTimeout bounds a join with one peer, and so how long Run takes to stop.
	streamTimeout = 2 * time.Second
	// reclaim is how soon a dead node's name may return with another address: at once. With a longer
	// time the restarted node would be refused, and would try again only at the next full exchange of
	// states, after pushPull.
	reclaim  = time.Millisecond
	pushPull = 15 * time.Second
	// resolveTimeout bounds a DNS look-up.
	resolveTimeout = 5 * time.Second
)

// Config configures a node's membership.
type Config struct {
	// Self is how others see this node. Incarnation 0 stands for the current time.
	Self    model.Node
	Profile Profile
	Bind    string // host:port for UDP and TCP; port 0 takes a free one
	// Advertise is the host:port that others use; empty for Bind.
	Advertise string
	Seeds     []string // host:port of nodes to join
	// Keyring is the content of the keyring file: one key per line, base64 of 32 bytes. The first one
	// encrypts, all decrypt. Encryption cannot be turned off.
	Keyring []byte
	// KeepKeyring replaces the keyring file atomically and returns once it is on disk. If nil, changes
	// are lost when the process ends.
	KeepKeyring func([]byte) error `json:"-"`
	// Label is the cluster's name. Packets from other clusters are dropped.
	Label string
	// Trust knows the removed nodes, which appear in no view; nil if there are none.
	Trust Trust `json:"-"`
	// Bootstrap lets the node work alone. The first node of a new cluster needs it; others wait until
	// they have met another node.
	Bootstrap bool
}

// Trust knows which nodes were removed from the cluster.
type Trust interface {
	// Excludes reports whether a node was removed. What the node says about itself is not verified
	// here.
	Excludes(n model.Node) bool
	// Replaced reports whether a replica has been promoted in place of this copy of a database.
	Replaced(d model.Database) bool
	// Refuse is told the result of Members.Outdated whenever that may have changed.
	Refuse(outdated map[model.NodeName]string)
	// Changed returns a channel that is closed when these may give other answers.
	Changed() <-chan struct{}
}

// trustAll is the Trust of a cluster without removed nodes.
type trustAll struct{}

func (trustAll) Excludes(model.Node) bool         { return false }
func (trustAll) Replaced(model.Database) bool     { return false }
func (trustAll) Refuse(map[model.NodeName]string) {}
func (trustAll) Changed() <-chan struct{}         { return nil }

func (c Config) check() error {
	const op = "cluster/membership.New"
	switch {
	case c.Self.Name == "":
		return fault.At(op, fault.Invalid, "name", "node has no name")
	case c.Label == "" || len(c.Label) > memberlist.LabelMaxSize:
		return fault.At(op, fault.Invalid, "label", "cluster label has %d bytes, want 1 to %d", len(c.Label), memberlist.LabelMaxSize)
	case len(c.Seeds) == 0 && !c.Bootstrap:
		return fault.At(op, fault.Invalid, "seeds", "no seeds: a node needs one, or bootstrap if it is the first")
	}
	return nil
}

// memberlist returns the library's configuration.
func (c Config) memberlist(keys *keyring) (*memberlist.Config, error) {
	const op = "cluster/membership.New"
	m := memberlist.DefaultLANConfig()
	switch c.Profile {
	case Local:
		m.ProbeInterval, m.ProbeTimeout, m.GossipInterval = 500*time.Millisecond, 300*time.Millisecond, 50*time.Millisecond
	case Edge:
		m.ProbeInterval, m.ProbeTimeout, m.GossipInterval = 600*time.Millisecond, 400*time.Millisecond, 100*time.Millisecond
	case Geo:
		m.ProbeInterval, m.ProbeTimeout, m.GossipInterval = time.Second, 600*time.Millisecond, 200*time.Millisecond
	default:
		return nil, fault.At(op, fault.Invalid, "profile", "profile %q: want local, edge or geo", c.Profile)
	}
	m.SuspicionMult, m.SuspicionMaxTimeoutMult = 4, 3
	m.PushPullInterval = pushPull
	m.TCPTimeout, m.DeadNodeReclaimTime = streamTimeout, reclaim
	m.EnableCompression = false // packets are small
	m.Name, m.Label = string(c.Self.Name), c.Label
	var err error
	m.Keyring = keys.lib
	if m.BindAddr, m.BindPort, err = resolve(c.Bind); err != nil {
		return nil, fault.At(op, fault.Invalid, "bind", "gossip address %q: %w", c.Bind, err)
	}
	m.AdvertisePort = m.BindPort
	if c.Advertise != "" {
		if m.AdvertiseAddr, m.AdvertisePort, err = resolve(c.Advertise); err != nil {
			return nil, fault.At(op, fault.Invalid, "advertise", "gossip address %q: %w", c.Advertise, err)
		}
	}
	return m, nil
}

// resolve returns the IP address and port of host:port, because memberlist takes no host names.
func resolve(addr string) (string, int, error) {
	if host, _, err := net.SplitHostPort(addr); err == nil && host == "" {
		addr = wildcardAddress() + addr
	}
	all, err := lookup(context.Background(), addr)
	if err != nil {
		return "", 0, err
	}
	i := max(0, slices.IndexFunc(all, func(a netip.AddrPort) bool { return a.Addr().Is4() })) // prefer IPv4: localhost may have both
	return all[i].Addr().String(), int(all[i].Port()), nil
}

// wildcardAddress is the address for listening on all interfaces, with IPv6 and IPv4 if the machine has
// both.
func wildcardAddress() string {
	probe, err := net.ListenPacket("udp", "[::]:0")
	if err != nil {
		return "0.0.0.0"
	}
	probe.Close()
	return "[::]"
}

// lookup returns all addresses of host:port, at least one.
func lookup(ctx context.Context, addr string) ([]netip.AddrPort, error) {
	host, p, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, err
	}
	port, err := strconv.ParseUint(p, 10, 16)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return nil, err
	}
	out := make([]netip.AddrPort, len(ips))
	for i, ip := range ips {
		out[i] = netip.AddrPortFrom(ip.Unmap(), uint16(port))
	}
	return out, nil
}
