package shop

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// PassVideo is a video whose gate names a pass.
type PassVideo struct {
	ID           model.VideoID   `json:"id"`
	Title        string          `json:"title"`
	ChecksExpiry bool            `json:"checks_expiry"`          // false if an expired pass opens it too
	NeedsExpiry  bool            `json:"needs_expiry,omitempty"` // a permanent pass does not open it
	WatchURL     string          `json:"watch_url,omitempty"`    // empty unless it is published or announced
	Gate         json.RawMessage `json:"-"`
	Stored       model.Offer     `json:"-"` // its own; must not be changed
	Offered      model.Offer     `json:"-"` // what its viewers get; nor this
	Listed       bool            `json:"-"`
}

// collectionBody is a collection as people see it: without its salt, and with the checksum of its address.
type collectionBody struct {
	passes.Collection
	Contract   string `json:"contract"`
	Salt       string `json:"salt,omitempty"` // hides that of the collection
	Left       int    `json:"left"`
	Picture    bool   `json:"has_picture"`
	Recovery   string `json:"recovery,omitempty"`
	EmailLogin string `json:"email_login,omitempty"`
	Warning    string `json:"warning,omitempty"`

	Profile *passes.ProfileStatus `json:"profile,omitempty"`
}

func (s *Handlers) collectionOf(c passes.Collection) collectionBody {
	out := collectionBody{Collection: c, Contract: evm.Checksum(c.Contract), Left: c.Left, Warning: c.Warning,
		Picture: s.Labels.HasPicture(c.Contract), Profile: c.Profile}
	if c.RecoveryByMail {
		out.Recovery = "mail"
	}
	if c.EmailLogin {
		out.EmailLogin = "on"
	}
	return out
}

// getPass answers GET /v1/passes/{contract}?chain=.
func (s *Handlers) getPass(w http.ResponseWriter, _ *http.Request, ref model.TokenRef) error {
	videos := s.Cluster.PassVideos(ref)
	out := map[string]any{"chain": ref.Chain, "contract": evm.Checksum(ref.Contract),
		"has_picture": s.Labels.HasPicture(ref.Contract), "currencies": rest.Listed(s.Cluster.Currencies(ref.Chain)),
		"video_count": len(videos), "videos": rest.Listed(videos[:min(len(videos), rest.MaxPage)])}
	if s.isOwn(ref) {
		c, _ := s.Passes.Collections.Get(ref.Contract) // collections are never removed
		out["collection"] = s.collectionOf(c)
		out["sends_mail"] = s.Mail.IsOn()
	}
	return rest.Send(w, http.StatusOK, out)
}

// listPasses answers GET /v1/passes. The field chains is empty if nobody pays for passes.
func (s *Handlers) listPasses(w http.ResponseWriter, r *http.Request) error {
	var all []collectionBody
	chains := []model.ChainID{}
	if s.Passes != nil {
		chains = s.Passes.Collections.Chains()
		for _, c := range s.Passes.Collections.List() {
			all = append(all, s.collectionOf(c))
		}
	}
	newest := func(c collectionBody) string { return fmt.Sprintf("%020d/%s", 1<<62-c.CreatedAt.Unix(), c.Contract) }
	return rest.ListWith(w, r, "passes", all, newest, map[string]any{"chains": chains, "offers_email_login": s.offersEmailLogin()})
}

