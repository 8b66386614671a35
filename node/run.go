// Package node runs one process of a cluster.
//
// Run opens the components that all nodes share (Base), builds the roles that the node is configured
// for, and starts all services in that order. They stop in reverse order. The roles are in node/watcher,
// node/origin and node/edge. They connect the parts actors, chain, edge and origin, which do not import
// one another. This package imports no role, so a binary links only the roles that its main package
// names.
//
// SIGHUP reloads the configuration (reload.go).
//
// With node.drain_on_stop, a node first moves its viewers to other edges (drain_on_stop.go).
//
// A node joins the cluster in join.go, announces in announce.go that it is draining or at
// capacity, and leaves when it stops. In this_node_removed.go it learns that an operator has
// removed it.
package node

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/actors/rotate/keyring"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/node/damage"
)

// Role is a job that a node can have in the cluster.
type Role struct {
	Name model.Role
	// Build sets the role up on a node and returns its parts. It may open ports and databases.
	// Its services start when all roles are built.
	Build func(context.Context, *Base) (Parts, error)
	// Take, if it is not nil, reports whether the node can have the role now. Otherwise the node joins
	// the cluster without it, and StandBy builds what it does until one of its services ends with
	// ErrChanged.
	Take    func(context.Context, conf.Config, *zap.Logger) (bool, error)
	StandBy func(context.Context, *Base) (Parts, error)
	// Database, if it is not nil, returns the shared database whose lead Take has won.
	Database func() model.Database
	// Settings, if it is not nil, applies settings that the node's data has.
	Settings func(*conf.Config) error
}

// ErrChanged ends a node that starts again at once, because it gains or loses a role or a chain, or becomes
// passive or active.
var ErrChanged = errors.New("the node is changing its roles")

// node is a node with the parts of all its roles.
type node struct {
	*Base
	parts   Parts
	weights weights
}

// Run runs a node until ctx ends or one of its services fails. Roles are the ones in this
// binary, in start order; the configuration selects some of them.
func Run(ctx context.Context, c conf.Config, version string, roles []Role) error {
	first, err := obs.ParseLevel(c.Log.Level)
	if err != nil {
		return err
	}
	level := zap.NewAtomicLevelAt(first)
	log, err := obs.NewLoggerAt(c.Log.Format, level)
	if err != nil {
		return err
	}
	log = log.With(zap.String("node", string(c.Node.Name)))
	defer log.Sync() // fails if stderr is a terminal
	source := conf.SourceOf(ctx)
	for _, w := range source.Warnings {
		log.Warn("unknown variable", zap.String("reason", w))
	}
	for _, w := range source.Ignored {
		log.Warn("settings ignored", zap.String("reason", w))
	}
	settings := newReloader(c, source, log, level)
	unlock, err := lockData(c.Node)
	if err != nil {
		return err
	}
	defer unlock()
	for {
		err = run(ctx, settings, log, version, roles)
		switch {
		case errors.Is(err, ErrChanged) && ctx.Err() == nil:
			log.Info("node restarting", zap.Error(err))
			continue
		case errors.Is(err, ErrChanged):
			return nil
		case err != nil:
			log.Error("node ended", zap.Error(err))
		}
		return err
	}
}

// takeRoles returns the roles that the node can have now, in the configuration too, and those for which
// it stands by.
func takeRoles(ctx context.Context, c *conf.Config, log *zap.Logger, roles []Role) (build []func(context.Context, *Base) (Parts, error), err error) {
	c.Roles = slices.Clone(c.Roles)
	for _, r := range roles {
		if !c.Has(r.Name) {
			continue
		}
		buildRole := r.Build
		if r.Take != nil {
			taken, err := r.Take(ctx, *c, log)
			if err != nil {
				return nil, fmt.Errorf("role %s: %w", r.Name, err)
			}
			if !taken {
				c.Roles = slices.DeleteFunc(c.Roles, func(name model.Role) bool { return name == r.Name })
				buildRole = r.StandBy
			}
		}
		build = append(build, func(ctx context.Context, b *Base) (Parts, error) {
			p, err := buildRole(ctx, b)
			if err != nil {
				err = fmt.Errorf("role %s: %w", r.Name, err)
			}
			return p, err
		})
	}
	return build, nil
}

func sharedDatabase(roles []Role) model.Database {
	for _, r := range roles {
		if r.Database != nil {
			return r.Database()
		}
	}
	return model.Database{}
}

