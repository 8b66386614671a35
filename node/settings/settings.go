// Package settings carries out what owners enter in the studio: it tests an entry, stores it (internal/conf/studio), and
// hands it to the running node. An entry that fails its test changes nothing.
//
// Providers, limits, the mail server and the bucket are replaced in place. The list of chains shapes every role, so a
// change of it restarts the roles, while the node's public ports stay open.
package settings

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// testWithin bounds the test of an entry, so that its result arrives before the request's deadline.
const testWithin = 22 * time.Second

// Node is the running origin.
type Node interface {
	// Nodes asks all nodes for their status.
	Nodes(context.Context) ([]api.NodeFacts, error)
	// IsLive reports whether a show is running.
	IsLive() bool
	// WhyNeeded says what must change before a chain can be removed; empty if nobody would lose by that.
	WhyNeeded(model.ChainID) string
	SiteName() string
	// Refusal is not nil on a restored copy that is passive.
	Refusal() error

	// Store keeps the settings durably.
	Store(studio.Settings) error
	// UseChains, UseMail and UseBackups apply a part of the effective configuration. UseChains gets the same chains
	// as the node has.
	UseChains(conf.Config) error
	UseMail(conf.Config) error
	UseBackups(conf.Config) error
	// Backups keeps the owners' choice to go without them.
	Backups() *backup.Service
	// Restart builds the node's roles again. It does not wait.
	Restart()
}

// Service implements setup.Service. Safe for concurrent use.
type Service struct {
	file conf.Config
	node Node

	changing   sync.Mutex // held for a whole change, with its test
	saved      atomic.Pointer[studio.Settings]
	restarting atomic.Bool
}

var _ setup.Service = (*Service)(nil)

// New takes the configuration as its file has it, and the settings with which the node was built.
func New(file conf.Config, saved studio.Settings, node Node) *Service {
	s := &Service{file: file, node: node}
	s.saved.Store(&saved)
	return s
}

// Effective returns the configuration that is in use.
func (s *Service) Effective() conf.Config { return s.saved.Load().Apply(s.file) }

// change is one edit of the settings.
type change struct {
	// edit changes a copy. It must not modify what its pointers lead to.
	edit func(*studio.Settings) error
	// test may be nil. It gets the configuration with the new entry in effect, even if the file overrides that entry.
	test func(context.Context, conf.Config) error
	use  func(conf.Config) error
}

func (s *Service) carryOut(ctx context.Context, c change) error {
	const op = "node/settings.carryOut"
	if !s.file.Origin.StudioSetup {
		return fault.New(op, fault.Conflict, "this site is set up in its configuration file: the operator must set origin.studio_setup first")
	}
	if err := s.node.Refusal(); err != nil { // the tests send an email, and write to the bucket
		return fault.Wrap(op, err)
	}
	if !s.changing.TryLock() {
		return fault.New(op, fault.Conflict, "another change is being tested: try again in a moment")
	}
	defer s.changing.Unlock()
	if s.restarting.Load() {
		return fault.New(op, fault.Unavailable, "the last change is being applied: try again in a moment")
	}

	next := *s.saved.Load()
	next.Chains = slices.Clone(next.Chains)
	if err := c.edit(&next); err != nil {
		return err
	}

	effective := next.Apply(s.file)
	if err := checkStart(effective); err != nil {
		return fault.New(op, fault.Invalid, "this does not fit the configuration file: %s", fault.Detail(err))
	}
	if c.test != nil {
		testing, cancel := context.WithTimeout(ctx, testWithin)
		defer cancel()
		if err := c.test(testing, next.Apply(withoutOverrides(s.file))); err != nil {
			return err
		}
	}

	needsRestart := !haveSameChains(s.Effective(), effective)
	if needsRestart && s.node.IsLive() {
		return fault.New(op, fault.Conflict, "a show is live, and its encoder would be disconnected: add or remove the chain after its end")
	}

	next.ChangedAt = laterThan(next.ChangedAt)
	if err := s.node.Store(next); err != nil {
		return fault.Wrap(op, err)
	}
	s.saved.Store(&next)

	if needsRestart {
		s.restarting.Store(true)
		s.node.Restart()
		return nil
	}
	return fault.Wrap(op, c.use(effective))
}

// laterThan returns the time of a change. The newest settings win among origins, whose clocks may differ.
func laterThan(last time.Time) time.Time {
	if now := time.Now().UTC(); now.After(last) {
		return now
	}
	return last.Add(time.Millisecond)
}

// checkStart fails if the node could not start with a configuration. Its owner could not undo that in the studio.
func checkStart(c conf.Config) error {
	if err := c.Validate(); err != nil {
		return err
	}

	for _, chain := range c.Chains {
		if _, err := chains.New(chains.Config(chain)); err != nil {
			return err
		}
	}
	return checkPayingKey(c.Origin.Claims.KeyFile)
}

// withoutOverrides leaves everything to the studio that it can set.
func withoutOverrides(file conf.Config) conf.Config {
	file.Chains = slices.Clone(file.Chains)
	for i := range file.Chains {
		file.Chains[i].RPC = nil
	}

	file.Origin.Mail = conf.Mail{}
	file.Backup.URL = ""
	return file
}

// errOverridden refuses an entry that would have no effect.
func errOverridden(setting string) error {
	return fault.New("node/settings", fault.Conflict, "the configuration file sets %s, and overrides the studio: "+
		"change it there, or send force to save this entry for when it is removed from the file", setting)
}

func invalid(field, format string, args ...any) error {
	return fault.At("node/settings", fault.Invalid, field, format, args...)
}

// unwrap removes the space and the quotes that people paste with a URL or a key.
func unwrap(text string) string {
	return strings.TrimFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`"'“”`, r) })
}

// hide removes secrets from a server's words.
func hide(text string, secrets ...string) string {
	for _, secret := range secrets {
		if secret != "" {
			text = strings.ReplaceAll(text, secret, "…")
		}
	}
	return text
}
