package backup

import "github.com/streamgate/streamgate/internal/fault"

// Choice is how a site stands towards backups, until one succeeds.
type Choice string

// The choices.
const (
	Expected Choice = ""         // the site sells, and should have backups
	Awaited  Choice = "awaited"  // the site is new, and takes no live payment yet
	Declined Choice = "declined" // an owner wants to sell without backups
)

// Choice returns the site's. It is Expected for nil.
func (s *Service) Choice() Choice {
	if s == nil {
		return Expected
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	return s.choice
}

// Decline lets the site sell without backups.
func (s *Service) Decline() error {
	const op = "origin/transfer/backup.Decline"
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.cfg.Open != nil && s.last.ID != "" {
		return fault.New(op, fault.Conflict, "this site makes backups: turn them off first")
	}
	if err := s.put(choiceKey, Declined); err != nil {
		return fault.Wrap(op, err)
	}
	s.choice = Declined
	return nil
}

// choose needs s.mu, unless nobody else knows s.
func (s *Service) choose(c Choice) {
	if s.choice != c {
		s.choice = c
		s.store(choiceKey, c)
	}
}
