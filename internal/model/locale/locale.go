// Package locale names the languages of viewers and customers, and writes times and amounts in them. The sentences are
// with the packages that say them.
package locale

import (
	"regexp"
	"slices"
	"strings"
)

// maxRanges bounds the languages of an Accept-Language header that are looked at.
const maxRanges = 16

// Language is a language of the player, such as "de". Empty means that it is not known.
type Language string

// English is the language of readers who name no other that the player speaks.
const English Language = "en"

// All returns the player's languages.
func All() []Language { return []Language{English, "de", "es", "fr", "ja", "pt", "zh"} }

// IsSupported reports whether the player speaks a language.
func (l Language) IsSupported() bool { return slices.Contains(All(), l) }

// tag matches de, pt-BR or zh_Hant_TW, in lower case.
var tag = regexp.MustCompile(`^([a-z]{2,3})(?:[-_][a-z0-9]{1,8})*$`)

// Of returns the first supported language of an Accept-Language header or of a single tag, or else English, as the
// player does. Browsers list them in order of preference. It is empty if the text names no language.
func Of(accept string) (out Language) {
	for _, wanted := range strings.SplitN(strings.ToLower(accept), ",", maxRanges) {
		name, _, _ := strings.Cut(wanted, ";")
		parts := tag.FindStringSubmatch(strings.TrimSpace(name))
		if parts == nil {
			continue
		}

		if l := Language(parts[1]); l.IsSupported() {
			return l
		}
		out = English
	}
	return out
}
