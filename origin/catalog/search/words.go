package search

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

const (
	// maxWord is the longest word in bytes, after folding. Longer ones are cut.
	maxWord = 128
	// minTypo is the length in letters from which a word can have a typo. Too many short words differ
	// in one letter.
	minTypo = 4
)

// words iterates over the words of a text, folded and as written.
func words(text string) iter.Seq2[string, string] {
	return func(yield func(folded, shown string) bool) {
		for shown := range strings.FieldsFuncSeq(text, func(r rune) bool {
			return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r)
		}) {
			if folded := Fold(shown); folded != "" && !yield(cut(folded), shown) {
				return
			}
		}
	}
}

func cut(word string) string {
	if len(word) <= maxWord {
		return word
	}
	end := maxWord
	for !utf8.RuneStart(word[end]) {
		end--
	}
	return word[:end]
}

// letters replaces letters that Unicode does not take apart into a letter and an accent.
var letters = strings.NewReplacer("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "đ", "d", "ð", "d", "þ", "th", "ł", "l", "ı", "i", "ς", "σ")

// Fold returns a text in lower case and without accents, for comparisons.
func Fold(text string) string {
	ascii := true
	for i := range len(text) {
		ascii = ascii && text[i] < utf8.RuneSelf
	}
	if ascii {
		return strings.ToLower(text)
	}
	text = strings.Map(func(r rune) rune {
		if isAccent(r) {
			return -1
		}
		return r
	}, norm.NFKD.String(strings.ToLower(text)))
	return letters.Replace(text)
}

// isAccent reports whether a letter is the same word without this mark: accents of Latin, Greek and
// Cyrillic, and the vowel points of Hebrew and Arabic. In other scripts, marks are vowels.
func isAccent(r rune) bool {
	return r >= 0x0300 && r <= 0x036f || r >= 0x0591 && r <= 0x05c7 || r >= 0x064b && r <= 0x065f || r == 0x0670
}

// withoutSpaces reports whether a word is in a script that does not put spaces between words.
func withoutSpaces(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.In(first, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}

// isTypo reports whether two words differ by one letter that is missing, added or wrong, or by two
// neighbours that are swapped.
func isTypo(a, b string) bool {
	const widest = utf8.UTFMax // of one letter
	if d := len(a) - len(b); d > widest || d < -widest || a == b {
		return false
	}
	if utf8.RuneCountInString(a) < minTypo || unicode.IsNumber(rune(a[0])) {
		return false
	}
	same := 0
	for same < len(a) && same < len(b) && a[same] == b[same] {
		same++
	}
	for same > 0 && (same < len(a) && !utf8.RuneStart(a[same]) || same < len(b) && !utf8.RuneStart(b[same])) {
		same--
	}
	a, b = a[same:], b[same:]
	for same = 0; same < len(a) && same < len(b) && a[len(a)-1-same] == b[len(b)-1-same]; same++ {
	}
	for same > 0 && !utf8.RuneStart(a[len(a)-same]) {
		same--
	}
	a, b = a[:len(a)-same], b[:len(b)-same]
	if len(a) > 2*widest || len(b) > 2*widest {
		return false
	}
	x, y := []rune(a), []rune(b)
	switch {
	case len(x) <= 1 && len(y) <= 1:
		return true
	case len(x) == 2 && len(y) == 2:
		return x[0] == y[1] && x[1] == y[0]
	}
	return false
}
