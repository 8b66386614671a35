package caption

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
)

// encodings are the usual encodings of old captions, with the ISO 639 codes of their languages. All other languages use the
// last one.
const encodings = `
windows-1251 ru rus uk ukr bg bul be bel sr srp mk mkd mac
windows-1250 pl pol cs ces cze sk slk slo hu hun sl slv hr hrv ro ron rum bs bos sq sqi alb
windows-1253 el ell gre
windows-1254 tr tur az aze
windows-1255 he heb yi yid
windows-1256 ar ara fa fas per ur urd
windows-1257 lt lit lv lav et est
windows-1258 vi vie
windows-874 th tha
shift_jis ja jpn
euc-kr ko kor
gb18030 zh zho chi
windows-1252`

// encodingOf guesses the encoding of a track and returns a function that decodes it. Files should have UTF-8. Single captions
// that are damaged do not change the guess for the others.
func encodingOf(all [][]byte, language string) func([]byte) string {
	special, broken := 0, 0
	for _, b := range all {
		if slices.ContainsFunc(b, func(c byte) bool { return c >= utf8.RuneSelf }) {
			special++
			if !utf8.Valid(b) {
				broken++
			}
		}
	}
	old := oldEncoding(language)
	return func(b []byte) string {
		switch {
		case bytes.HasPrefix(b, []byte("\xfe\xff")), bytes.HasPrefix(b, []byte("\xff\xfe")):
			return decoded(unicode.UTF16(unicode.BigEndian, unicode.UseBOM), b)
		case len(b) > 1 && b[1] == 0 && b[0] != 0:
			return decoded(unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), b)
		case len(b) > 1 && b[0] == 0 && b[1] != 0:
			return decoded(unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), b)
		case utf8.Valid(b) && 2*broken <= special:
			return strings.TrimPrefix(string(b), "\uFEFF")
		}
		return decoded(old, b)
	}
}

func decoded(e encoding.Encoding, b []byte) string {
	out, err := e.NewDecoder().Bytes(b)
	if err != nil {
		return strings.ToValidUTF8(string(b), "\uFFFD")
	}
	return string(out)
}

// oldEncoding returns the usual encoding of a language before UTF-8.
func oldEncoding(language string) encoding.Encoding {
	name := ""
	for row := range strings.Lines(encodings) {
		if f := strings.Fields(row); len(f) > 0 {
			if name = f[0]; slices.Contains(f[1:], language) {
				break
			}
		}
	}
	e, err := htmlindex.Get(name)
	if err != nil {
		panic(err) // impossible: the table has only names of the index
	}
	return e
}
