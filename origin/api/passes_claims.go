package api

import (
	"cmp"
	"context"
	"encoding/hex"
	"math"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/origin/access/passes"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// maxClaimVideos is how many videos the page of a claimed link shows.
const maxClaimVideos = 20

// claimRoutes are for whoever has a claim link. Its secret is their only credential.
func (s *Server) claimRoutes() []rest.Route {
	return []rest.Route{
		{Pattern: "GET /claim", Handle: s.studio(Studio.ClaimPage)},
		{Pattern: "POST /v1/claims:read", Handle: s.readClaim},
		{Pattern: "POST /v1/claims", Handle: s.claim},
		{Pattern: "POST /v1/claims:move", Handle: s.moveClaim},
	}
}

// claimBody is what the holder of a link may know. It names neither the order nor the person.
type claimBody struct {
	Pass     string            `json:"pass_name"`
	Picture  []byte            `json:"picture,omitempty"`
	Chain    model.ChainID     `json:"chain"`
	Contract string            `json:"contract"`
	Token    string            `json:"token_id"`
	Lasts    int64             `json:"lasts_seconds,omitempty"`
	State    passes.OrderState `json:"state"`
	Delayed  bool              `json:"delayed,omitempty"`
	Wait     int64             `json:"wait_seconds,omitempty"` // about how long until the pass arrives
	Wallet   string            `json:"wallet,omitempty"`
	Videos   []claimVideo      `json:"videos"`

	PasskeyDomain string      `json:"passkey_domain,omitempty"`
	Passkey       passkey.Key `json:"passkey,omitzero"` // that has the pass
	MoveNonce     string      `json:"move_nonce,omitempty"`
	Replaces      bool        `json:"replaces,omitempty"` // a lost passkey or wallet
	NotMoved      bool        `json:"not_moved,omitempty"`
}

type claimVideo struct {
	Title string `json:"title"`
	URL   string `json:"url"`
}

func (s *Server) backsLink(m account.Maker) bool {
	return s.Accounts.Valid(m, account.ToUse(account.VideosWrite))
}

func (s *Server) claimRequest(w http.ResponseWriter, r *http.Request, in any) error {
	if err := cmp.Or(refuseForeignPage(r), rest.ReadJSON(w, r, in)); err != nil {
		return err
	}
	if s.Passes == nil {
		return fault.New("origin/api.claimRequest", fault.NotFound, "this origin has no claim links")
	}
	return nil
}

// readClaim answers POST /v1/claims:read {secret, picture}. It changes nothing.
func (s *Server) readClaim(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Secret  string `json:"secret"`
		Picture bool   `json:"picture"`
	}
	if err := s.claimRequest(w, r, &in); err != nil {
		return err
	}
	return s.sendClaim(w, r, in.Secret, in.Picture)
}

// claim answers POST /v1/claims {secret, wallet} or {secret, passkey}.
func (s *Server) claim(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Secret  string `json:"secret"`
		Wallet  string `json:"wallet"`
		Passkey string `json:"passkey"`
	}
	err := s.claimRequest(w, r, &in)
	to, bad := s.recipientOf(in.Wallet, in.Passkey)
	if err = cmp.Or(err, bad); err != nil {
		return err
	}
	if err := s.Passes.Claim(in.Secret, to, s.backsLink); err != nil {
		return err
	}
	return s.sendClaim(w, r, in.Secret, false)
}

func (s *Server) recipientOf(wallet, key string) (to passes.Recipient, err error) {
	const op = "origin/api.recipientOf"
	if key == "" {
		to.Wallet, err = walletOf("/wallet", evm.Tidy(wallet))
		return to, err
	}
	if _, watch := s.Cluster.PasskeyDomain(); !watch {
		return to, fault.At(op, fault.Unsupported, "/passkey", "passkeys do not work here: use a wallet")
	}
	if wallet != "" || to.Passkey.UnmarshalText([]byte(key)) != nil {
		return to, fault.At(op, fault.Invalid, "/passkey", "want a P-256 public key in hex, and no wallet")
	}
	to.Wallet = to.Passkey.Account()
	return to, nil
}

// moveClaim answers POST /v1/claims:move {secret, wallet, nonce, signature}.
func (s *Server) moveClaim(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Secret    string `json:"secret"`
		Wallet    string `json:"wallet"`
		Nonce     string `json:"nonce"`
		Signature string `json:"signature"`
	}
	err := s.claimRequest(w, r, &in)
	to, bad := walletOf("/wallet", in.Wallet)
	if err = cmp.Or(err, bad); err != nil {
		return err
	}
	signature, _ := hex.DecodeString(strings.TrimPrefix(in.Signature, "0x")) // Move refuses a broken one
	// Not the host of the request, which the caller chooses.
	page := strings.TrimSuffix(strings.ToLower(s.cfg.PublicURL), ":443")
	if err := s.Passes.Move(in.Secret, passes.Move{To: to, Nonce: in.Nonce, Signature: signature, Page: page}); err != nil {
		return err
	}
	return s.sendClaim(w, r, in.Secret, false)
}

func (s *Server) sendClaim(w http.ResponseWriter, r *http.Request, secret string, picture bool) error {
	ctx, cancel := context.WithTimeout(r.Context(), orderWait)
	defer cancel()
	c, o, err := s.Passes.Look(ctx, secret)
	if err != nil {
		return err
	}
	out := claimBody{Pass: c.Name, Chain: c.Chain, Contract: evm.Checksum(c.Contract), Token: o.Token,
		Lasts: o.Lasts, State: o.State, Videos: []claimVideo{}}
	if picture {
		out.Picture, _ = s.Labels.Picture(c.Contract) // the page works without one
	}
	switch {
	case o.Cancelled:
		out.State = passes.OrderCancelled
	case o.State == passes.OrderOpen && !s.backsLink(o.Maker):
		out.State = passes.OrderEnded
	case o.State == passes.OrderOpen:
		out.Replaces = !o.Wallet.IsZero()
	case !o.Wallet.IsZero():
		out.Wallet, out.Delayed = evm.Checksum(o.Wallet), o.State == passes.OrderClaiming && o.Detail != ""
		out.Wait = int64(math.Ceil(o.Wait.Seconds()))
	}
	if out.State == passes.OrderClaimed {
		out.Videos, out.Passkey, out.MoveNonce, out.NotMoved = s.videosToWatch(c), o.Passkey, o.MoveNonce, o.NotMoved
	}
	if domain, watch := s.Cluster.PasskeyDomain(); watch || out.MoveNonce != "" { // a move needs no edge
		out.PasskeyDomain = domain
	}
	w.Header().Set("Cache-Control", "no-store")
	return rest.Send(w, http.StatusOK, out)
}

func (s *Server) videosToWatch(c passes.Collection) []claimVideo {
	out := []claimVideo{}
	for _, v := range s.Cluster.PassVideos(model.TokenRef{Chain: c.Chain, Contract: c.Contract}) {
		if v.WatchURL != "" && len(out) < maxClaimVideos {
			out = append(out, claimVideo{v.Title, v.WatchURL})
		}
	}
	return out
}
