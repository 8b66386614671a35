package session

import "github.com/streamgate/streamgate/internal/model"

// CurrentGrant returns the grant of a session on this edge, with its latest proof, or nil if it has none.
func (s *Service) CurrentGrant(id model.SessionID) *model.Grant {
	if e := s.index.find(id); e != nil {
		return e.grant.Load()
	}
	return nil
}
