package backup

import (
	"context"
	"time"
)

// A new revision is looked for every revisionCheck, which gathers changes that are made together. It prompts at most one
// backup in promptGap. Backups expire by their age, so these push no older one out.
const revisionCheck, promptGap = time.Minute, 10 * time.Minute

// awaitDue returns when the next backup is due, or false when ctx ends.
func (s *Service) awaitDue(ctx context.Context) bool {
	var regular, check <-chan time.Time
	if s.cfg.Every > 0 && s.IsOn() {
		regular = time.After(s.wait())
		check = time.Tick(revisionCheck)
	}

	for {
		select {
		case <-ctx.Done():
			return false
		case <-regular:
			return true
		case <-s.asked:
			return true
		case <-check:
		}

		if time.Since(s.promptedAt) >= promptGap && s.lacksRevision() {
			s.promptedAt = time.Now()
			return true
		}
	}
}

// wait returns the time until the next backup.
func (s *Service) wait() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.failed != "":
		return min(s.retry, s.cfg.Every) // 0 after a restart, which may have brought the repair
	case s.status.Last != nil && s.status.Last.Ended.Before(time.Now().Add(maxSkew)): // otherwise the clock was ahead
		return max(0, time.Until(s.status.Last.Ended.Add(s.cfg.Every)))
	}
	return 0
}

// lacksRevision reports whether the last backup is from before the current revision.
func (s *Service) lacksRevision() bool {
	current := s.revision()

	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failed == "" && s.last.Revision != current // a failure has its own retries
}

func (s *Service) revision() int {
	if s.cfg.Revision == nil {
		return 0
	}
	return s.cfg.Revision()
}
