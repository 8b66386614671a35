package membership

import (
	"regexp"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// thisRelease is NodeMeta.release of this program.
const thisRelease = 7

// MinimumRelease is the oldest release that can run in one cluster with this one.
const MinimumRelease = "0.6"

// olderVersion matches the versions of the releases before MinimumRelease: a number, or a commit if the build was given
// none. Such a build of 0.6 is called 0.5.0.N.gCOMMIT, which must not match.
var olderVersion = regexp.MustCompile(`^v?0\.[1-5]\.\d+$|0865a91|e36438b|e75aa8b|289a53d|243422b`)

// isOutdated reports whether a node's metadata is that of a release before MinimumRelease. Those and 0.6 differ only
// in their versions.
func isOutdated(meta []byte) bool {
	var m v1.NodeMeta
	return proto.Unmarshal(meta, &m) == nil && m.GetRelease() == 0 && olderVersion.MatchString(m.GetVersion())
}

// Outdated returns the versions of the running nodes that are older than MinimumRelease. They count as Gone.
func (m *Members) Outdated() map[model.NodeName]string {
	versions := map[model.NodeName]string{}
	for _, g := range m.Gone() {
		if g.Outdated {
			versions[g.Name] = g.Version
		}
	}
	return versions
}

// refuse notes an outdated node, and reports whether that is news.
func (s *state) refuse(n model.Node, addr string) (isNew bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if was := s.gone[n.Name]; was.Outdated && was.Incarnation == n.Incarnation {
		return false
	}

	s.gone[n.Name] = goneNode{Gone{Node: n, Since: time.Now(), Outdated: true}, addr}
	delete(s.nodes, n.Name) // it may have been downgraded
	delete(s.addrs, n.Name)
	s.signal()
	return true
}
