package shop

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// passHolders answers GET /v1/passes/{contract}/holders?chain=&q=.
func (s *Handlers) passHolders(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r, "chain", "q")
	if err != nil {
		return err
	}
	ref, own, err := s.passOf(r)
	if err != nil {
		return err
	}
	indexed, complete := customers.Indexed(r.Context(), s.Cluster, ref)
	var all []passes.Holder
	if own == nil {
		for _, h := range indexed {
			all = append(all, passes.Holder{Token: h.Token, Wallet: h.Wallet, State: passes.Held})
		}
	} else if all, err = s.Passes.Holders.Of(ref.Contract, indexed); err != nil {
		return err
	}
	if q := r.URL.Query().Get("q"); q != "" {
		if err := s.addNames(all); err != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(h passes.Holder) bool {
			return h.Token != q && !matches(q, h.Wallet, h.Name, h.Order)
		})
	}
	byNumber := func(h passes.Holder) string { return string(rune(len(h.Token))) + h.Token }
	page, next, err := rest.PageOf(all, size, token, byNumber)
	if err == nil && own != nil {
		err = s.Passes.Holders.Refresh(r.Context(), ref.Contract, page)
	}
	if err = cmp.Or(err, s.addNames(page)); err != nil {
		return err
	}
	return rest.SendListWith(w, "holders", page, next, map[string]any{"total": len(all), "complete": complete})
}

// matches reports whether a search finds the start of a wallet, or a part of some texts.
func matches(q string, w model.Wallet, texts ...string) bool {
	q = strings.ToLower(strings.TrimSpace(q))
	return len(q) > 2 && strings.HasPrefix(w.String(), q) ||
		strings.Contains(strings.ToLower(strings.Join(texts, "\n")), q)
}

func (s *Handlers) addNames(holders []passes.Holder) error {
	wallets := make([]model.Wallet, len(holders))
	for i, h := range holders {
		wallets[i] = h.Wallet
	}
	names, err := s.Labels.Names(wallets...)
	for i, w := range wallets {
		holders[i].Name = names[w]
	}
	return err
}

// PassNumber reads the token id of a pass.
func PassNumber(text string) (int64, error) {
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, fault.At("origin/api/shop.PassNumber", fault.Invalid, "/token_id", "%.80q: want the number of a pass", text)
	}
	return int64(n), nil
}

// renewPass answers POST /v1/passes/{contract}:renew {token_id or order_id, lasts_seconds or until}.
func (s *Handlers) renewPass(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/shop.renewPass"
	var in struct {
		Token string    `json:"token_id"`
		Order string    `json:"order_id"`
		Lasts int64     `json:"lasts_seconds"`
		Until time.Time `json:"until"`
	}
	contract, err := s.passRequest(w, r, &in)
	var number int64
	var expires time.Time
	switch {
	case err != nil:
	case in.Order != "" && in.Token != "":
		err = fault.At(op, fault.Invalid, "/order_id", "want either token_id or order_id")
	case in.Lasts != 0 && !in.Until.IsZero():
		err = fault.At(op, fault.Invalid, "/until", "want either lasts_seconds or until")
	case in.Order == "":
		number, err = PassNumber(in.Token)
	default:
		number, expires, err = s.findRenewal(contract, in.Order, in.Until)
	}
	switch {
	case err != nil || !expires.IsZero():
	case in.Until.IsZero():
		expires, err = s.Passes.Holders.Renew(r.Context(), contract, number, in.Lasts)
	default:
		expires, _, err = s.Passes.Holders.RenewUntil(r.Context(), contract, number, in.Until)
	}
	if err != nil {
		return err
	}
	notePass(r, contract, "token_id", strconv.FormatInt(number, 10))
	return rest.Send(w, http.StatusAccepted, map[string]any{"expires_at": expires})
}

// findRenewal returns the pass of an order. If its link is unused, a date extends the order instead, and expires is set.
func (s *Handlers) findRenewal(contract model.Address, order string, until time.Time) (number int64, expires time.Time, err error) {
	if !until.IsZero() {
		number, expires, err = s.Passes.Orders.ExtendUnclaimed(contract, order, until)
	}
	if err == nil && expires.IsZero() {
		number, err = s.Passes.Orders.PassOfOrder(contract, order)
	}
	return number, expires, err
}

// takeBackPass answers POST /v1/passes/{contract}:takeBack {token_id, wallet}.
func (s *Handlers) takeBackPass(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Token  string `json:"token_id"`
		Wallet string `json:"wallet"`
	}
	contract, err := s.passRequest(w, r, &in)
	number, bad := PassNumber(in.Token)
	from, badWallet := rest.OptionalWallet("/wallet", in.Wallet)
	if err = cmp.Or(err, bad, badWallet); err != nil {
		return err
	}
	notePass(r, contract, "token_id", strconv.FormatInt(number, 10))
	if err := s.Passes.Holders.TakeBack(r.Context(), contract, number, from); err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, struct{}{})
}
