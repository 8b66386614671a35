package brand

import (
	"bytes"
	"encoding/xml"
	"io"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/webfile"
)

const (
	// MaxLogo limits the file, because every viewer loads it.
	MaxLogo = 256 << 10
	// SVG is the type of a logo that may have scripts, which run if a browser opens it as a page.
	SVG = "image/svg+xml"
	// LogoPolicy is the Content-Security-Policy that stops them.
	LogoPolicy = "default-src 'none'; style-src 'unsafe-inline'; sandbox"
)

// Logo is a picture that stands before a site's name.
type Logo struct {
	// Name is the name of its file. It has a hash of the content, so no cache shows an older logo.
	Name        string
	ContentType string
}

// NewLogo checks a picture. Its type is that of the content, whatever the file was called.
func NewLogo(picture []byte) (Logo, error) {
	const op = "internal/conf/brand.NewLogo"
	if len(picture) > MaxLogo {
		return Logo{}, fault.New(op, fault.Invalid, "the logo has %d bytes, want at most %d", len(picture), MaxLogo)
	}
	contentType := http.DetectContentType(picture)
	if isSVG(picture) {
		contentType = SVG
	}
	extensions := map[string]string{"image/png": ".png", "image/jpeg": ".jpg", "image/webp": ".webp", SVG: ".svg"}
	extension, known := extensions[contentType]
	if !known {
		return Logo{}, fault.New(op, fault.Invalid, "the logo is not a PNG, JPEG, WebP or SVG picture")
	}
	return Logo{Name: "logo-" + webfile.Hash(picture)[:12] + extension, ContentType: contentType}, nil
}

// FitsPreviews reports whether there is a logo that link previews can show. They show no SVG.
func (l Logo) FitsPreviews() bool { return l.Name != "" && l.ContentType != SVG }

func isSVG(b []byte) bool {
	dec := xml.NewDecoder(bytes.NewReader(b))
	// Drawing programs declare other encodings than UTF-8, and entities of their own. Only the first tag is needed.
	dec.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil }
	dec.Strict = false
	for {
		token, err := dec.Token()
		if err != nil {
			return false
		}
		if start, ok := token.(xml.StartElement); ok {
			return start.Name.Local == "svg"
		}
	}
}
