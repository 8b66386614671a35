package cards

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file has the form on which anybody cancels or withdraws with an email address. A request is stored and answered
// before anything is looked up, so neither the answer nor its time says whether the address is a customer's.

const (
	// maxRequests limits those that wait. They do so only while the database fails, or Stripe has not been read.
	maxRequests = 10_000
	// requestsPerNetwork may come from one network address in an hour.
	requestsPerNetwork = 30
	// repeatsPerDay limits the emails about an order that report no change, because anybody can cause them.
	repeatsPerDay = 3
	// forwardsPerDay limits the requests without an order that the team is sent.
	forwardsPerDay = 50
	// withdrawalTime is how recent the purchases are that a withdrawal covers. If none is, it covers the newest.
	withdrawalTime = 14 * 24 * time.Hour

	aboutRequest = "cancellation"
)

// Request is what somebody has entered.
type Request struct {
	Email string `json:"email"`
	// Details may name one order. If the address has none, they help the team to find the customer.
	Details   string    `json:"details,omitempty"`
	Withdraws bool      `json:"withdraws,omitempty"`
	At        time.Time `json:"at"` // set by Ask
}

// Ask stores a request, and returns its time. network is the sender's, for its limit.
func (s *Service) Ask(r Request, network string) (time.Time, error) {
	const op = "origin/shop/cards.Ask"
	if forms := s.Forms(); (r.Withdraws && !forms.Withdraw) || (!r.Withdraws && !forms.Cancel) {
		return time.Time{}, fault.New(op, fault.NotFound, "this site has no such form")
	}

	r.At = s.now()
	raw, _ := json.Marshal(r) // cannot fail
	id, sealed := newID(""), s.cfg.Secrets.Seal(raw, aboutRequest)

	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.requests) >= maxRequests || !s.askers.Take(network, requestsPerNetwork) {
		return time.Time{}, fault.New(op, fault.TooMany, "too many requests: try again in an hour, or write to the seller")
	}
	if err := s.cfg.Store.Put([]byte(requestRows+id), sealed); err != nil {
		return time.Time{}, fault.Wrap(op, err)
	}

	s.requests[id] = r
	s.requested.Wake()
	return r.At, nil
}

func (s *Service) loadRequest(id string, sealed []byte) error {
	raw, err := s.cfg.Secrets.Open(sealed, aboutRequest)
	if err != nil {
		return err
	}

	var r Request
	err = json.Unmarshal(raw, &r)
	s.requests[id] = r
	return err
}

// answerRequests works through those that wait.
func (s *Service) answerRequests(ctx context.Context) (failed error) {
	s.mu.Lock()
	all := maps.Clone(s.requests)
	s.mu.Unlock()

	for id, r := range all {
		err := s.answer(ctx, id, r)
		if err == nil {
			err = s.forgetRequest(id)
		}
		if err != nil && !errors.Is(err, errCatchingUp) && ctx.Err() == nil {
			s.cfg.Log.Warn("cancellation not carried out yet", zap.Error(err))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (s *Service) forgetRequest(id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.cfg.Store.Delete([]byte(requestRows + id)); err != nil {
		return err
	}
	delete(s.requests, id)
	return nil
}

func (s *Service) answer(ctx context.Context, id string, r Request) error {
	all := s.ordersOfAddress(r.Email)
	meant := r.chooseFrom(all)
	if len(meant) == 0 {
		return s.answerWithoutOrder(id, r, all)
	}

	isGuarded := slices.ContainsFunc(all, func(o order) bool { return s.declarationOf(o.ID).IsGuarded })
	for _, o := range meant {
		apply := func(o order) error { return s.applyRequest(ctx, o, r, isGuarded) }
		if err := s.withOrder(ctx, o, apply); err != nil {
			return err
		}
	}
	return nil
}

// ordersOfAddress returns the paid orders of the passes with an email address, the newest first.
func (s *Service) ordersOfAddress(email string) (out []order) {
	for _, p := range s.cfg.Passes.Buyers.PurchasesOf(email) {
		if p.Source == passes.FromCard {
			out = append(out, s.paidOrdersOf(s.passOrderOf(p.Order))...)
		}
	}

	a, _ := s.connected() // without an account, all orders count
	out = slices.DeleteFunc(out, func(o order) bool { return o.Test && a.Live })
	slices.SortFunc(out, newestFirst)
	return out
}

// chooseFrom returns the orders that a request is about.
func (r Request) chooseFrom(all []order) []order {
	fitting := slices.DeleteFunc(slices.Clone(all), func(o order) bool {
		if r.Withdraws {
			isTrialThatIsOver := o.Every != "" && o.Payment == "" && o.Subscription.StopRenewing() == entitlement.GoOn
			return o.isReversed() || isTrialThatIsOver
		}
		return !o.Subscription.Runs()
	})

	// The email of a returning member's first order names that one, so its pass decides.
	if i := slices.IndexFunc(all, func(o order) bool { return strings.Contains(strings.ToLower(r.Details), o.ID) }); i >= 0 {
		named := slices.DeleteFunc(fitting, func(o order) bool { return o.PassOrder != all[i].PassOrder })
		return named[:min(len(named), 1)]
	}
	if isMistyped := strings.Contains(strings.ToLower(r.Details), orderPrefix); isMistyped && len(fitting) > 1 {
		return nil // only one was meant
	}
	if !r.Withdraws || len(fitting) == 0 {
		return fitting
	}

	older := slices.IndexFunc(fitting, func(o order) bool { return r.At.Sub(o.PaidAt) > withdrawalTime })
	if older < 0 {
		return fitting
	}
	return fitting[:max(older, 1)]
}

// applyRequest needs the order's pass to be locked.
func (s *Service) applyRequest(ctx context.Context, o order, r Request, isGuarded bool) error {
	w := wish{withdraws: r.Withdraws, at: r.At}
	isNews := s.changesAnything(o, w)

	switch {
	case s.declarationOf(o.ID).UndoneAt.After(r.At): // this is a retry, and the customer has answered already
		return nil
	case isNews && !isGuarded:
		return s.declare(ctx, o, w)
	case !s.repeats.Take(o.ID, repeatsPerDay):
		return nil
	case !isGuarded:
		return s.declare(ctx, o, w)
	case r.Withdraws:
		return s.sendNews(o, mail.News{Kind: mail.ConfirmWithdrawal, At: r.At})
	}
	return s.sendNews(o, mail.News{Kind: mail.ConfirmCancellation, At: r.At})
}

// answerWithoutOrder tells a customer that nothing was found, and the team too if it may find them otherwise. An address
// that is no customer's gets no email.
func (s *Service) answerWithoutOrder(id string, r Request, all []order) error {
	if _, notConnected := s.connected(); notConnected == nil && !s.knowsAllOrders() {
		return errCatchingUp
	}
	if len(all) > 0 && s.repeats.Take(all[0].ID, repeatsPerDay) {
		if err := s.sendNews(all[0], mail.News{Kind: mail.NothingToEnd, At: r.At}); err != nil {
			return err
		}
	}

	if r.Details == "" || !s.repeats.Take("", forwardsPerDay) {
		return nil
	}
	what := "cancel a membership"
	if r.Withdraws {
		what = "withdraw from a purchase"
	}
	s.tellTeam("request "+id, "A request to "+what+" matches no order", fmt.Sprintf(
		"On %s, somebody asked to %s. No order fits the address or the number, so nothing has changed. Either may be mistyped.\n\n"+
			"Address: %s\nDetails: %s\n\nAnybody can fill in the form, so check this before you act on it.\n",
		r.At.Format(time.RFC1123), what, r.Email, r.Details))
	return nil
}
