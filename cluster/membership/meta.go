package membership

import (
	"math"
	"net/netip"
	"slices"

	"github.com/hashicorp/memberlist"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Upper limits of Busy and Weight, which are percentages.
const (
	maxBusy    = 100
	fullWeight = 100
)

// encodeMeta encodes what a node tells others about itself, at most memberlist.MetaMaxSize bytes.
func encodeMeta(n model.Node) ([]byte, error) {
	m := &v1.NodeMeta{
		Region: n.Region, Incarnation: n.Incarnation,
		ActorAddr: n.ActorAddr, PeerUrl: n.PeerURL, PublicUrl: n.PublicURL, Version: n.Version, Draining: n.Draining, Busy: uint32(n.Busy),
		CertifiedUnixSeconds: n.CertifiedAt, WeightReduction: uint32(fullWeight - n.Weight), NoHttp3: n.NoHTTP3, Trial: string(n.Trial),
		Latitude: hundredths(n.Location.Latitude), Longitude: hundredths(n.Location.Longitude),
		Database: uint64(n.Database.ID), PromotedUnixMillis: n.Database.PromotedAt, Replica: n.Database.Replica,
		Site: n.Site, Uncertified: n.Uncertified, Release: thisRelease,
	}
	for _, a := range n.Public {
		m.PublicAddresses = append(m.PublicAddresses, a.Unmap().AsSlice())
	}
	for _, r := range n.Roles {
		m.Roles = append(m.Roles, string(r))
	}
	for _, c := range n.Chains {
		m.Chains = append(m.Chains, uint64(c))
	}
	b, err := proto.Marshal(m)
	if err != nil {
		return nil, fault.As("cluster/membership.New", fault.Invalid, err)
	}
	if len(b) > memberlist.MetaMaxSize {
		return nil, fault.New("cluster/membership.New", fault.TooLarge,
			"node metadata (addresses, roles, chains) is %d bytes, limit %d", len(b), memberlist.MetaMaxSize)
	}
	return b, nil
}

// decodeMeta decodes what a node tells about itself. Roles that this release does not know are left
// out.
func decodeMeta(name model.NodeName, b []byte) (model.Node, error) {
	const op = "cluster/membership.decodeMeta"
	if name == "" || len(b) > memberlist.MetaMaxSize {
		return model.Node{}, fault.New(op, fault.Invalid, "metadata of node %q is %d bytes, limit %d", name, len(b), memberlist.MetaMaxSize)
	}
	var m v1.NodeMeta
	if err := proto.Unmarshal(b, &m); err != nil {
		return model.Node{}, fault.As(op, fault.Invalid, err)
	}
	n := model.Node{
		Name: name, Region: m.GetRegion(), Incarnation: m.GetIncarnation(),
		ActorAddr: m.GetActorAddr(), PeerURL: m.GetPeerUrl(), PublicURL: m.GetPublicUrl(), Version: m.GetVersion(), Draining: m.GetDraining(), Busy: int(min(m.GetBusy(), maxBusy)),
		CertifiedAt: m.GetCertifiedUnixSeconds(), Weight: fullWeight - int(min(m.GetWeightReduction(), fullWeight)), NoHTTP3: m.GetNoHttp3(),
		Trial:    model.TrialStage(m.GetTrial()),
		Location: model.Location{Latitude: float64(m.GetLatitude()) / 100, Longitude: float64(m.GetLongitude()) / 100},
		Database: model.Database{ID: model.DatabaseID(m.GetDatabase()), PromotedAt: m.GetPromotedUnixMillis(), Replica: m.GetReplica()},
		Site:     m.GetSite(), Uncertified: m.GetUncertified(),
	}
	for _, b := range m.GetPublicAddresses() {
		if a, ok := netip.AddrFromSlice(b); ok {
			n.Public = append(n.Public, a)
		}
	}
	for _, r := range m.GetRoles() {
		if role := model.Role(r); slices.Contains(model.Roles(), role) {
			n.Roles = append(n.Roles, role)
		}
	}
	for _, c := range m.GetChains() {
		n.Chains = append(n.Chains, model.ChainID(c))
	}
	return n, nil
}

func hundredths(degrees float64) int32 { return int32(math.Round(degrees * 100)) }