// createPasses answers POST /v1/passes {name, symbol, supply, lasts_seconds, chain, recovery, email_login}, with the
// fields of a profile.
func (s *Handlers) createPasses(w http.ResponseWriter, r *http.Request) error {
	if err := s.whoPays(); err != nil {
		return err
	}

	var in struct {
		Name       string        `json:"name"`
		Symbol     string        `json:"symbol"`
		Supply     uint64        `json:"supply"`
		Lasts      int64         `json:"lasts_seconds"`
		Chain      model.ChainID `json:"chain"`
		Recovery   string        `json:"recovery"`
		EmailLogin string        `json:"email_login"`
		profileFields
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	byMail, err := s.recoveryByMail(cmp.Or(in.Recovery, "off"))
	profile, bad := in.profile()
	if err = cmp.Or(err, bad); err != nil {
		return err
	}

	hasEmailLogin, err := s.emailLoginOf(cmp.Or(in.EmailLogin, "off"))
	if err != nil {
		return err
	}

	chain := cmp.Or(in.Chain, s.Passes.Collections.Chains()[0])
	if err := s.checkOwner(r.Context(), chain, profile); err != nil {
		return err
	}

	c, err := s.Passes.Collections.Create(passes.NewCollection{Name: in.Name, Symbol: in.Symbol, Supply: in.Supply, Chain: in.Chain,
		Lasts: in.Lasts, Profile: profile, By: account.CallerOf(r.Context()).Actor(), Key: r.Header.Get("Idempotency-Key"),
		Approve: s.profileApproval(r)})
	if err == nil && byMail {
		c, err = s.Passes.Collections.SetRecovery(c.Contract, true)
	}
	if err == nil && hasEmailLogin {
		c, err = s.switchEmailLogin(c.Contract, true)
	}
	if err != nil {
		return err
	}

	noteProfile(r, c.Contract, profile)
	return rest.Send(w, http.StatusAccepted, s.collectionOf(c))
}

// checkedProfile returns the profile that a request gives an existing collection.
func (s *Handlers) checkedProfile(ctx context.Context, contract model.Address, in profileFields) (passes.Profile, error) {
	profile, err := in.profile()
	if err != nil {
		return profile, err
	}

	c, err := s.Passes.Collections.Get(contract)
	if err != nil {
		return profile, err
	}
	return profile, s.checkOwner(ctx, c.Chain, profile)
}

// checkOwner fails if the owner in a profile could never spend a royalty. It leaves unknown chains to the collections.
func (s *Handlers) checkOwner(ctx context.Context, chain model.ChainID, p passes.Profile) error {
	if p.Owner.IsZero() || !slices.Contains(s.Passes.Collections.Chains(), chain) {
		return nil
	}
	return s.Cluster.CheckPayee(ctx, chain, "/owner", p.Owner)
}

// retryPasses answers POST /v1/passes/{contract}:retry.
func (s *Handlers) retryPasses(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	rest.NoteDetail(r, map[string]string{"contract": contract.String()})
	c, err := s.Passes.Collections.Retry(contract)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, s.collectionOf(c))
}

type giftRequest struct {
	Wallets []string          `json:"wallets"`
	Names   map[string]string `json:"names"`
	Lasts   int64             `json:"lasts_seconds"`
}

// givePasses answers POST /v1/passes/{contract}:give {wallets, names, lasts_seconds}.
func (s *Handlers) givePasses(w http.ResponseWriter, r *http.Request, contract model.Address, in giftRequest) error {
	names, err := namesOf(in.Names)
	if err != nil {
		return err
	}

	for i := range in.Wallets {
		in.Wallets[i] = evm.Tidy(in.Wallets[i])
	}

	wallets, err := rest.WalletsOf(in.Wallets)
	if err != nil {
		return err
	}

	seen := map[model.Wallet]bool{{}: true} // nobody owns the zero address
	wallets = slices.DeleteFunc(wallets, func(w model.Wallet) bool {
		repeated := seen[w]
		seen[w] = true
		return repeated
	})

	rest.NoteDetail(r, map[string]string{"contract": contract.String()})
	n, err := s.Passes.Holders.Give(contract, wallets, in.Lasts)
	if err == nil {
		err = s.Labels.SetNames(names)
	}
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, map[string]int{"giving": n, "had_one": len(wallets) - n, "left_out": len(in.Wallets) - len(wallets)})
}

// givenPasses answers GET /v1/passes/{contract}/wallets with what became of each pass.
func (s *Handlers) givenPasses(w http.ResponseWriter, r *http.Request, contract model.Address) error {
	if s.Passes == nil {
		return fault.New("origin/api/shop.givenPasses", fault.NotFound, "this origin did not deploy a collection at %s", evm.Checksum(contract))
	}
	c, gifts, err := s.Passes.Holders.Gifts(contract)
	if err != nil {
		return err
	}
	return rest.ListWith(w, r, "wallets", gifts, func(g passes.Gift) string { return fmt.Sprintf("%012d", g.Number) },
		map[string]any{"collection": s.collectionOf(c)})
}

// getPayments answers GET /v1/payments. The field chains is empty if nobody pays for passes.
func (s *Handlers) getPayments(w http.ResponseWriter, _ *http.Request) error {
	report := paystatus.Report{Chains: []paystatus.Status{}}
	if s.Passes != nil {
		report = s.Passes.Payments.Status()
	}
	return rest.Send(w, http.StatusOK, report)
}
