package parent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"reflect"
	"syscall"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/handover"
)

const (
	// pollInterval is how often the installed program is looked at, and how long it must have been unchanged.
	pollInterval = time.Second
	// retryInterval is the pause after a failure that may pass, such as a full disk.
	retryInterval = 30 * time.Second
)

// stager copies the installed program into the store whenever it changes.
type stager struct {
	store     *store
	command   command
	installed string
	log       *zap.Logger
	wanted    chan chan struct{} // requests to look at once
	retryAt   time.Time          // zero unless the last attempt should be repeated
	recheckAt time.Time
	checked   *settings // what recheck saw last
}

// settings is the configuration as the parent reads it. It only tells of changes: each release judges for itself.
type settings struct {
	config conf.Config
	err    string
}

// run stages programs until ctx ends.
func (s *stager) run(ctx context.Context) {
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()
	s.store.prune()
	var seen string
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			if now := identify(s.installed); now != seen {
				seen = now // it may still be written
			} else {
				s.scan(ctx, time.Now().After(s.retryAt))
			}
		case done := <-s.wanted:
			s.scan(ctx, time.Until(s.retryAt) < retryInterval-2*pollInterval)
			s.recheck(ctx)
			s.store.prune()
			close(done)
		}
	}
}

// refresh returns when the installed program is staged, or ctx ends.
func (s *stager) refresh(ctx context.Context) {
	done := make(chan struct{})
	select {
	case s.wanted <- done:
	case <-ctx.Done():
	}
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// pending returns an entry for an installed program that is still being copied, so that no rollout overlooks it.
func (s *stager) pending(st *state) []handover.Release {
	if file := identify(s.installed); file == "" || file == st.Installed {
		return nil
	}
	return []handover.Release{{Version: "unknown", StagedAt: time.Now().UTC(), Problem: handover.Unchecked}}
}

// identify returns a text that changes with a file, empty if there is none. Packages set the modification time,
// so it uses the time of the last change of the inode.
func identify(file string) string {
	var st syscall.Stat_t
	if syscall.Stat(file, &st) != nil || st.Mode&syscall.S_IFMT != syscall.S_IFREG {
		return ""
	}
	return fmt.Sprint(st.Ino, st.Size, st.Ctim.Nano())
}

// scan stages the installed program if it has changed. With retry, it also repeats an attempt that failed.
func (s *stager) scan(ctx context.Context, retry bool) {
	file := identify(s.installed)
	if file == "" || file == s.store.get().Installed && (!retry || s.retryAt.IsZero()) {
		return
	}
	defer s.store.prune()
	s.retryAt = time.Time{}
	id, err := s.store.copy(s.installed)
	if identify(s.installed) != file { // the copy may be a mixture
		if s.store.get().byID(id) == nil && id != "" {
			_ = os.Remove(s.store.path(id)) // prune tries again
		}
		return
	}
	p := program{ID: cmp.Or(id, "unreadable")}
	again := err != nil
	if known := s.store.get().byID(id); known != nil && !known.Unusable {
		p = *known
	} else if err != nil {
		err = fmt.Errorf("%s could not be copied: %w", s.installed, err)
	} else if p.Release, err = s.command.describe(ctx, s.store.path(id)); err != nil {
		err = fmt.Errorf("%w. Replace %s with a working release, or with the running one", err, s.installed)
	}
	if ctx.Err() != nil {
		return
	}
	if again || errors.Is(err, context.DeadlineExceeded) {
		s.retryAt = time.Now().Add(retryInterval)
	}
	p.Version, p.StagedAt, p.Problem = cmp.Or(p.Version, "unknown-"+p.ID), time.Now().UTC(), handover.Unchecked
	if err != nil {
		p.Unusable, p.Problem = true, err.Error()
	}
	if s.add(p, file) {
		s.report(ctx, p)
	}
}

// add stores a program, and reports whether it is a candidate for a rollout.
func (s *stager) add(p program, file string) (added bool) {
	s.store.note(func(st *state) {
		st.Installed = file
		same := st.byVersion(p.Version)
		if added = same == nil || !st.inUse(*same); added {
			st.stage(p)
			return
		}
		rebuilt := same.ID != p.ID
		st.withdraw(p)
		if rebuilt {
			s.log.Warn("installed program not staged, because another build of its version is in use: give it a version of its own", zap.String("version", p.Version))
		}
	})
	return added
}

// report checks a new program and logs the result.
func (s *stager) report(ctx context.Context, p program) {
	if !p.Unusable {
		p.Problem = s.check(ctx, p)
	}
	if problem := s.store.get().problem(p); problem == "" {
		s.log.Info("release staged; 'streamgate cluster rollout start' runs it", zap.String("version", p.Version))
	} else if ctx.Err() == nil {
		s.log.Warn("installed release cannot be rolled out", zap.String("version", p.Version), zap.String("reason", problem))
	}
}

// recheck checks all programs again if the configuration has changed. Those with a problem get another try anyway,
// because its cause may be in another file.
func (s *stager) recheck(ctx context.Context) {
	changed := s.reconfigured()
	if !changed && time.Now().Before(s.recheckAt) {
		return
	}
	st := s.store.get()
	for _, p := range st.Programs {
		if (changed || p.Problem != "") && !p.Unusable && !st.inUse(p) {
			s.check(ctx, p)
			s.recheckAt = time.Now().Add(pollInterval)
		}
	}
}

// reconfigured reports whether the configuration may have changed since the last call.
func (s *stager) reconfigured() bool {
	if s.command.read == nil {
		return false
	}
	c, err := s.command.read()
	was, now := s.checked, &settings{config: c}
	if err != nil {
		now.err = err.Error()
	}
	s.checked = now
	return !reflect.DeepEqual(was, now)
}

// check stores and returns a program's problem with the configuration, empty if it has none.
func (s *stager) check(ctx context.Context, p program) (problem string) {
	if err := s.command.check(ctx, s.store.path(p.ID)); err != nil {
		problem = err.Error()
	}
	if problem != p.Problem && ctx.Err() == nil {
		s.store.note(func(st *state) {
			if stored := st.byID(p.ID); stored != nil {
				stored.Problem = problem
			}
		})
	}
	return problem
}
