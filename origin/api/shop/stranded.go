package shop

import (
	"net/http"
	"slices"
	"strconv"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// sitePasskeys says whom a change of the domain would lock out, and whom earlier changes have.
type sitePasskeys struct {
	Domain       string `json:"domain"`
	Customers    int    `json:"customers"`
	WithoutEmail int    `json:"without_email"`
	Members      int    `json:"members"`
	Stranded     int    `json:"stranded"`
	SendsMail    bool   `json:"sends_mail"`
}

// getSitePasskeys answers GET /v1/site/passkeys.
func (s *Handlers) getSitePasskeys(w http.ResponseWriter, r *http.Request) error {
	current := map[model.Wallet]bool{}
	reachable := map[model.Wallet]bool{}
	stranded := map[model.Wallet]bool{}
	for _, p := range s.onPasskeys(r) {
		if p.StrandedAt != "" {
			stranded[p.Wallet] = true
			continue
		}

		current[p.Wallet] = true
		if isReachable(p) {
			reachable[p.Wallet] = true
		}
	}

	out := sitePasskeys{Customers: len(current), WithoutEmail: len(current) - len(reachable), Stranded: len(stranded), SendsMail: s.Mail.IsOn()}
	out.Domain, _ = s.Cluster.PasskeyDomain()
	for _, member := range s.Accounts.List(account.Member) {
		if member.OwnWallet().IsZero() {
			out.Members++
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

func (s *Handlers) onPasskeys(r *http.Request) []passes.Purchase {
	if s.Passes == nil {
		return nil
	}
	return s.Passes.Buyers.OnPasskeys(r.Context())
}

func (s *Handlers) stranded(r *http.Request) []passes.Purchase {
	return slices.DeleteFunc(s.onPasskeys(r), func(p passes.Purchase) bool { return p.StrandedAt == "" })
}

// isReachable reports whether an order has a mailbox that may get its pass.
func isReachable(p passes.Purchase) bool {
	_, err := relay.Address(p.Email)
	return err == nil && !p.Withheld
}

type strandedOrder struct {
	Contract  string `json:"contract"`
	Token     string `json:"token_id"`
	ID        string `json:"order_id"`
	Name      string `json:"name,omitempty"`
	Email     string `json:"email,omitempty"`
	Domain    string `json:"domain"`
	Reachable bool   `json:"reachable"`
	*mail.Status
}

// listStranded answers GET /v1/stranded_orders.
func (s *Handlers) listStranded(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r)
	if err != nil {
		return err
	}
	page, next, err := rest.PageOf(s.stranded(r), size, token, func(p passes.Purchase) string { return p.Contract.String() + p.Token })
	if err != nil {
		return err
	}

	orders := make([]strandedOrder, len(page))
	for i, p := range page {
		orders[i] = strandedOrder{Contract: evm.Checksum(p.Contract), Token: p.Token, ID: p.ID, Name: p.Name, Email: p.Email,
			Domain: p.StrandedAt, Reachable: isReachable(p)}
		if s.Mail.IsOn() && isReachable(p) {
			orders[i].Status = s.Mail.MovedStatus(p.Email)
		}
	}
	return rest.SendList(w, "stranded_orders", orders, next)
}

// mailStranded answers POST /v1/stranded_orders:mail.
func (s *Handlers) mailStranded(w http.ResponseWriter, r *http.Request) error {
	if err := s.needMail(); err != nil {
		return err
	}

	all := s.stranded(r)
	reachable := slices.DeleteFunc(slices.Clone(all), func(p passes.Purchase) bool { return !isReachable(p) })
	queued, err := s.Mail.TellStranded(reachable)
	if err != nil {
		return err
	}

	rest.NoteDetail(r, map[string]string{"emails": strconv.Itoa(queued)})
	return rest.Send(w, http.StatusAccepted, map[string]int{"emails": queued, "orders": len(all), "unreachable": len(all) - len(reachable)})
}
