package pairing

import (
	"context"
	"net/http"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// Typed answers a phone on which somebody typed a code, with what the screen asks for. The screen
// learns which phone that was.
func (s *Service) Typed(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		UserCode string `json:"user_code"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	p, err := s.change(r, in.UserCode, func(p *model.Pairing) { p.State, p.Phone = model.PairingTyped, s.deviceOf(r) })
	if err != nil {
		return fault.Wrap("edge/access/pairing.Typed", err)
	}
	reply.JSON(w, http.StatusOK, struct {
		Video   model.VideoID `json:"video"`
		Site    string        `json:"site"`
		Screen  *deviceInfo   `json:"screen"`
		Expires time.Time     `json:"expires_at"`
	}{p.Video, p.Site, describe(p.Screen, r), p.Until.UTC()})
	return nil
}

// Message answers with the message that lets the screen play the video.
func (s *Service) Message(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/pairing.Message"
	var in struct {
		UserCode string        `json:"user_code"`
		Address  string        `json:"address"`
		ChainID  model.ChainID `json:"chain_id"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	address, err := evm.ParseAddress(in.Address)
	if err != nil {
		return fault.At(op, fault.Invalid, "/address", "%s", fault.Detail(err))
	}
	p, err := s.open(r, in.UserCode)
	if err != nil {
		return fault.Wrap(op, err)
	}
	challenge, err := s.Messages.IssueForScreen(r.Host, address, in.ChainID, p.Video, p.Code)
	if err != nil {
		return fault.Wrap(op, err)
	}
	reply.JSON(w, http.StatusOK, challenge)
	return nil
}

// Approve lets the screen play the video, if the wallet signed the message for it and may watch. The
// token in the response opens the same video, and signing out with it ends playback on the screen.
func (s *Service) Approve(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/pairing.Approve"
	var in struct {
		UserCode  string `json:"user_code"`
		Message   string `json:"message"`
		Signature string `json:"signature"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	p, err := s.open(r, in.UserCode)
	if err != nil {
		return fault.Wrap(op, err)
	}
	proof, err := s.Logins.Confirm(r, in.Message, in.Signature, "")
	if err != nil {
		return fault.Wrap(op, signin.Refuse(w, r, proof.Proof, err))
	}
	if proof.Video != p.Video || proof.Code != p.Code {
		return fault.New(op, fault.Unauthorized, "the message is not for this screen: type its code again")
	}
	v := proof.Viewer()
	if err := s.Rights.MayWatch(r.Context(), p.Video, proof.Address, proof.Voucher); err != nil {
		return err // while the screen still shows its code, so that another account can try
	}
	token, expires, err := s.Logins.Accept(r.Context(), proof)
	if err != nil {
		return fault.Wrap(op, err)
	}
	_, err = s.change(r, in.UserCode, func(p *model.Pairing) {
		p.State, p.Phone = model.PairingApproved, s.deviceOf(r)
		p.Wallet, p.Voucher, p.Login = v.Wallet, v.Voucher, []byte(v.Signed)
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	s.Log.Info("video opened on another screen", zap.String("video", string(p.Video)), zap.String("wallet", v.Wallet.Short()))
	reply.JSON(w, http.StatusOK, struct {
		Token   string    `json:"token"`
		Address string    `json:"address"`
		Expires time.Time `json:"expires_at"`
	}{token, evm.Checksum(v.Wallet), expires.UTC()})
	return nil
}

// Decline ends a pairing whose code was typed on this phone.
func (s *Service) Decline(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		UserCode string `json:"user_code"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if _, err := s.change(r, in.UserCode, func(p *model.Pairing) { p.State = model.PairingDeclined }); err != nil {
		return fault.Wrap("edge/access/pairing.Decline", err)
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// open returns the pairing whose code was typed, if nobody has decided yet.
func (s *Service) open(r *http.Request, typed string) (model.Pairing, error) {
	code := readCode(typed)
	if code == "" && looksLikeCode(typed) {
		return model.Pairing{}, fault.New("edge/access/pairing.open", fault.NotFound, "no screen shows this code")
	}
	if code == "" {
		return model.Pairing{}, fault.At("edge/access/pairing.open", fault.Invalid, "/user_code", "a code has three letters and three digits, such as KTR482")
	}
	p, err := s.Store.Pairing(r.Context(), code, 0, fairshare.Client(r.RemoteAddr).String())
	if err == nil && (p.State == model.PairingApproved || p.State == model.PairingDeclined) {
		return p, expired()
	}
	return p, err
}

// change changes the pairing whose code was typed, if nobody has decided yet.
func (s *Service) change(r *http.Request, typed string, change func(*model.Pairing)) (p model.Pairing, err error) {
	for range attempts {
		if p, err = s.open(r, typed); err != nil {
			return p, err
		}
		change(&p)
		p.Version++
		if err = s.Store.ChangePairing(context.WithoutCancel(r.Context()), p); err == nil || fault.KindOf(err) != fault.Conflict {
			return p, err
		}
	}
	return p, err
}
