package admission

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxSleep is how long after its certificate expired an edge can be readmitted.
	maxSleep = 365 * 24 * time.Hour
	// maxReservedNames is the number of temporary nodes from which new machines get the names of expired edges. Machines
	// that never return would otherwise fill the registry.
	maxReservedNames = 1000
)

func onlyEdge(roles []model.Role) bool { return slices.Equal(roles, []model.Role{model.EdgeRole}) }

// edgeCodes returns the reusable invitations with which an edge could join now.
func (s *Service) edgeCodes() []Invitation {
	if err := s.revokeExposedCodes(); err != nil {
		s.logUnrevoked(err)
		return nil
	}
	now := time.Now()
	return slices.DeleteFunc(s.registry.All().Invitations, func(i Invitation) bool {
		return !i.Reusable || !onlyEdge(i.Roles) || !i.open(now) || s.Backed != nil && !s.Backed(i)
	})
}

// mayWake reports whether a node may get a new certificate although its last one has expired. With a reusable code, an
// operator has chosen to admit the edges of a region unattended.
func (s *Service) mayWake(n Node, codes []Invitation) bool {
	return onlyEdge(n.Roles) && !s.removed(n) && time.Since(time.UnixMilli(n.ExpiresAt)) < maxSleep &&
		slices.ContainsFunc(codes, func(i Invitation) bool { return i.Region == "" || i.Region == n.Region })
}

// revokeExposedCodes revokes the reusable codes with which removed edges had joined. Whoever has such a machine has
// its code, and could otherwise rejoin under another name and get the new secrets.
func (s *Service) revokeExposedCodes() error {
	for _, n := range s.registry.All().Nodes {
		if n.Code == "" || !s.removed(n) {
			continue
		}
		i, ok := s.registry.Invitation(n.Code)
		if !ok || !i.open(time.Now()) {
			continue
		}
		i.Revoked = true
		if _, err := s.registry.Merge(Records{Invitations: []Invitation{i}}); err != nil {
			return err
		}
		s.Log.Warn("reusable code revoked, because an edge that joined with it was removed", zap.String("invitation", i.ID), zap.String("peer", string(n.Name)))
	}
	return nil
}

func (s *Service) logUnrevoked(err error) {
	if err != nil {
		s.Log.Error("reusable code of a removed edge not revoked", zap.Error(err))
	}
}
