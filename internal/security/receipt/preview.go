package receipt

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxPreview bounds the text of a preview's grant. It has a certificate, and fits into a cookie.
const maxPreview = 3_800

// SignPreview signs, as an origin, that a browser may see a preview until a time. The wallet holds nothing:
// whatever a gate says about it is what a stranger gets.
func (s *Signer) SignPreview(id model.VideoID, w model.Wallet, g model.PreviewGrant, until time.Time) (model.Receipt, error) {
	return s.Sign(model.Receipt{Decision: model.Previewed, Rule: "preview", Wallet: w, Video: id, DecidedAt: time.Now(), GoodUntil: until.UTC().Round(0), Preview: &g})
}

// CheckPreview checks that a verified receipt lets a browser see a preview now. by is the certificate that
// signed it: an origin's.
func CheckPreview(r model.Receipt, by *x509.Certificate, id model.VideoID, now time.Time) error {
	const op = "internal/security/receipt.CheckPreview"
	switch {
	case r.Decision != model.Previewed || r.Preview == nil || r.Video != id || !id.IsPreview():
		return fault.New(op, fault.Forbidden, "this is not the grant of the preview")
	case !slices.Contains(by.Subject.OrganizationalUnit, string(model.OriginRole)):
		return fault.New(op, fault.Forbidden, "node %q is not certified as an origin", r.Node)
	case !now.Before(r.GoodUntil), r.DecidedAt.After(now.Add(clockSkew)):
		return fault.New(op, fault.Forbidden, "this preview has expired: start a new one")
	}
	return nil
}

// PreviewLogin returns the id of the login that a grant stands for. Ending that login ends the preview's sessions.
func PreviewLogin(r model.Receipt) model.LoginID { return model.LoginIDOf([]byte(r.Signature)) }

// PackPreview writes a preview's grant as text for a URL or a cookie.
func PackPreview(r model.Receipt) (string, error) {
	raw, err := json.Marshal(r)
	text := base64.RawURLEncoding.EncodeToString(raw)
	if err == nil && len(text) > maxPreview {
		err = fault.New("internal/security/receipt.PackPreview", fault.TooLarge, "the grant has %d characters, limit %d", len(text), maxPreview)
	}
	return text, err
}

// UnpackPreview reads what PackPreview wrote. The result is not verified.
func UnpackPreview(text string) (r model.Receipt, err error) {
	const op = "internal/security/receipt.UnpackPreview"
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err == nil && len(text) <= maxPreview {
		err = json.Unmarshal(raw, &r)
	}
	if err != nil || r.Preview == nil {
		return r, fault.New(op, fault.Forbidden, "this is not the grant of a preview")
	}
	return r, nil
}

// BrowserOf returns a hash of what a browser says about itself in each request, empty for a program. It cannot
// identify anybody, but a link that was passed on rarely finds the same one.
func BrowserOf(h http.Header) string {
	if h.Get("Sec-Fetch-Mode") == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(h.Get("User-Agent") + "\n" + h.Get("Accept-Language")))
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}
