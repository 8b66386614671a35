package fault

import (
	"strings"
	"unicode/utf8"
)

// Limits of an error's text in an answer, in characters.
const (
	maxWord, keptOfWord = 500, 40 // a URL or an email address fits
	maxText, keptOfText = 2000, 400
)

// Shorten keeps an error from repeating a huge input. It cuts the middle out of long words, and then out of the whole
// text, because the cause stands before or after the input.
func Shorten(text string) string {
	if len(text) <= maxWord {
		return text
	}

	var out strings.Builder
	for word := range strings.SplitAfterSeq(text, " ") {
		out.WriteString(elide(word, maxWord, keptOfWord))
	}
	return elide(out.String(), maxText, keptOfText)
}

// elide leaves only some characters at each end of a text that exceeds a limit.
func elide(text string, limit, kept int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	all := []rune(text)
	return string(all[:kept]) + "…" + string(all[len(all)-kept:])
}

func (p Problem) shortened() Problem {
	p.Detail, p.Field = Shorten(p.Detail), Shorten(p.Field)
	return p
}
