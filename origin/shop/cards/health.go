package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// recheckEvery is the longest pause for the work whose failure stops sales or renewals. Other work keeps its longer
// pauses, because it reads much of what Stripe allows an account in a month.
const recheckEvery = time.Minute

// Health is what the site's checks need to know.
type Health struct {
	Status
	// Untried is set until Stripe has been asked after a start, because most problems are only in memory.
	Untried bool
	// StripeFails is set if Problem has work that has failed at Stripe, and PassFails for work on a buyer's pass.
	StripeFails, PassFails bool
	// NotSelling says why an open sale starts no checkout, unless it is sold out.
	NotSelling string
	Prices     []model.OfferPlan // of the open sales
}

// Health asks neither Stripe nor a provider.
func (s *Service) Health() Health {
	out := Health{Status: s.Status(), Untried: !s.hasChecked.Load()}
	select {
	case <-s.caughtUp:
	default:
		out.Untried = true
	}

	var selling []model.Address
	s.mu.Lock()
	for work := range s.problems {
		isPass := strings.HasPrefix(work, passWork)
		out.PassFails = out.PassFails || isPass
		out.StripeFails = out.StripeFails || !isPass
	}
	for _, sale := range s.sales {
		if sale.IsOpen() {
			selling = append(selling, sale.Contract)
		}
	}
	s.mu.Unlock()

	slices.SortFunc(selling, func(a, b model.Address) int { return slices.Compare(a[:], b[:]) })
	for _, contract := range slices.Compact(selling) {
		c, err := s.forSale(contract)
		if err != nil && !isSoldOut(err) {
			out.NotSelling = cmp.Or(out.NotSelling, fault.Public(err))
		}
		out.Prices = append(out.Prices, s.Plans(model.TokenRef{Chain: c.Chain, Contract: contract})...)
	}
	return out
}

// Retry repeats all work that has failed, without waiting for its pause to end.
func (s *Service) Retry() {
	s.mu.Lock()
	defer s.mu.Unlock()

	if len(s.problems) > 0 {
		s.endPauses()
		s.pollNow.Wake()
	}
}

// endPauses needs s.mu.
func (s *Service) endPauses() {
	s.retries++
	s.settler.Wake()
	s.reconciler.Wake()
	s.stopper.Wake()
}

// recheck ends a problem soon after its cause is gone, although polls are far apart.
func (s *Service) recheck(ctx context.Context) error {
	if s.isReadRefused() {
		s.mu.Lock()
		s.endPauses()
		s.mu.Unlock()
	}

	if s.problemOf(pollWork) != "" {
		s.pollNow.Wake()
	} else if s.hasChecked.Load() {
		s.retryCheckouts(ctx)
	}
	return nil
}

var errUnreadable = fault.New("origin/shop/cards", fault.Conflict, "Stripe does not let the key read payments, so buyers would get no passes")

func (s *Service) isReadRefused() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.triggers[s.refusedRead] != nil
}

// rivalLasts is how long sales pause after the last checkout of another leader.
const rivalLasts = time.Hour

var errRival = fault.New("origin/shop/cards", fault.Unavailable,
	"another server sells this site's passes at Stripe, so buyers could pay twice: stop the origin that should not lead")

// noteRival is for a checkout with our signature that the database lacks. Unless it is older than this process, which
// stores each of its own, a leader with another copy of the database has begun it. Needs s.mu.
func (s *Service) noteRival(begunAt time.Time) {
	if !s.leadsSince.IsZero() && begunAt.After(s.leadsSince) {
		s.rivalAt = laterOf(s.rivalAt, begunAt)
	}
}

func (s *Service) hasRival() bool {
	now := s.now()
	s.mu.Lock()
	defer s.mu.Unlock()
	return now.Sub(s.rivalAt) < rivalLasts
}

// checkUsable fails while a buyer could pay, but would not get a pass or could not use it.
func (s *Service) checkUsable(chain model.ChainID) error {
	if a, _ := s.connected(); a.Live && s.cfg.CheckLive != nil {
		if err := s.cfg.CheckLive(); err != nil {
			return err
		}
	}

	switch {
	case s.isReadRefused():
		return errUnreadable
	case s.hasRival():
		return errRival
	case s.cfg.WhyPaused == nil:
		return nil
	}

	if why := s.cfg.WhyPaused(chain); why != "" {
		return fault.New("origin/shop/cards", fault.Unavailable, "%s", why)
	}
	return nil
}
