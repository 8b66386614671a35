package backup

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
)

// IsOn reports whether the service has a destination. It is false for nil.
func (s *Service) IsOn() bool {
	if s == nil {
		return false
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	return s.cfg.Open != nil
}

// MoveTo stops the running backup, and begins one at a destination, as in ServiceConfig. With nil, backups end.
func (s *Service) MoveTo(place string, open func(context.Context) (*Archive, error)) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	isElsewhere := place != s.cfg.Place // or else only the credentials are new
	s.cfg.Place, s.cfg.Open = place, open
	s.failed, s.retry = "", 0
	s.abort()
	s.exportInterval()
	s.ask()
	if !isElsewhere {
		return nil
	}

	// Otherwise a backup at the former destination would make this one look fine.
	s.last, s.status.Last = lastBackup{}, nil
	if err := s.cfg.State.Delete([]byte(failureKey)); err != nil {
		return fault.Wrap("origin/transfer/backup.MoveTo", err)
	}
	return fault.Wrap("origin/transfer/backup.MoveTo", s.cfg.State.Delete([]byte(lastKey)))
}

// exportInterval keeps the alert for late backups quiet while there is no destination. It needs s.mu.
func (s *Service) exportInterval() {
	if s.cfg.Open == nil {
		s.metrics.every.Set(0)
		return
	}
	s.metrics.every.Set(s.cfg.Every.Seconds())
}
