package brand

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

func TestEveryAccentIsReadable(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	accents := []string{"#f2b84b", "#000", "#ffffff", "#808080", "#00ff00", "#0000ff", "#ff0"}
	for range 500 {
		accents = append(accents, fmt.Sprintf("#%06x", rng.IntN(1<<24)))
	}
	rule := regexp.MustCompile(`--([a-z-]+):(#[0-9a-f]{6});`)
	for _, accent := range accents {
		b := Brand{Accent: accent, Background: "#ffffff", BackgroundDark: "#000000"}
		if wrong := b.Check(); len(wrong) > 0 {
			t.Fatalf("%s: %v", accent, wrong)
		}
		day, night, _ := strings.Cut(b.CSS(), "@media")
		for name, part := range map[string]string{"light": day, "dark": night} {
			c := map[string]colour{"panel": map[string]scheme{"light": light(), "dark": dark()}[name].panel}
			for _, m := range rule.FindAllStringSubmatch(part, -1) {
				c[m[1]], _ = parseColour(m[2])
			}
			for _, pair := range [][2]string{{"signal", "ground"}, {"signal", "panel"}, {"on-signal", "signal"}, {"on-fill", "fill"}, {"streamgate-on-accent", "streamgate-accent"}} {
				if got := contrast(c[pair[0]], c[pair[1]]); got < minContrast {
					t.Errorf("accent %s, %s: %s on %s has a contrast of %.2f", accent, name, pair[0], pair[1], got)
				}
			}
		}
	}
}

func TestUnreadableBackgroundsAreRefusedWithOneThatWorks(t *testing.T) {
	for field, tc := range map[string]struct {
		brand Brand
		says  string
	}{
		"background":      {Brand{Background: "#0a7cff"}, "contrast of"},
		"background_dark": {Brand{BackgroundDark: "#fff"}, "contrast of"},
		"accent":          {Brand{Accent: "red"}, `"red": want a colour such as`},
		"name":            {Brand{Name: "a\u202eb"}, "printable"},
	} {
		wrong := tc.brand.Check()
		if len(wrong) != 1 || wrong[field] == nil || !strings.Contains(wrong[field].Error(), tc.says) {
			t.Errorf("%s: %v", field, wrong)
		}
	}
	_, advice, _ := strings.Cut(Brand{Background: "#8fb0a0"}.Check()["background"].Error(), "as with ")
	if wrong := (Brand{Background: advice}).Check(); len(wrong) > 0 {
		t.Errorf("%s was suggested, but %v", advice, wrong)
	}
}

func TestNameStaysText(t *testing.T) {
	if got := (Brand{Name: `<script>"&`}).HTML(); got != `&lt;script&gt;&#34;&amp;` {
		t.Error(got)
	}
	if b := (Brand{}); b.HTML() != DefaultName || b.CSS() != "" || len(b.Check()) != 0 {
		t.Errorf("%q, %q, %v", b.HTML(), b.CSS(), b.Check())
	}
}
