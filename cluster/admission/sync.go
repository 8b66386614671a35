package admission

import (
	"context"
	"crypto/sha256"
	"net/http"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/exchange"
)

// newReplicator connects the registry to those of the other origins.
func (s *Service) newReplicator() exchange.Replicator[Records] {
	transport := &http.Transport{TLSClientConfig: s.Certs.ClientOf(model.OriginRole), DisableKeepAlives: true}
	return exchange.Replicator[Records]{
		Peers: exchange.Peers{Origins: s.cluster.Origins, Changed: s.cluster.Changed, HTTP: &http.Client{Transport: transport}},
		Path:  "/admission/records", LimitBytes: maxRecords, Merge: s.registry.Merge, Log: s.Log,
	}
}

// exchange answers another origin: it merges what that one sends. An origin that sends nothing asks
// for everything.
func (s *Service) exchange(in Records) (Records, error) {
	if len(in.Nodes) == 0 && len(in.Invitations) == 0 && in.ChainsSetAt == 0 {
		return s.registry.All(), nil
	}
	return s.registry.Merge(in)
}

// Run keeps the registries of all origins the same until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	return s.replicator.Run(ctx, func() {
		s.logUnrevoked(s.revokeExposedCodes())
		if err := s.registry.Prune(time.Now()); err != nil {
			s.Log.Warn("old invitations not deleted", zap.Error(err))
		}
	})
}

func sortNewestFirst(all []Invitation) {
	slices.SortStableFunc(all, func(a, b Invitation) int { return b.CreatedAt.Compare(a.CreatedAt) })
}

func fingerprint(der []byte) [sha256.Size]byte { return sha256.Sum256(der) }
