package shop

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// The lengths of a request id. It leads to a link, so it must not be guessable.
const minRequestID, maxRequestID = 16, 128

// freeSaleBody names a sale of a video's offer.
type freeSaleBody struct {
	Video model.VideoID `json:"video"`
	Sale  string        `json:"sale"`
}

// offeredSale finds a sale in the offer of a video. A sale's address is public, but a pass's link leads to its unlisted
// videos. So the caller must know one of them.
func (s *Handlers) offeredSale(ctx context.Context, in freeSaleBody) (model.SaleRef, error) {
	contract, err := rest.WalletOf("/sale", in.Sale)
	if err != nil {
		return model.SaleRef{}, err
	}
	offer, err := s.Cluster.Offer(ctx, in.Video)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return model.SaleRef{}, err
	}
	sales := plans.Sales(*cmp.Or(offer, &model.Offer{}))
	i := slices.IndexFunc(sales, func(ref model.SaleRef) bool { return ref.Contract == contract })
	if i < 0 {
		return model.SaleRef{}, fault.New("origin/api/shop.offeredSale", fault.NotFound, "no published video with this id offers this sale")
	}
	return sales[i], nil
}

// readFreeOffer answers POST /v1/claims:readFree {video, sale}, so that nobody makes a passkey in vain.
func (s *Handlers) readFreeOffer(w http.ResponseWriter, r *http.Request, in freeSaleBody) error {
	ref, err := s.offeredSale(r.Context(), in)
	if err != nil {
		return err
	}

	offer, err := s.Passes.Claims.FreeOffer(ref)
	if err != nil {
		return err
	}

	out := struct {
		Pass          string `json:"pass_name"`
		Picture       []byte `json:"picture,omitempty"`
		Lasts         int64  `json:"lasts_seconds,omitempty"`
		PasskeyDomain string `json:"passkey_domain,omitempty"`
		EmailLogin    bool   `json:"email_login,omitempty"`
	}{Pass: offer.Name, Lasts: offer.Lasts, EmailLogin: s.deliversByEmail(offer.Contract)}
	out.Picture, _ = s.Labels.Picture(offer.Contract) // the page works without one
	out.PasskeyDomain = s.passkeyDomain()
	return rest.Send(w, http.StatusOK, out)
}

type freeRequest struct {
	freeSaleBody
	recipientBody
	RequestID string `json:"request_id"`
}

// claimFree answers POST /v1/claims:free {video, sale, request_id, passkey, credential_id, device_bound} with the secret
// of the pass's link. deliver can replace the passkey.
func (s *Handlers) claimFree(w http.ResponseWriter, r *http.Request, in freeRequest) error {
	const op = "origin/api/shop.claimFree"
	switch {
	case in.Passkey == "" && in.Deliver == "":
		return fault.At(op, fault.Invalid, "/passkey", "missing; wallets claim on the video's page")
	case len(in.RequestID) < minRequestID || len(in.RequestID) > maxRequestID:
		return fault.At(op, fault.Invalid, "/request_id", "want %d to %d random characters", minRequestID, maxRequestID)
	}

	to, err := s.recipientOf(r, in.recipientBody)
	if err != nil {
		return err
	}

	ref, err := s.offeredSale(r.Context(), in.freeSaleBody)
	if err != nil {
		return err
	}

	to.Language = languageOf(r)
	secret, err := s.Passes.Claims.ClaimFree(r.Context(),
		passes.FreeClaim{Sale: ref, To: to, Request: in.RequestID, Client: fairshare.Client(r.RemoteAddr).String()})
	if err != nil {
		return err
	}

	return rest.Send(w, http.StatusOK, map[string]string{"secret": secret})
}
