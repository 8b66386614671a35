package speech

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/text/language"
)

// whisperLanguages has the codes that Whisper's models know. Other models may know more, so none is refused here.
const whisperLanguages = `af am ar as az ba be bg bn bo br bs ca cs cy da de el en es et eu fa fi fo fr gl gu ha haw he hi hr
	ht hu hy id is it ja jw ka kk km kn ko la lb ln lo lt lv mg mi mk ml mn mr ms mt my ne nl nn no oc
	pa pl ps pt ro ru sa sd si sk sl sn so sq sr su sv sw ta te tg th tk tl tr tt uk ur uz vi yi yo yue
	zh`

// codeOf returns the language without region or script, which servers refuse. Whisper has older codes for three.
func codeOf(spoken language.Tag) string {
	base, _ := spoken.Base()
	if older, ok := map[string]string{"nb": "no", "fil": "tl", "jv": "jw"}[base.String()]; ok {
		return older
	}
	return base.String()
}

// blameLanguage explains the refusal of a language that Whisper lacks. whisper.cpp answers that with 500 and no hint.
func blameLanguage(err error, spoken language.Tag) error {
	refusal, _ := errors.AsType[*Refusal](err)
	isKnown := slices.Contains(strings.Fields(whisperLanguages), codeOf(spoken))
	if isKnown || refusal == nil || (refusal.status != http.StatusBadRequest && refusal.status != http.StatusInternalServerError) {
		return err
	}
	return &Refusal{Reason: "Whisper does not know the language " + codeOf(spoken) + ", and " + refusal.Reason}
}
