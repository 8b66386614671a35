// Package title validates titles of videos and derives a title from a file name. Uploads, the
// creators' API, archives and the command line share these rules.
package title

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rivo/uniseg"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
)

const (
	// MaxCharacters limits a title in user-perceived characters (grapheme clusters): a family
	// emoji is one, and so is a letter with its accents.
	MaxCharacters = 200
	// MaxBytes limits a title in UTF-8. 200 of the longest emoji, with 35 bytes each, fit; a
	// letter with thousands of accents does not.
	MaxBytes = 8 << 10
	// maxEnding is the longest file extension that is recognized without a list.
	maxEnding = 4
	// Untitled is the title of a video whose file name has no visible characters.
	Untitled = "Untitled"
)

// Check returns an error if a title is not allowed. Field is the error's field.
func Check(field, title string) error {
	const op = "internal/media/title.Check"
	switch {
	case blank(title):
		return fault.At(op, fault.Invalid, field, "is empty, want 1 to %d characters", MaxCharacters)
	case len(title) > MaxBytes:
		return fault.At(op, fault.Invalid, field, "want at most %d bytes, found %d", MaxBytes, len(title))
	case !Printable(title):
		return fault.At(op, fault.Invalid, field, "want printable characters, found invisible or control characters")
	}
	n := 0
	for range characters(title) {
		n++
	}
	if n > MaxCharacters {
		return fault.At(op, fault.Invalid, field, "want 1 to %d characters, found %d", MaxCharacters, n)
	}
	return nil
}

// Printable reports whether text is UTF-8 without invisible characters, except those that some
// scripts need. Others could reverse the text around them or hide in it.
func Printable(text string) bool {
	if !utf8.ValidString(text) {
		return false
	}
	for character := range characters(text) {
		if !visible(character) && !strings.Contains(harmless, character) {
			return false
		}
	}
	return true
}

// viramas join the consonants around them into one character in Indic scripts (UAX 29, GB9c).
const viramas = "\u094d\u09cd\u0acd\u0b4d\u0c4d\u0d4d"

// characters iterates over the user-perceived characters of a text.
func characters(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for state := -1; text != ""; {
			character, rest, _, next := uniseg.FirstGraphemeClusterInString(text, state)
			for rest != "" && joined(character, rest) {
				_, rest, _, next = uniseg.FirstGraphemeClusterInString(rest, next)
				character = text[:len(text)-len(rest)]
			}
			if text, state = rest, next; !yield(character) {
				return
			}
		}
	}
}

// joined reports whether a character includes the start of rest.
func joined(character, rest string) bool {
	last, _ := utf8.DecodeLastRuneInString(strings.TrimSuffix(character, "\u200d"))
	first, _ := utf8.DecodeRuneInString(rest)
	return strings.ContainsRune(viramas, last) && unicode.IsLetter(first) && last>>7 == first>>7 // of the same script
}

// harmless are invisible characters that are allowed: direction marks, which keep "C++" together in
// Arabic and Hebrew, and the zero-width space, at which a line of Thai or Khmer may break.
const harmless = "\u200e\u200f\u061c\u200b"

// blank reports whether text has no visible characters.
func blank(text string) bool {
	return strings.TrimFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune(harmless+"\u200c\u200d\u2800\u3164\uffa0\u115f\u1160", r)
	}) == ""
}

// blackFlag is the first character of regional flags, such as Scotland's. Tag characters follow.
const blackFlag = "\U0001F3F4"

// visible reports whether a character is allowed in a title.
func visible(character string) bool {
	for _, r := range character {
		switch {
		case unicode.IsPrint(r), unicode.Is(unicode.Zs, r): // Japanese and French use their own spaces
		case r == '\u200c', r == '\u200d': // joiners, used by Persian and emoji
		case r >= '\U000E0020' && r <= '\U000E007F' && strings.HasPrefix(character, blackFlag):
		case unicode.Is(unicode.Co, r): // private use, such as the apple on Apple's keyboards
		case unassigned(r):
		default:
			return false
		}
	}
	return true
}

