package node

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/obs/health"
)

// Reloadable is a part of a node whose settings can change while it runs.
type Reloadable struct {
	Settings []string // paths, such as log.level
	// Prepare is called if one of the settings has changed. It checks them without any effect, and returns the function
	// that applies them. That is only called if all parts accept the new configuration.
	Prepare func(conf.Config) (apply func() error, err error)
	// Refresh, if it is not nil, rereads the part's files at every reload.
	Refresh func() error
}

// OnReload lets a part follow the configuration. Call it while the node is built. Base.Conf never changes, and
// settings that no part follows need a restart.
func (b *Base) OnReload(r Reloadable) { b.reloadable = append(b.reloadable, r) }

// reloader rereads the configuration on request. It outlasts the restarts that change a node's roles. Safe for
// concurrent use, but only one goroutine may reload.
type reloader struct {
	source conf.Source
	log    *zap.Logger
	level  zap.AtomicLevel
	// read is the source's content at the start, with the changes applied since. It differs from running in what flags
	// override.
	read conf.Config
	// lastBuilt has what the roles were last built with; nil before the first time.
	lastBuilt *conf.Config

	mu      sync.Mutex // guards the rest
	running conf.Config
	pending []string // changed settings that need a restart
	failed  bool     // the last reload was rejected
}

func newReloader(c conf.Config, source conf.Source, log *zap.Logger, level zap.AtomicLevel) *reloader {
	log = log.WithOptions(zap.AddStacktrace(zap.DPanicLevel)) // its errors are mistakes in files, not in the program
	r := &reloader{source: source, log: log, level: level, read: c, running: c}
	if source.Read != nil {
		if read, err := source.Read(); err == nil {
			r.read = read
		}
	}
	return r
}

// current returns the settings that are in effect.
func (r *reloader) current() conf.Config {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.running
}

// run reloads on each request until ctx ends. A request from before the call is not lost.
func (r *reloader) run(ctx context.Context, parts []Reloadable) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-r.source.Reload:
			r.reload(parts)
		}
	}
}

func (r *reloader) reload(parts []Reloadable) {
	for _, p := range parts {
		if p.Refresh == nil {
			continue
		}
		if err := p.Refresh(); err != nil {
			r.log.Error("files not reloaded; the old ones stay in use", zap.String("error", plain(err)))
		}
	}
	applied, pending, err := r.apply(parts)
	r.mu.Lock()
	if r.failed = err != nil; !r.failed {
		r.pending = pending
	}
	r.mu.Unlock()
	if err != nil {
		r.log.Error("configuration not reloaded; the old one stays in effect", zap.String("error", plain(err)))
		return
	}
	// Only names are logged, because a value such as an RPC URL can contain a secret.
	r.log.Info("configuration reloaded", zap.Strings("applied", applied))
	if len(pending) > 0 {
		r.log.Warn("changed settings need a restart", zap.Strings("settings", pending))
	}
}

// plain returns the text of an error without its operations. Unlike fault.Detail, it keeps the file and the setting.
func plain(err error) string {
	text := err.Error()
	for e := (*fault.Error)(nil); errors.As(err, &e); err = e.Err {
		if e.Op != "" {
			text = strings.ReplaceAll(text, e.Op+": ", "")
		}
	}
	return text
}

// quotedURL matches a value in an error that may be a URL with a key or a password.
var quotedURL = regexp.MustCompile(`"[^"\s]*[/@?][^"]*"`)

// apply reads the configuration, and returns which changed settings are in effect and which are not. After an error
// nothing has changed.
func (r *reloader) apply(parts []Reloadable) (applied, pending []string, err error) {
	read, err := r.source.Read()
	if err != nil {
		return nil, nil, errors.New(quotedURL.ReplaceAllString(plain(err), `"…"`))
	}
	changed, next := conf.Changed(r.read, read), r.current()
	next.Adopt(read, changed...)
	type step struct {
		settings []string
		apply    func() error
	}
	var steps []step
	for _, p := range parts {
		s := step{settings: slices.DeleteFunc(slices.Clone(p.Settings), func(path string) bool { return !slices.Contains(changed, path) })}
		if len(s.settings) == 0 {
			continue
		}
		if s.apply, err = p.Prepare(next); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", strings.Join(s.settings, ", "), err)
		}
		steps = append(steps, s)
	}
	for _, s := range steps {
		if err := s.apply(); err != nil {
			r.log.Error("settings not applied", zap.Strings("settings", s.settings), zap.String("error", plain(err)))
			continue
		}
		applied = append(applied, s.settings...)
	}
	r.read.Adopt(read, applied...)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.running.Adopt(read, applied...)
	return applied, conf.Changed(r.read, read), nil
}

// check warns while the node does not run with what the last reload found, because whoever sends a signal gets no answer.
func (r *reloader) check() (out []health.Reason) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.failed {
		out = append(out, health.Reason{Code: "reload-failed", Says: "the last reload found an invalid configuration, so the old one stays in effect",
			Fix: "The log and 'streamgate doctor' name the error. Correct it and reload again, or the next start fails", Warning: true})
	}
	if len(r.pending) > 0 {
		out = append(out, health.Reason{Code: "restart-needed", Says: "changed settings are not in effect: " + strings.Join(r.pending, ", "),
			Fix: "Restart the node", Warning: true})
	}
	return out
}
