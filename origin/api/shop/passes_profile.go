package shop

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// profileFields are the fields of a profile in a request.
type profileFields struct {
	Description string `json:"description"`
	Owner       string `json:"owner"`
	RoyaltyBps  int    `json:"royalty_bps"`
}

func (in profileFields) profile() (passes.Profile, error) {
	owner, err := rest.OptionalWallet("/owner", in.Owner)
	return passes.Profile{Description: in.Description, Owner: owner, RoyaltyBps: in.RoyaltyBps}, err
}

// setPassProfile answers POST /v1/passes/{contract}:setProfile {description, owner, royalty_bps}.
func (s *Handlers) setPassProfile(w http.ResponseWriter, r *http.Request, contract model.Address, in profileFields) error {
	profile, err := s.checkedProfile(r.Context(), contract, in)
	if err != nil {
		return err
	}

	noteProfile(r, contract, profile)
	c, err := s.Passes.Collections.SetProfile(contract, profile, s.profileApproval(r))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, s.collectionOf(c))
}

func (s *Handlers) profileApproval(r *http.Request) passes.ProfileApproval {
	return func(pass model.Address, was, next passes.Profile) error {
		return s.Money.NoteProfile(account.CallerOf(r.Context()), pass, was, next)
	}
}

// noteProfile tells the audit log who gets the royalty of a pass.
func noteProfile(r *http.Request, contract model.Address, p passes.Profile) {
	rest.NoteDetail(r, map[string]string{"contract": contract.String(), "owner": p.Owner.String(), "royalty_bps": strconv.Itoa(p.RoyaltyBps)})
}

// setPassPicture stores or removes a picture, and tells the wallets that show it.
func (s *Handlers) setPassPicture(contract model.Address, jpeg []byte) error {
	if err := s.Labels.SetPicture(contract, jpeg); err != nil || s.Passes == nil {
		return err
	}
	return s.Passes.Collections.PictureChanged(contract)
}

func (s *Handlers) passOfPage(r *http.Request) (model.TokenRef, error) {
	if s.Passes == nil {
		return model.TokenRef{}, fault.New("origin/api/shop.passOfPage", fault.NotFound, "this origin has no such pass")
	}
	return s.Passes.Collections.ByPage(r.PathValue("page"))
}

// passPage answers GET /pass/{page} with a redirect to the pass's first listed video. Anybody can follow the link, so
// without one it leads to the home page, where holders find their unlisted videos.
func (s *Handlers) passPage(w http.ResponseWriter, r *http.Request, pass model.TokenRef) error {
	to := s.Cluster.HomeURL()
	for _, v := range slices.Backward(s.Cluster.PassVideos(pass)) {
		if v.Listed && v.WatchURL != "" {
			to = v.WatchURL
			break
		}
	}
	if to == "" {
		return fault.New("origin/api/shop.passPage", fault.NotFound, "the videos of this pass are not listed: ask its creator for their links")
	}

	w.Header().Set("Cache-Control", "public, max-age=60")
	http.Redirect(w, r, to, http.StatusFound)
	return nil
}

// publicPassPicture answers GET /pass/{page}/picture.
func (s *Handlers) publicPassPicture(w http.ResponseWriter, r *http.Request, pass model.TokenRef) error {
	picture, err := s.Labels.Picture(pass.Contract)
	mediaType := "image/jpeg"
	if err != nil && fault.KindOf(err) == fault.NotFound {
		mediaType = "image/png"
		picture, err = plainPicture(pass.Contract)
	}
	if err != nil {
		return err
	}

	h := w.Header()
	h.Set("Content-Type", mediaType)
	h.Set("Cache-Control", "public, max-age=300")
	h.Set("Access-Control-Allow-Origin", "*") // wallets that run in a browser fetch it
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(picture))
	return nil
}

// plainPicture returns a play button, on a dark colour that follows from an address. It is a PNG, because many wallets
// show no SVG.
func plainPicture(of model.Address) ([]byte, error) {
	const side, left, tip = 400, 150, 290
	ground := color.RGBA{R: 32 + of[0]/2, G: 32 + of[1]/2, B: 32 + of[2]/2, A: 255}
	picture := image.NewPaletted(image.Rect(0, 0, side, side), color.Palette{ground, color.White})
	for x := left; x < tip; x++ {
		half := (tip - x) * 3 / 5
		for y := side/2 - half; y < side/2+half; y++ {
			picture.SetColorIndex(x, y, 1)
		}
	}
	var out bytes.Buffer
	err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&out, picture)
	return out.Bytes(), fault.Wrap("origin/api/shop.plainPicture", err)
}
