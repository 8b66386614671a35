package brand

import (
	"html"
	"regexp"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// MaxLegalText is the limit of each text in bytes. Privacy policies from generators reach half of it.
const MaxLegalText = 200 << 10

var (
	lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n", "\u2028", "\n", "\u2029", "\n\n")
	// A page would show the source of these.
	otherFormat = regexp.MustCompile(`(?i)^(%PDF-|\{\\rtf|<(!doctype|html|\?xml|h[1-6]|p|div)[\s>])`)
	blankLines  = regexp.MustCompile(`\n\s*\n`)
	heading     = regexp.MustCompile(`^#{1,6}[ \t]+(.*)`)
	webAddress  = regexp.MustCompile(`https?://[\w\-.~:/?#@!$&*+,;=%]*[\w/]`)
)

// tidyText unifies line ends, and removes the control characters that word processors leave behind.
func tidyText(text string) string {
	keep := func(r rune) rune {
		if r == '\ufeff' || (unicode.IsControl(r) && r != '\n' && r != '\t') {
			return -1
		}
		return r
	}
	return strings.TrimSpace(strings.Map(keep, lineEnds.Replace(text)))
}

// CheckLegalTexts fails with Invalid, at the field, unless pages can show them.
func CheckLegalTexts(all model.LegalTexts) error {
	const op = "internal/conf/brand.CheckLegalTexts"
	byField := [][2]string{
		{"/terms_text", all.TermsText}, {"/privacy_text", all.PrivacyText}, {"/legal_notice_text", all.LegalNoticeText},
	}
	for _, one := range byField {
		switch field, text := one[0], one[1]; {
		case len(text) > MaxLegalText:
			return fault.At(op, fault.Invalid, field, "the text has %d bytes, limit %d: link it instead", len(text), MaxLegalText)
		case otherFormat.MatchString(text):
			return fault.At(op, fault.Invalid, field, "this is PDF, RTF or HTML: enter plain text, or link the page instead")
		}
	}
	return nil
}

// FooterOf returns the pages that an origin shows for its texts. origin is its URL, without a slash at the end.
func FooterOf(texts model.LegalTexts, origin string) model.Footer {
	page := func(text, path string) string {
		if text == "" || origin == "" {
			return ""
		}
		return origin + path
	}
	return model.Footer{
		Terms:       page(texts.TermsText, model.TermsPath),
		Privacy:     page(texts.PrivacyText, model.PrivacyPath),
		LegalNotice: page(texts.LegalNoticeText, model.LegalNoticePath),
	}
}

// LegalHTML returns a text as paragraphs. A line that begins with # is a heading, and web addresses are links.
func LegalHTML(text string) string {
	var out strings.Builder
	for _, block := range blankLines.Split(text, -1) {
		var lines []string
		endParagraph := func() {
			if len(lines) > 0 {
				out.WriteString(`<p dir="auto">` + strings.Join(lines, "<br>") + "</p>")
			}
			lines = nil
		}

		for line := range strings.SplitSeq(block, "\n") {
			if title := heading.FindStringSubmatch(line); title != nil {
				endParagraph()
				out.WriteString(`<h2 dir="auto">` + html.EscapeString(title[1]) + "</h2>")
			} else {
				lines = append(lines, withLinks(line))
			}
		}
		endParagraph()
	}
	return out.String()
}

func withLinks(line string) string {
	var out strings.Builder
	done := 0
	for _, at := range webAddress.FindAllStringIndex(line, -1) {
		address := html.EscapeString(line[at[0]:at[1]])
		out.WriteString(html.EscapeString(line[done:at[0]]))
		out.WriteString(`<a rel="noopener noreferrer" href="` + address + `">` + address + "</a>")
		done = at[1]
	}
	return out.String() + html.EscapeString(line[done:])
}