// unassigned reports whether r may be a new emoji that this program's version of Unicode does not
// know yet. Code points reserved for invisible characters do not count.
func unassigned(r rune) bool {
	reserved := r == '\u2065' || r >= '\uFFF0' && r <= '\uFFF8' || r >= '\U000E0000' && r <= '\U000E0FFF'
	never := r >= '\uFDD0' && r <= '\uFDEF' || r&0xFFFE == 0xFFFE
	return !reserved && !never && unicode.Is(unicode.Cn, r)
}

// FileName returns the name of a file from a Unix or Windows path, without characters that are not
// allowed in a title.
func FileName(path string) string { return trim(visibleName(path)) }

func visibleName(path string) string { return base(Visible(path)) }

// Visible returns a text without the characters that are not allowed in a title.
func Visible(text string) string {
	var out strings.Builder
	for character := range characters(strings.ToValidUTF8(text, "\uFFFD")) {
		if visible(character) || strings.Contains(harmless, character) {
			out.WriteString(character)
		}
	}
	return out.String()
}

// base removes the folders. A backslash only separates folders if the path starts with a drive or a
// server; otherwise it is part of the name, as in AC\DC.
func base(path string) string {
	separators := "/"
	if strings.HasPrefix(path, `\\`) || len(path) > 2 && path[1:3] == `:\` {
		separators = `/\`
	}
	return path[strings.LastIndexAny(path, separators)+1:]
}

// trim removes spaces and harmless invisible characters at both ends.
func trim(s string) string { return strings.TrimFunc(s, isSpace) }

func isSpace(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(harmless, r) }

// FromFile makes a title from a file's path: its name without folder and extension, shortened to the
// limits of a title. It returns Untitled if the name has no visible characters.
func FromFile(path string) string {
	name := strings.TrimRightFunc(visibleName(path), isSpace)
	if at := strings.LastIndexByte(name, '.'); at > 0 && isEnding(name[at+1:]) {
		name = name[:at]
	}
	if blank(name) {
		return Untitled
	}
	return cut(trim(name))
}

// isEnding recognizes file extensions such as mp4, but not the end of "Dr. Strangelove" or
// "Version 2.0".
func isEnding(s string) bool {
	if _, known := container.ByEnding(s); known {
		return true
	}
	letter := false
	for _, c := range []byte(s) {
		switch {
		case c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z':
			letter = true
		case c < '0' || c > '9':
			return false
		}
	}
	return letter && len(s) > 1 && len(s) <= maxEnding // not the K in J.F.K
}

// Short shortens a title to a number of characters for a list. The last one is then an ellipsis.
func Short(s string, limit int) string {
	kept, n := 0, 0
	for character := range characters(s) {
		if n++; n < limit {
			kept += len(character)
		}
	}
	if n <= limit {
		return s
	}
	return trim(s[:kept]) + "…"
}

var emptyLine = regexp.MustCompile(`\n\s*\n`)

// Excerpt returns a description's first paragraph as one line of at most limit characters. It cuts between two
// words, unless that would drop half of the text, as in scripts without spaces.
func Excerpt(text string, limit int) string {
	paragraph := emptyLine.Split(strings.TrimSpace(text), 2)[0]
	line := strings.Join(strings.Fields(paragraph), " ")
	short := Short(line, limit)
	if short == line {
		return line
	}

	kept := strings.TrimSuffix(short, "…")
	endsWithWord := strings.HasPrefix(line, kept+" ")
	if space := strings.LastIndexByte(kept, ' '); !endsWithWord && space > len(kept)/2 {
		kept = kept[:space]
	}
	return strings.TrimRight(kept, ",;:.") + "…"
}

// cut shortens s to the limits of a title.
func cut(s string) string {
	size, n := 0, 0
	for character := range characters(s) {
		if n == MaxCharacters || size+len(character) > MaxBytes {
			break
		}
		size += len(character)
		n++
	}
	return trim(s[:size])
}
