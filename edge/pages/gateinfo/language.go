package gateinfo

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model/locale"
)

// phrasesJSON has the phrases of this package by language. A test compares them with the player's translations.
//
//go:embed phrases.json
var phrasesJSON []byte

var phrases = sync.OnceValue(func() (all map[Language]map[string]string) {
	if err := json.Unmarshal(phrasesJSON, &all); err != nil {
		panic(err)
	}
	return all
})

// Language is a language of the player, such as "de".
type Language string

// English is the language of readers who name no other that the player speaks.
const English Language = "en"

// LanguageOf returns the first known language of an Accept-Language header. Browsers list them in order of preference.
func LanguageOf(accept string) Language {
	return cmp.Or(Language(locale.Of(accept)), English)
}

// say translates a phrase and fills in pairs of placeholder and value. Placeholders within values stay as they are.
func (l Language) say(english string, pairs ...string) string {
	text, ok := phrases()[l][english]
	if !ok {
		text = english
	}
	if len(pairs) == 0 {
		return text
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// Announcement says when a video starts, and then the sentence about who may watch, if there is one. It is for link
// previews, which do not know the reader's time zone. A zero time stands for "soon".
func (l Language) Announcement(at time.Time, audience string) string {
	starts := l.say("Starts soon")
	if at = at.UTC(); !at.IsZero() {
		day := time.DateOnly // needs no names of months
		if l == English {
			day = "2 January 2006"
		}
		starts = l.say("Starts on {day}, {time}", "{day}", at.Format(day), "{time}", at.Format("15:04 UTC"))
	}
	return strings.TrimSpace(l.say("{sentence}.", "{sentence}", starts) + " " + audience)
}

// number writes a decimal number with the language's separators.
func (l Language) number(decimal string) string { return locale.Language(l).Number(decimal) }
