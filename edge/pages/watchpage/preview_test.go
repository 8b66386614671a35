package watchpage

import (
	"strings"
	"testing"
)

func TestTextsOfCreatorsStayText(t *testing.T) {
	const attack = `"><script>alert(1)</script><meta content="</title>`
	p := newPreviews([]byte("<head><title>StreamGate</title></head>"))
	page := string(p.page(Preview{Title: attack, Rule: attack, URL: "https://e/watch/v", Poster: "https://e/p.jpg", OEmbed: "https://e/oembed?url=a&format=json"}).Plain)
	if strings.Contains(page, "<script") || strings.Count(page, "</title>") != 1 || strings.Count(page, "<meta") != 8 {
		t.Errorf("the title became markup: %s", page)
	}
	for _, want := range []string{"· StreamGate</title>", `property="og:image" content="https://e/p.jpg"`, `href="https://e/oembed?url=a&amp;format=json"`, `content="summary_large_image"`} {
		if !strings.Contains(page, want) {
			t.Errorf("%s is missing in %s", want, page)
		}
	}
	if first, second := p.page(Preview{Title: "a"}), p.page(Preview{Title: "a"}); first != second {
		t.Error("the same page was made twice")
	}
	if newPreviews([]byte("<head>")) != nil {
		t.Error("a page without a title was split")
	}
}
