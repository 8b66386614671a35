package backup

import (
	"context"
	"time"
)

// revisionCheck is how often a new revision is looked for. It gathers changes that are made together, and leaves most of
// a minute for the backup.
const revisionCheck = 15 * time.Second

// Prompt has a backup made soon, even if the origin restarts first. Call it after a change that a restore must not undo.
// It does nothing for nil.
func (s *Service) Prompt() {
	if !s.IsOn() {
		return
	}

	s.prompting.Lock()
	defer s.prompting.Unlock()
	s.prompts++
	s.store(promptsKey, s.prompts)
}

// awaitDue returns when the next backup is due, and whether only a new revision calls for it.
func (s *Service) awaitDue(ctx context.Context) (isPrompt bool, _ error) {
	var regular, check <-chan time.Time
	if s.cfg.Every > 0 && s.IsOn() {
		regular = time.After(s.wait())
		check = time.Tick(revisionCheck)
	}

	for {
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-regular:
			return false, nil
		case <-s.asked:
			return false, nil
		case <-check:
		}

		if s.lacksRevision() {
			return true, nil
		}
	}
}

// wait returns the time until the next regular backup.
func (s *Service) wait() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.failed != "":
		return min(s.retry, s.cfg.Every) // 0 after a restart, which may have brought the repair
	case s.last.ID != "" && s.last.regularEnd().Before(time.Now().Add(maxSkew)): // otherwise the clock was ahead
		return max(0, time.Until(s.last.regularEnd().Add(s.cfg.Every)))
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
	s.prompting.Lock()
	defer s.prompting.Unlock()

	if s.cfg.Revision == nil {
		return s.prompts
	}
	return s.prompts + s.cfg.Revision()
}
