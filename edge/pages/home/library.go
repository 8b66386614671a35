package home

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxPassesRead limits the passes whose videos are read for one wallet, and loadsAtOnce those read at a time.
	maxPassesRead = 64
	loadsAtOnce   = 8
	// membershipTimeout is how long a library waits for an origin, without which it works too.
	membershipTimeout = time.Second
)

// Library finds the managed passes of a wallet, and the videos that they open. Safe for concurrent use.
//
// Those videos are mostly unlisted. It returns one only if a watcher has just said that its gate admits the wallet
// through a managed pass, and it caches no such answer.
type Library struct {
	passes   *passList
	watchers Watchers
}

// NewLibrary returns a Library with empty caches.
func NewLibrary(o Origins, s PassSource, w Watchers) *Library { return &Library{newPassList(o, s), w} }

// Changed reports that the catalog of an origin has changed: the next callers get new facts.
func (l *Library) Changed() { l.passes.clear() }

// SignIn reports whether the cluster has managed passes, and the domain of the passkeys that can hold them, if any.
func (l *Library) SignIn(ctx context.Context) (hasPasses bool, passkeys model.Passkeys) {
	all := l.passes.all(ctx)
	return len(all.passes) > 0, all.passkeys
}

// Of returns the library of a wallet. It fails with Stale if no watcher answers.
func (l *Library) Of(ctx context.Context, w model.Wallet) (model.Library, error) {
	const op = "edge/pages/home.Library"
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	all := l.passes.all(ctx)
	out := model.Library{Partial: all.partial}
	holdings, err := l.ask(ctx, all.passes, w)
	if err != nil {
		return out, fault.Wrap(op, err)
	}
	var held, indirect []pass
	var dates []model.GateAnswer
	for i, p := range all.passes {
		out.Partial = out.Partial || !holdings[i].Known
		if holdings[i].Admits || !holdings[i].EndsAt.IsZero() {
			held = append(held, p)
			dates = append(dates, holdings[i])
		} else if p.Indirect {
			indirect = append(indirect, p)
		}
	}
	candidates := slices.Concat(held, indirect)
	out.More = len(held) > maxPassesRead
	held, candidates = held[:min(len(held), maxPassesRead)], candidates[:min(len(candidates), maxPassesRead)]

	var reading sync.WaitGroup
	var memberships []*model.Membership
	reading.Go(func() { memberships = l.membershipsOf(ctx, held, w) })
	err = l.addCourses(ctx, &out, candidates, w)
	reading.Wait()
	for i, p := range held {
		one := model.HeldPass{ManagedPass: p.ManagedPass, Membership: memberships[i]}
		one.EndsAt, one.Ended = dates[i].EndsAt, !dates[i].Admits
		out.Passes = append(out.Passes, one)
	}
	return out, fault.Wrap(op, err)
}

// membershipsOf returns the membership for each pass of a wallet, or nil. The library stands without them.
func (l *Library) membershipsOf(ctx context.Context, held []pass, w model.Wallet) []*model.Membership {
	ctx, cancel := context.WithTimeout(ctx, membershipTimeout)
	defer cancel()
	out := make([]*model.Membership, len(held))
	var loads errgroup.Group
	loads.SetLimit(loadsAtOnce)
	for i, p := range held {
		if p.Memberships {
			loads.Go(func() (err error) {
				out[i], err = l.passes.source.Membership(ctx, p.origin, model.MembershipQuery{Pass: p.Ref, Wallet: w})
				return err
			})
		}
	}
	_ = loads.Wait()
	return out
}

// ask asks whether a wallet has each pass, and until when.
func (l *Library) ask(ctx context.Context, passes []pass, w model.Wallet) ([]model.GateAnswer, error) {
	if len(passes) == 0 {
		return nil, nil
	}
	gates := make([]json.RawMessage, len(passes))
	for i, p := range passes {
		gates[i] = fmt.Appendf(nil, `{"erc721":{"chain":%d,"contract":"%s"}}`, p.Ref.Chain, p.Ref.Contract)
	}
	return l.watchers.DecideGates(ctx, gates, w)
}

// addCourses adds the videos that admit a wallet through one of some passes.
func (l *Library) addCourses(ctx context.Context, out *model.Library, passes []pass, w model.Wallet) error {
	lists := make([]*model.PassVideos, len(passes))
	var loads errgroup.Group
	loads.SetLimit(loadsAtOnce)
	for i, p := range passes {
		loads.Go(func() (err error) {
			lists[i], err = l.passes.videosOf(ctx, p)
			return err
		})
	}
	if loads.Wait() != nil {
		out.Partial = true
	}
	answers, err := l.decide(ctx, lists, w)
	if err != nil {
		return err
	}
	var found grouping
	for i, list := range lists {
		for _, v := range cmp.Or(list, &model.PassVideos{}).Videos {
			if v.Gate < 0 || v.Gate >= len(list.Gates) {
				continue
			}
			a := answers[string(list.Gates[v.Gate])]
			out.Partial = out.Partial || !a.Known
			if a.Admits && slices.Contains(a.Through, passes[i].Ref) {
				found.add(passes[i].ManagedPass, v)
				out.More = out.More || list.More
			}
		}
	}
	out.Courses = found.courses()
	return nil
}

// decide returns the answers of the gates in some lists, which may be nil, by the gates' texts.
func (l *Library) decide(ctx context.Context, lists []*model.PassVideos, w model.Wallet) (map[string]model.GateAnswer, error) {
	out := map[string]model.GateAnswer{}
	var gates []json.RawMessage
	for _, list := range lists {
		for _, g := range cmp.Or(list, &model.PassVideos{}).Gates {
			if _, known := out[string(g)]; !known {
				out[string(g)] = model.GateAnswer{}
				gates = append(gates, g)
			}
		}
	}
	if len(gates) == 0 {
		return out, nil
	}
	answers, err := l.watchers.DecideGates(ctx, gates, w)
	for i, a := range answers {
		out[string(gates[i])] = a
	}
	return out, err
}
