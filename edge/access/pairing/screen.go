package pairing

import (
	"crypto/rand"
	"net/http"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Begin answers a screen that wants to play a video with a code to show.
func (s *Service) Begin(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/pairing.Begin"
	var in struct {
		Video model.VideoID `json:"video"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	video, err := s.Videos.Video(r.Context(), in.Video)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if s.Public(video) {
		return fault.At(op, fault.Invalid, "/video", "anybody may watch this video: open a session")
	}
	base, d := s.BaseURL(r), device{secret: rand.Text()}
	p := model.Pairing{Video: video.ID, Site: siteOf(r, base), Screen: s.deviceOf(r), State: model.PairingWaiting, Until: time.Now().Add(codeTTL), Secret: d.hash()}
	for range attempts {
		p.Code = newCode()
		if err = s.Store.AddPairing(r.Context(), p); fault.KindOf(err) != fault.Conflict || err == nil {
			break
		}
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	d.code = p.Code
	reply.JSON(w, http.StatusOK, struct {
		DeviceCode      string `json:"device_code"`
		UserCode        string `json:"user_code"`
		VerificationURI string `json:"verification_uri"`
		ExpiresIn       int    `json:"expires_in"`
		Interval        int    `json:"interval"`
	}{d.String(), p.Code, base + "/link", int(codeTTL.Seconds()), int(interval.Seconds())})
	return nil
}

// siteOf returns the host of the page that sent a request.
func siteOf(r *http.Request, base string) string {
	for _, page := range []string{r.Header.Get("Origin"), base} {
		if u, err := url.Parse(page); err == nil && u.Host != "" {
			return u.Host
		}
	}
	return r.Host
}

// screenStatus is what the screen learns about its pairing. Once the viewer has approved, it has the login.
type screenStatus struct {
	State   model.PairingState `json:"state"`
	Version int                `json:"version"`
	Phone   *deviceInfo        `json:"phone,omitempty"`
	Token   string             `json:"token,omitempty"`
	Address string             `json:"address,omitempty"`
	Expires *time.Time         `json:"expires_at,omitempty"`
}

// Await tells a screen about its pairing. If the request names the version that the screen knows, it
// waits for a later one.
func (s *Service) Await(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/access/pairing.Await"
	var in struct {
		DeviceCode string `json:"device_code"`
		After      int    `json:"after"`
	}
	if err := reply.ReadJSON(w, r, &in); err != nil {
		return err
	}
	d := readDevice(in.DeviceCode)
	if readCode(d.code) != d.code || d.code == "" {
		return expired()
	}
	p, err := s.await(r, d, in.After)
	if err != nil {
		return fault.Wrap(op, err)
	}
	out := screenStatus{State: p.State, Version: p.Version, Phone: describe(p.Phone, r)}
	if p.State == model.PairingApproved {
		v := model.Viewer{Wallet: p.Wallet, Voucher: p.Voucher, Signed: model.Login(p.Login), Video: p.Video}
		token, expires, err := s.Logins.IssueFor(v)
		if err != nil {
			return fault.Wrap(op, err)
		}
		signin.SetVideoCookie(w, p.Video, token, expires)
		expires = expires.UTC()
		out.Token, out.Address, out.Expires = token, evm.Checksum(p.Wallet), &expires
	}
	reply.JSON(w, http.StatusOK, out)
	return nil
}

// await returns the browser's pairing, after a while if it has no version above after yet.
func (s *Service) await(r *http.Request, d device, after int) (model.Pairing, error) {
	for begun := time.Now(); ; {
		p, err := s.Store.Pairing(r.Context(), d.code, max(after, 0), "")
		switch {
		case err == nil && !d.owns(p.Secret), fault.KindOf(err) == fault.NotFound && err != nil:
			return p, expired()
		case err != nil, p.Version > after, time.Since(begun) > longestWait, r.Context().Err() != nil, s.Stopping.Err() != nil:
			return p, err
		}
	}
}
