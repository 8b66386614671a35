package brand

import (
	"bytes"
	"encoding/xml"
	"image"
	_ "image/jpeg" // for DecodeConfig
	_ "image/png"
	"io"
	"net/http"
	"strings"

	_ "golang.org/x/image/webp"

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

	// maxLogoSide limits the pixels, because every viewer's browser decodes them.
	maxLogoSide = 4096

	svgNamespace = "http://www.w3.org/2000/svg"
)

// Logo is a picture that stands before a site's name.
type Logo struct {
	// Name is the name of its file. It has a hash of the content, so no cache shows an older logo.
	Name        string
	ContentType string
	// File is what is published: the picture without its metadata.
	File []byte

	isComplete bool
}

// NewLogo reads a picture. Its type is that of the content, whatever the file was called. It accepts a damaged one,
// because a stored or configured logo must not keep a node from starting.
func NewLogo(picture []byte) (Logo, error) {
	const op = "internal/conf/brand.NewLogo"
	if len(picture) > MaxLogo {
		return Logo{}, fault.New(op, fault.Invalid, "the logo has %d bytes, want at most %d", len(picture), MaxLogo)
	}

	contentType := http.DetectContentType(picture)
	if !strings.HasPrefix(contentType, "image/") && rootOf(picture).Local == "svg" {
		contentType = SVG
	}
	format, known := map[string]struct {
		extension string
		clean     func([]byte) ([]byte, bool)
	}{
		"image/png": {".png", cleanPNG}, "image/jpeg": {".jpg", cleanJPEG}, "image/webp": {".webp", cleanWebP}, SVG: {".svg", cleanSVG},
	}[contentType]
	if !known {
		return Logo{}, fault.New(op, fault.Invalid, "the logo is not a PNG, JPEG, WebP or SVG picture")
	}

	file, isComplete := format.clean(picture)
	name := "logo-" + webfile.Hash(file)[:12] + format.extension
	return Logo{Name: name, ContentType: contentType, File: file, isComplete: isComplete}, nil
}

// CheckLogo is for a new logo. It also refuses what browsers would show as a broken picture.
func CheckLogo(picture []byte) error {
	const op = "internal/conf/brand.CheckLogo"
	logo, err := NewLogo(picture)
	if err != nil {
		return err
	}
	if !logo.isComplete {
		return fault.New(op, fault.Invalid, "the logo's file is cut off or damaged: export or download it again")
	}

	size, _, _ := image.DecodeConfig(bytes.NewReader(logo.File)) // an SVG has none
	if max(size.Width, size.Height) > maxLogoSide {
		return fault.New(op, fault.Invalid, "the logo has %d × %d pixels, want at most %d on each side", size.Width, size.Height, maxLogoSide)
	}

	if logo.ContentType == SVG {
		namespace := rootOf(picture).Space
		isEntity := strings.HasPrefix(namespace, "&") // as Illustrator writes it
		if namespace != svgNamespace && !isEntity {
			return fault.New(op, fault.Invalid, "browsers cannot show this SVG: add xmlns=%q to its <svg> tag", svgNamespace)
		}
	}
	return nil
}

// FitsPreviews reports whether there is a logo that link previews can show. They show no SVG.
func (l Logo) FitsPreviews() bool { return l.Name != "" && l.ContentType != SVG }

// newDecoder is lenient, because drawing programs declare other encodings than UTF-8, and entities of their own.
func newDecoder(file []byte) *xml.Decoder {
	dec := xml.NewDecoder(bytes.NewReader(bytes.ToValidUTF8(file, []byte("?"))))
	dec.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil }
	dec.Strict = false
	return dec
}

// rootOf returns the name of the first tag. It is empty if the file is not XML.
func rootOf(file []byte) xml.Name { return readRoot(newDecoder(file)) }

func readRoot(dec *xml.Decoder) xml.Name {
	for {
		token, err := dec.Token()
		if err != nil {
			return xml.Name{}
		}
		if start, ok := token.(xml.StartElement); ok {
			return start.Name
		}
	}
}

// isCompleteXML reports whether the first tag is closed.
func isCompleteXML(file []byte) bool {
	dec := newDecoder(file)
	return readRoot(dec).Local != "" && dec.Skip() == nil
}
