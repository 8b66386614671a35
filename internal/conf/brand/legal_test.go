package brand_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
)

var legalTexts = map[string]string{
	"\ufeff# Terms\r\nOne\r\ntwo\r\n \r\nThree\x00\r\n": `<h2>Terms</h2><p>One<br>two</p><p>Three</p>`,
	"Old\rMac\r\r#1 is no heading":                      `<p>Old<br>Mac</p><p>#1 is no heading</p>`,
	"## <b>&\n</main><script>":                          `<h2>&lt;b&gt;&amp;</h2><p>&lt;/main&gt;&lt;script&gt;</p>`,
	`See https://a.example/?b&c"onclick=1.`: `<p>See <a href="https://a.example/?b&amp;c">https://a.example/?b&amp;c</a>` +
		`&#34;onclick=1.</p>`,
}

func shown(text string) string {
	tidy := brand.Tidy(model.Storefront{LegalTexts: model.LegalTexts{TermsText: text}}).TermsText
	return strings.NewReplacer(` dir="auto"`, "", ` rel="noopener noreferrer"`, "").Replace(brand.LegalHTML(tidy))
}

func TestLegalTextStaysText(t *testing.T) {
	for text, want := range legalTexts {
		if got := shown(text); got != want {
			t.Errorf("%q is\n%s, want\n%s", text, got, want)
		}
	}
}

func FuzzLegalHTML(f *testing.F) {
	for text := range legalTexts {
		f.Add(text)
	}
	ours := regexp.MustCompile(`</?(p|h2|br|a)>|<a href="https?://[^"<>]*">`)
	f.Fuzz(func(t *testing.T, text string) {
		if rest := ours.ReplaceAllString(shown(text), ""); strings.ContainsAny(rest, `<>"`) {
			t.Errorf("%q leaves %q", text, rest)
		}
	})
}

func TestOtherFormatsAndHugeTextsAreRefused(t *testing.T) {
	for _, text := range []string{"%PDF-1.7", `{\rtf1\ansi`, "<!DOCTYPE html>", "<h1>Terms</h1>", strings.Repeat("a", brand.MaxLegalText+1)} {
		if brand.CheckLegalTexts(model.LegalTexts{PrivacyText: text}) == nil {
			t.Errorf("%.20q is accepted", text)
		}
	}
	if err := brand.CheckLegalTexts(model.LegalTexts{TermsText: "<Name> sells boats"}); err != nil {
		t.Error(err)
	}
}
