package fetch

import (
	"mime"
	"net/url"
	"path"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/streamgate/streamgate/internal/media/container"
)

// Servers write Content-Disposition in many ways that RFC 6266 and mime.ParseMediaType refuse, and browsers accept.
var (
	extendedName = regexp.MustCompile(`(?i)(?:^|[;\s])filename\*\s*=\s*"?[\w-]*'[\w-]*'([^;"]+)`)
	plainName    = regexp.MustCompile(`(?i)(?:^|[;\s])filename\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^;]*))`)
	// token matches a UUID, or letters and digits that alternate more often than in a title.
	token = regexp.MustCompile(`(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-|([a-z]+[0-9]+){4}|[0-9a-f]{24}`)
)

// fileName returns the name that the server suggests, or else the path of the first address that names a video file. It
// is empty if there is none: any other path may be the secret of a link, and the name becomes a title.
func fileName(disposition string, addresses ...*url.URL) string {
	if name := suggestedName(disposition); name != "" {
		return name
	}

	for _, u := range addresses {
		_, isVideo := container.ByEnding(strings.TrimPrefix(path.Ext(u.Path), "."))
		if isVideo && !token.MatchString(path.Base(u.Path)) {
			return toUTF8(u.Path)
		}
	}
	return ""
}

func suggestedName(disposition string) string {
	var name string
	if found := extendedName.FindStringSubmatch(disposition); found != nil {
		name = found[1]
	} else if found := plainName.FindStringSubmatch(disposition); found != nil {
		name = strings.ReplaceAll(found[1], `\"`, `"`) + found[2]
	}

	if decoded, err := new(mime.WordDecoder).DecodeHeader(name); err == nil { // RFC 2047, as in email
		name = decoded
	}
	if decoded, err := url.PathUnescape(name); err == nil { // otherwise it is a real percent sign
		name = decoded
	}
	return strings.TrimSpace(toUTF8(name))
}

// toUTF8 reads other text as Windows-1252, which includes Latin-1.
func toUTF8(text string) string {
	if utf8.ValidString(text) {
		return text
	}
	decoded, _ := charmap.Windows1252.NewDecoder().String(text) // every byte has a meaning
	return decoded
}
