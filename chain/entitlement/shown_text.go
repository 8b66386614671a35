package entitlement

import (
	"bytes"
	"math/big"
	"strings"
	"unicode"
)

const (
	// maxNameRunes is the longest name of a contract that is shown to viewers.
	maxNameRunes = 60
	// maxMarks bounds the combining marks on one letter. A taller stack would cover the lines around it.
	maxMarks = 4
	// joiners are invisible, but Persian, Indic scripts and emoji are spelled with them.
	joiners = "\u200c\u200d"
	// blankBraille looks like a space, but counts as a symbol.
	blankBraille = '\u2800'
)

// shownText decodes a name or symbol, for people: an ABI string, or the 32 bytes that tokens from
// before the standard return. The text comes from a contract that anybody may have written, so only
// visible characters stay.
func shownText(b []byte) string {
	text := bytes.TrimRight(b, "\x00")
	if isBytes(b) {
		n := new(big.Int).SetBytes(b[word : 2*word]).Int64()
		text = b[2*word : 2*word+n]
	} else if len(b) != word {
		return ""
	}
	s := strings.Join(strings.Fields(visible(string(text))), " ")
	if runes := []rune(s); len(runes) > maxNameRunes {
		s = string(runes[:maxNameRunes-1]) + "…"
	}
	return s
}

// visible removes the characters that could hide in a text, reverse it or draw over other text.
func visible(text string) string {
	last, marks := ' ', 0
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r), r == blankBraille:
			r = ' '
		case strings.ContainsRune(joiners, r):
			if last <= unicode.MaxASCII || strings.ContainsRune(joiners, last) {
				return -1
			}
		case !unicode.IsPrint(r), r == unicode.ReplacementChar, unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r):
			return -1
		case unicode.In(r, unicode.Mn, unicode.Me):
			if marks++; marks > maxMarks || last == ' ' {
				return -1
			}
		default:
			marks = 0
		}
		last = r
		return r
	}, text)
}