// assemble builds the node and its roles. No service runs yet.
func assemble(ctx context.Context, settings *reloader, log *zap.Logger, version string, roles []Role) (*node, error) {
	c := settings.current()
	if err := checkRoles(c.Roles, roles); err != nil {
		return nil, err
	}
	if err := damage.Find(c).Resolve(log); err != nil { // before anything is opened, so that a refusal changes nothing
		return nil, err
	}

	for _, r := range roles {
		if r.Settings == nil || !c.Has(r.Name) {
			continue
		}
		if err := r.Settings(&c); err != nil {
			return nil, fmt.Errorf("role %s: %w", r.Name, err)
		}
	}

	file := c
	c, err := withStudioSetup(file, log)
	if err != nil {
		return nil, err
	}
	build, err := takeRoles(ctx, &c, log, roles)
	if err != nil {
		return nil, err
	}
	base, parts, err := newBase(ctx, c, log, version, sharedDatabase(roles), settings.lastBuilt)
	if err != nil {
		return nil, err
	}
	base.FileConf = file
	settings.lastBuilt = &c

	for _, build := range build {
		p, err := build(ctx, base)
		parts.Add(p)
		if err != nil && (errors.Is(err, ErrChanged) || ctx.Err() != nil) {
			parts.close(log)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := damage.Remember(file); err != nil { // a node also starts with a full disk
		log.Warn("inventory of the data folder not updated", zap.Error(err))
	}

	n := &node{Base: base, parts: parts}
	n.addReload(settings)
	if err := n.addCommon(); err != nil {
		return nil, err
	}
	for _, check := range n.parts.Checks {
		n.Health.Add(check)
	}
	return n, nil
}

// withStudioSetup adds what owners have entered in the studio.
func withStudioSetup(file conf.Config, log *zap.Logger) (conf.Config, error) {
	if _, err := os.Stat(studio.Path(file)); err == nil && !file.HasStudioSetup() {
		log.Warn("settings ignored", zap.String("reason", "owners have entered settings in the studio, but origin.studio_setup is off"))
	}
	return studio.Effective(file)
}

func run(ctx context.Context, settings *reloader, log *zap.Logger, version string, roles []Role) error {
	n, err := assemble(ctx, settings, log, version, roles)
	if err != nil && ctx.Err() != nil { // the error only reports the interruption
		log.Info("node stopped while starting")
		return nil
	}
	if err != nil {
		return err
	}
	group := n.parts.group(log)
	log.Info("node starting", zap.Any("roles", n.Conf.Roles), zap.String("region", n.Conf.Node.Region), zap.String("version", version))
	ctx, release := n.drainOnStop(ctx, func() time.Duration { return settings.current().Node.DrainOnStop })
	defer release()
	return group.Run(ctx)
}

// checkRoles fails if the configuration names a role that this binary does not have.
func checkRoles(configured []model.Role, built []Role) error {
	for _, name := range configured {
		if !slices.ContainsFunc(built, func(r Role) bool { return r.Name == name }) {
			return fault.At("node.Run", fault.Unsupported, "roles", "this build of streamgate has no role %q", name)
		}
	}
	return nil
}

// addCommon adds the services that every node has and that need the parts of its roles.
func (n *node) addCommon() error {
	p, member := &n.parts, !model.OnlyTranscodes(n.Conf.Roles)
	if member {
		if err := n.addMember(); err != nil {
			return err
		}
	}
	for _, add := range []func() error{n.addTrial, n.addReleases, n.addOrders} {
		if err := add(); err != nil {
			return err
		}
	}
	admin, err := obs.NewAdmin(n.Conf.Admin.Addr, n.Metrics, n.Health.Report)
	if err != nil {
		return fault.As("admin", fault.Unavailable, err)
	}
	n.reportRoles(admin)
	admin.Serve("GET /regions", http.HandlerFunc(n.serveRegions))
	if p.Receipts != nil {
		admin.Serve("GET /receipts", p.Receipts)
	}
	if p.Backups != nil {
		admin.Serve("GET /backups", p.Backups)
		admin.Serve("POST /backups", p.Backups)
	}
	if p.Payments != nil {
		admin.Serve("GET /payments", p.Payments)
	}
	if p.Status != nil {
		admin.Serve("GET /checks", p.Status)
	}
	if p.Migration != nil {
		admin.Serve("GET /migration", p.Migration)
		admin.Serve("POST /migration", p.Migration)
		admin.Serve("DELETE /migration", p.Migration)
	}
	p.AddService("admin", admin.Run)
	p.AddService("restart", n.awaitRestart)
	if member {
		// The last service stops first, so the other nodes stop using this one while it still serves.
		p.OnStop("leave", func() error { n.Members.Leave(); return nil })
	}
	return nil
}

// addMember adds the services of a member of the cluster.
func (n *node) addMember() error {
	p := &n.parts
	if len(p.Feeds) > 0 {
		publisher, err := ledger.NewPublisher(p.Feeds, n.Kit, n.Asker, n.DB.Bucket("publisher"), n.Log, fanout.NewMetrics(n.Metrics))
		if err != nil {
			return err
		}
		p.AddService("publisher", publisher.Run)
	}
	p.AddCheck(n.chainCheck)
	p.AddCheck(n.loadCheck)
	n.explainSteering()
	p.AddService("gossip keys", keyring.NewService(n.Kit, n.Members, n.Log).Run)
	p.AddService("status", operate.NewService(n.Kit, n.status, n.Log).With(func(r *ask.Request) bool {
		return n.TrustSync.Answer(r) || n.SecretsService.Answer(r) || n.Authorities.Answer(r)
	}).WithProgress(n.drainProgress).Run)
	p.AddService("replacement of certificates", func(ctx context.Context) error { return operate.ServeReplacements(ctx, n.Kit, n.replaceCertificate) })
	p.AddService("trust", n.TrustSync.Run)
	p.AddService("drain when removed", n.drainWhenRemoved)
	p.AddService("announcements", func(ctx context.Context) error { return announce(ctx, n.Drain, n.load(), n.Members.Announce, n.Log) })

	if c := n.Conf.Cluster; c.DetectedAddress != "" && c.DetectedAddress == c.AdvertiseHost {
		p.AddService("own address", n.endWhenAddressChanges)
	}
	if n.Admission != nil {
		p.AddService("hosts of new edges", n.askForNewHosts)
		p.AddService("advertised address", n.watchAdvertisedAddress)
		p.AddCheck(n.addressCheck)
	}
	return nil
}
