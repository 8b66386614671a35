package shop

import (
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
)

// latestPayments is how many GET /v1/earnings lists.
const latestPayments = 10

type earningsBody struct {
	Months  []earnings.Month    `json:"months"`
	Month   string              `json:"month"` // the last of the period, which Plans is about
	Plans   []planEarnings      `json:"plans"`
	Latest  []latestPayment     `json:"latest"`
	Members *cards.MemberCounts `json:"members,omitempty"`
	Test    bool                `json:"test,omitempty"`
	Unread  int                 `json:"unread,omitempty"`
}

type planEarnings struct {
	earnings.Plan
	PassName string `json:"pass_name"`
}

type latestPayment struct {
	earnings.Item
	PassName string `json:"pass_name"`
	Customer string `json:"customer,omitempty"`
	Name     string `json:"name,omitempty"`
	Email    string `json:"email,omitempty"`
}

// booksFor reads ?from=&to=. It refuses all other parameters but those in others.
func (s *Handlers) booksFor(r *http.Request, others ...string) (cards.Books, earnings.Period, error) {
	query := r.URL.Query()
	for name := range query {
		if name != "from" && name != "to" && !slices.Contains(others, name) {
			return cards.Books{}, earnings.Period{}, fault.At("origin/api/shop.booksFor", fault.Invalid, name, "unknown parameter")
		}
	}

	books := cards.Books{Now: time.Now()}
	if s.Cards != nil {
		books = s.Cards.Books()
	}
	period, err := earnings.ParsePeriod(query.Get("from"), query.Get("to"), books.Now)
	return books, period, err
}

func (s *Handlers) passNames() map[model.Address]string {
	names := map[model.Address]string{}
	if s.Passes != nil {
		for _, c := range s.Passes.Collections.List() {
			names[c.Contract] = c.Name
		}
	}
	return names
}

// getEarnings answers GET /v1/earnings?from=&to=&format=&by=.
func (s *Handlers) getEarnings(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/shop.getEarnings"
	switch format := r.URL.Query().Get("format"); {
	case format == "csv" && rpc.IsCall(r):
		return fault.At(op, fault.Invalid, "format", "for CSV, call ExportEarnings")
	case format == "csv":
		return s.exportEarnings(w, r)
	case format != "" && format != "json":
		return fault.At(op, fault.Invalid, "format", "%.20q: want json or csv", format)
	}
	books, period, err := s.booksFor(r, "format")
	if err != nil {
		return err
	}

	out := earningsBody{Months: earnings.ByMonth(books.Orders, period), Month: period.Last(), Plans: []planEarnings{},
		Latest: []latestPayment{}, Members: books.Members, Test: books.HasTest, Unread: books.Unread}
	names := s.passNames()
	for _, plan := range earnings.ByPlan(books.Orders, period) {
		out.Plans = append(out.Plans, planEarnings{plan, names[plan.Pass]})
	}

	for _, item := range earnings.Latest(books.Orders, period, latestPayments) {
		pass := s.Cards.PassOf(item.Order)
		payment := latestPayment{Item: item, PassName: names[item.Pass], Name: pass.Name, Email: pass.Email}
		if pass.ID != "" { // an erasure removes it
			payment.Customer = item.Pass.String() + "-" + pass.Token
		}
		out.Latest = append(out.Latest, payment)
	}
	return rest.Send(w, http.StatusOK, out)
}

// exportEarnings answers GET /v1/earnings:export?from=&to=&by=.
func (s *Handlers) exportEarnings(w http.ResponseWriter, r *http.Request) error {
	books, period, err := s.booksFor(r, "by", "format")
	if err != nil {
		return err
	}

	switch by := r.URL.Query().Get("by"); by {
	case "", "month":
		rest.SendCSVFile(w, "earnings-"+period.Last()+".csv", earnings.MonthsCSV(earnings.ByMonth(books.Orders, period)))
	case "payment":
		rest.SendCSVFile(w, "payments-"+period.Last()+".csv", earnings.ItemsCSV(earnings.All(books.Orders, period), s.passNames()))
	default:
		return fault.At("origin/api/shop.exportEarnings", fault.Invalid, "by", "%.20q: want month or payment", by)
	}
	return nil
}
