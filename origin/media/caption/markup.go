package caption

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	// override is a style override of ASS, such as {\i1\an8}. SubRip files contain them too.
	override = regexp.MustCompile(`\{\\[^}]*\}`)
	switches = regexp.MustCompile(`\\(b|i|u|an|a|p)(\d+)`)
	tag      = regexp.MustCompile(`^</?([A-Za-z][A-Za-z0-9]*)[^<>]*>`)
	entity   = regexp.MustCompile(`^&(amp|lt|gt|nbsp|lrm|rlm|#\d{1,6});`)
)

// payload converts the text of a caption to the payload of a WebVTT cue. It is empty if there is nothing to show. Top reports
// whether the caption belongs at the top of the picture.
func payload(s string) (text string, top bool) {
	drawing := false
	s = override.ReplaceAllStringFunc(s, func(o string) string {
		out := ""
		for _, m := range switches.FindAllStringSubmatch(o, -1) {
			switch name, value := m[1], m[2]; {
			case name == "p":
				drawing = drawing || value != "0"
			case name == "an":
				top = top || value >= "7" && len(value) == 1
			case name == "a": // the numbering of SSA
				top = top || value == "5" || value == "6" || value == "7"
			case value == "0":
				out += "</" + name + ">"
			default:
				out += "<" + name + ">"
			}
		}
		return out
	})
	if drawing {
		return "", false
	}
	s = strings.NewReplacer(`\N`, "\n", `\n`, "\n", `\h`, "\u00a0", "\r\n", "\n", "\r", "\n").Replace(s)
	var lines []string
	for line := range strings.SplitSeq(balanced(s), "\n") {
		if line = strings.TrimSpace(line); line != "" { // an empty line would end the cue
			lines = append(lines, line)
		}
	}
	out := strings.Join(lines, "\n")
	if !visible(out) {
		return "", false
	}
	return out, top
}

// balanced escapes a text for WebVTT. It keeps the tags for bold, italic and underlined text, closes those that are open, and
// drops all others.
func balanced(s string) string {
	var out strings.Builder
	var open []string
	for s != "" {
		if m := tag.FindStringSubmatch(s); s[0] == '<' && m != nil {
			name := strings.ToLower(m[1])
			known := name == "b" || name == "i" || name == "u"
			switch at := slices.Index(open, name); {
			case known && s[1] != '/' && at < 0:
				open = append(open, name)
				out.WriteString("<" + name + ">")
			case known && s[1] == '/' && at >= 0:
				// Tags that were opened later are closed first, and opened again.
				for _, n := range slices.Backward(open[at:]) {
					out.WriteString("</" + n + ">")
				}
				open = slices.Delete(open, at, at+1)
				for _, n := range open[at:] {
					out.WriteString("<" + n + ">")
				}
			}
			s = s[len(m[0]):]
			continue
		}
		r, size := utf8.DecodeRuneInString(s)
		switch {
		case r == '&' && !entity.MatchString(s):
			out.WriteString("&amp;")
		case r == '<':
			out.WriteString("&lt;")
		case r == '>':
			out.WriteString("&gt;")
		case r != '\n' && unicode.IsControl(r):
		default:
			out.WriteRune(r)
		}
		s = s[size:]
	}
	for _, n := range slices.Backward(open) {
		out.WriteString("</" + n + ">")
	}
	return out.String()
}

// visible reports whether a payload has anything but tags and spaces.
func visible(s string) bool {
	inTag := false
	for _, r := range strings.ReplaceAll(s, "&nbsp;", " ") {
		switch {
		case r == '<':
			inTag = true
		case r == '>' && inTag:
			inTag = false
		case !inTag && unicode.IsGraphic(r) && !unicode.IsSpace(r):
			return true
		}
	}
	return false
}
