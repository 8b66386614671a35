package shop

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func (s *Handlers) offersRecovery() error {
	if !s.Mail.IsOn() {
		return fault.New("origin/api/shop.offersRecovery", fault.NotFound, "this origin sends no email: ask whoever gave you the pass")
	}
	return nil
}

// recoveryPage answers GET /recover with the claim page, which tells the two apart.
func (s *Handlers) recoveryPage(w http.ResponseWriter, r *http.Request) error {
	if err := s.offersRecovery(); err != nil {
		return err
	}
	return s.ClaimPage(w, r)
}

type resendRequest struct {
	Mail string `json:"mail"`
}

// resendLinks answers POST /v1/claims:resend {mail}, in the same way for every address.
func (s *Handlers) resendLinks(w http.ResponseWriter, r *http.Request, in resendRequest) error {
	address := strings.TrimSpace(in.Mail)
	if len(address) > walletlist.MaxEmail || !walletlist.IsEmail(address) {
		return fault.At("origin/api/shop.resendLinks", fault.Invalid, "/mail", "want one email address")
	}
	if err := s.Mail.AskForLinks(address, fairshare.Client(r.RemoteAddr).String(), languageOf(r)); err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, struct{}{})
}

// recoveredPass is a pass in the answers about a recovery. Only one that has begun to move has its link.
type recoveredPass struct {
	Name string `json:"pass_name"`
	URL  string `json:"url,omitempty"`
}

type tokenRequest struct {
	Token string `json:"token"`
}

// readRecovery answers POST /v1/claims:readRecovery {token}. It changes nothing.
func (s *Handlers) readRecovery(w http.ResponseWriter, _ *http.Request, in tokenRequest) error {
	all, err := s.Passes.Buyers.Recoverable(in.Token)
	if err != nil {
		return err
	}
	return s.sendRecovery(w, all, func(passes.Order) string { return "" })
}

type recoverRequest struct {
	Token string `json:"token"`
	recipientBody
}

// recoverPasses answers POST /v1/claims:recover {token, passkey, credential_id, device_bound}.
func (s *Handlers) recoverPasses(w http.ResponseWriter, r *http.Request, in recoverRequest) error {
	to, err := s.recipientOf(r, in.recipientBody)
	if err != nil {
		return err
	}

	moved, err := s.Mail.Recover(in.Token, to)
	if err != nil {
		return err
	}
	return s.sendRecovery(w, moved, func(o passes.Order) string { return s.linkOf(r, o).URL })
}

func (s *Handlers) sendRecovery(w http.ResponseWriter, all []passes.Purchase, linkOf func(passes.Order) string) error {
	out := struct {
		Passes        []recoveredPass `json:"passes"`
		PasskeyDomain string          `json:"passkey_domain,omitempty"`
	}{Passes: []recoveredPass{}}
	for _, p := range all {
		out.Passes = append(out.Passes, recoveredPass{p.PassName, linkOf(p.Order)})
	}
	out.PasskeyDomain = s.passkeyDomain()
	return rest.Send(w, http.StatusOK, out)
}
