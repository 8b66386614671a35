package cards

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// The kinds of work that can have a problem. Each trigger is one too.
const (
	keyWork        = "key"
	pollWork       = "poll"
	checkoutWork   = "checkout/" // and the id of a sale
	passWork       = "pass/"     // and a PassOrder
	stopWork       = "stop/"     // and the id of an order
	withdrawalWork = "withdrawal"
)

// problemsShown limits the different problems in a Status.
const problemsShown = 3

// Status is how selling by card is doing.
type Status struct {
	Account     *Account  `json:"account,omitempty"` // nil unless connected
	Options     *Options  `json:"options,omitempty"` // likewise
	SendsMail   bool      `json:"sends_mail,omitempty"`
	Sells       bool      `json:"sells,omitempty"` // a price was ever set
	PolledAt    time.Time `json:"polled_at,omitzero"`
	Problem     string    `json:"problem,omitempty"` // of the work that has failed, and not succeeded since
	Unfulfilled int       `json:"unfulfilled"`       // paid orders without a pass
	Attention   int       `json:"attention"`         // orders that somebody must look at, including those
	// Behind is for how long news from Stripe has been overdue, or has waited to be applied.
	Behind   time.Duration `json:"-"`
	Problems int           `json:"-"` // the different ones
}

// Status asks neither Stripe nor a provider.
func (s *Service) Status() Status {
	options, sendsMail := s.currentOptions(), s.sendsMail()
	lacksTerms := options.Consent && s.termsURL() == ""

	s.mu.Lock()
	defer s.mu.Unlock()
	out := Status{PolledAt: s.polledAt, Attention: len(s.flagged)}
	for id := range s.flagged {
		if s.orders[id].State == Unfulfilled {
			out.Unfulfilled++
		}
	}
	if s.account == nil {
		return out
	}

	shown := s.account.Account
	out.Account = &shown
	out.Options = &options
	out.SendsMail = sendsMail
	out.Sells = s.hasSold()

	problems := s.listProblems()
	if lacksTerms {
		problems = append(problems, whileWithoutTerms)
	}
	out.Problems = len(problems)
	out.Problem = strings.Join(problems[:min(len(problems), problemsShown)], "; ")
	if s.isUnread() {
		out.Problem = strings.TrimSuffix(out.Problem, ".") + ". " + whileUnread
	}

	lastNews := slices.MaxFunc([]time.Time{s.polledAt, s.startedAt, shown.ConnectedAt}, time.Time.Compare)
	out.Behind = max(0, time.Since(lastNews)-s.cfg.PollInterval)
	for _, t := range s.triggers {
		out.Behind = max(out.Behind, time.Since(t.since))
	}
	return out
}

const whileWithoutTerms = "the site has no terms, so buyers accept Stripe's sentence instead of yours: add terms under Site, or turn consent off"

const whileUnread = "Until Stripe can be read, members are still charged but their passes run out. If the key is the cause, an owner replaces it"

// isUnread reports whether the poll or a trigger fails. Needs s.mu.
func (s *Service) isUnread() bool {
	for work := range s.problems {
		if work == pollWork || s.triggers[work] != nil {
			return true
		}
	}
	return false
}

// listProblems needs s.mu.
func (s *Service) listProblems() []string {
	all := slices.Compact(slices.Sorted(maps.Values(s.problems)))
	if s.account.Paused {
		all = slices.Insert(all, 0, whileUnconfirmed)
	}
	if len(s.orders) >= maxOrders*8/10 {
		all = append(all, fmt.Sprintf("this origin has %d orders by card, and stops selling at %d: sell further passes from another", len(s.orders), maxOrders))
	}
	return all
}

func (s *Service) problemOf(work string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.problems[work]
}

// noteResult keeps the error of some work until the same work succeeds.
func (s *Service) noteResult(ctx context.Context, work string, err error) {
	if err != nil && ctx.Err() != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.clearProblem(work)
		return
	}

	problem := fault.Public(err)
	if problem == s.problems[work] {
		return
	}
	s.problems[work] = problem
	if strings.HasPrefix(work, checkoutWork) { // all other work is repeated after a restart
		err = errors.Join(err, s.put(problemRows+work, problem))
	}

	if problem != s.lastLogged {
		s.cfg.Log.Warn("payments by card delayed", zap.String("step", work), zap.Error(err))
		s.lastLogged = problem
	}
}

// clearProblem needs s.mu.
func (s *Service) clearProblem(work string) {
	if s.problems[work] == "" {
		return
	}

	delete(s.problems, work)
	s.lastLogged = ""
	if strings.HasPrefix(work, checkoutWork) {
		_ = s.cfg.Store.Delete([]byte(problemRows + work)) // otherwise the first poll after a restart clears it
	}
}

// RegisterMetrics has the Status of a Service read at each scrape.
func RegisterMetrics(reg prometheus.Registerer, s *Service) {
	reg.MustRegister(
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_unfulfilled_orders",
			Help: "Orders that are paid by card, and whose pass cannot come or is overdue."},
			func() float64 { return float64(s.Status().Unfulfilled) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_lag_seconds",
			Help: "How long the poll of Stripe is overdue, or its oldest event has waited."},
			func() float64 { return s.Status().Behind.Seconds() }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_attention_orders",
			Help: "Orders by card that somebody must look at, including unfulfilled ones."},
			func() float64 { return float64(s.Status().Attention) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_problems",
			Help: "Different reasons for which work at Stripe has failed, and not succeeded since."},
			func() float64 { return float64(s.Status().Problems) }),
	)
}
