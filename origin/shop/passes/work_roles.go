package passes

import (
	"context"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
)

const (
	// checkRolesEvery is how often the roles of a collection are read while none is missing. Otherwise they are read
	// again like any step that waits.
	checkRolesEvery = time.Hour
	// rolesPerRead is how many collections share a call to the provider.
	rolesPerRead = 100
	// The numbers of a chain's two tasks. No pass has them.
	checkRolesTask, grantAdminTask = -1, -2
)

// roleState is what is known about the roles in a collection. It is not stored: each process reads it from the chain.
type roleState struct {
	model.PassRoles
	readAt     time.Time // zero before the first read
	grantError string    // why the second admin could not be added; empty if that has not failed

	// The profile is read with the roles, because whoever has the key can change both.
	comparedWith   profile
	profileChanges string
}

// isDue reports whether the roles should be read.
func (r roleState) isDue(now time.Time) bool {
	return len(r.KeyLacks) > 0 || now.Sub(r.readAt) >= checkRolesEvery
}

// canGrant reports whether the second admin is missing, and the key can add it.
func (r roleState) canGrant() bool { return r.LacksAdmin && !slices.Contains(r.KeyLacks, "admin") }

// roleTasks returns a chain's tasks for the roles of all its collections. There are at most two, and they never
// return blocked, so they hold up nothing else in their lane. Needs s.mu.
func (s worker) roleTasks(chain model.ChainID) (out []task) {
	now, deployed := time.Now(), 0
	unread, lackAdmin := map[model.Address]*collection{}, []*collection{}
	for _, c := range s.collections {
		if c.Chain != chain || c.State != Done {
			continue
		}
		deployed++ // as the version, so that a new collection does not wait for the pause of an old one
		if c.roles.isDue(now) {
			unread[c.Contract] = c
		}
		if c.roles.canGrant() {
			lackAdmin = append(lackAdmin, c)
		}
	}
	if len(unread) > 0 {
		out = append(out, task{ID: taskID{number: checkRolesTask}, Version: deployed,
			Run: func(ctx context.Context) due.Result { return s.checkRoles(ctx, chain, unread) }})
	}
	if len(lackAdmin) > 0 {
		out = append(out, task{ID: taskID{number: grantAdminTask}, Version: len(lackAdmin),
			Run: func(ctx context.Context) due.Result { return s.grantAdmin(ctx, lackAdmin) }})
	}
	return out
}

// checkRoles reads the roles and the profiles of some collections.
func (s worker) checkRoles(ctx context.Context, chain model.ChainID, unread map[model.Address]*collection) due.Result {
	outcome := due.Advanced
	settled := s.settledProfiles(unread)
	for some := range slices.Chunk(slices.Collect(maps.Keys(unread)), rolesPerRead) {
		found, err := s.cfg.Payers[chain].Roles(ctx, s.cfg.Admin, some...)
		if err != nil {
			s.cfg.Log.Debug("roles not read", zap.Uint64("chain", uint64(chain)), zap.Error(err)) // the sender reports outages
			return due.Idle
		}
		for _, contract := range some {
			roles, answered := found[contract]
			if answered {
				s.noteRoles(unread[contract], roles)
			}
			if wanted, isSettled := settled[contract]; isSettled && roles.Profile != nil {
				s.noteProfile(unread[contract], wanted, *roles.Profile)
			}
			if !answered || len(roles.KeyLacks) > 0 {
				outcome = due.Idle
			}
		}
	}
	return outcome
}

// settledProfiles returns the profiles for which no transaction is under way.
func (s worker) settledProfiles(of map[model.Address]*collection) map[model.Address]profile {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[model.Address]profile{}
	for contract, c := range of {
		if c.profile != nil && !c.profile.State.open() {
			out[contract] = *c.profile
		}
	}
	return out
}

// noteProfile does not write the profile back, because a thief could make the key pay for that again and again.
func (s worker) noteProfile(c *collection, wanted profile, found model.PassProfile) {
	s.mu.Lock()
	defer s.mu.Unlock()

	before := c.profileChanges()
	c.roles.comparedWith, c.roles.profileChanges = wanted, wanted.changesIn(found, s.pageOf(c))
	if now := c.profileChanges(); now != "" && now != before {
		s.cfg.Log.Error("profile changed on the chain", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)),
			zap.String("found", now))
	}
}

// noteRoles takes in the roles of a collection, and logs a change of the key's.
func (s worker) noteRoles(c *collection, roles model.PassRoles) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := c.roles.KeyLacks
	c.roles.PassRoles, c.roles.readAt = roles, time.Now()
	switch {
	case slices.Equal(before, roles.KeyLacks):
	case len(roles.KeyLacks) > 0:
		s.cfg.Log.Error("paying key lacks roles", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)),
			zap.Strings("roles", roles.KeyLacks))
	default:
		s.cfg.Log.Info("paying key has its roles", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)))
	}
}

// grantAdmin makes Config.Admin an admin of some collections. It takes one at a time, and so only one slot of a node's
// pool.
func (s worker) grantAdmin(ctx context.Context, collections []*collection) due.Result {
	for _, c := range collections {
		err := s.pay(ctx, c.Chain, "admin/"+s.cfg.Admin.String()+"/"+c.Contract.String(), func(log model.PaymentLog) error {
			return c.payer.GrantAdmin(ctx, c.Contract, s.cfg.Admin, log)
		})
		if ctx.Err() != nil {
			return due.Idle
		}
		s.noteGrant(c, err)
		if err != nil && !isFinal(err) {
			return due.Idle // the others would fare no better
		}
	}
	return due.Idle // those that are left were refused
}

// noteGrant takes in an attempt to add the second admin, and logs it unless it failed in the same way before.
func (s worker) noteGrant(c *collection, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		c.roles.LacksAdmin, c.roles.grantError = false, ""
		s.cfg.Log.Info("second admin added", zap.Stringer("contract", c.Contract), zap.Stringer("admin", s.cfg.Admin))
		return
	}
	if why := fault.Public(err); why != c.roles.grantError {
		c.roles.grantError = why
		s.cfg.Log.Warn("second admin not added", zap.Stringer("contract", c.Contract), zap.Error(err))
	}
}
