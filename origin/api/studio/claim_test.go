package studio_test

import (
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/origin/api/studio"
	"github.com/streamgate/streamgate/web"
)

// The logo is served beside the studio, where a script could act for whoever is signed in.
func TestClaimPageHasTheBrandAndItsLogoRunsNoScript(t *testing.T) {
	p, err := studio.New(web.Studio(), nil)
	if err != nil {
		t.Fatal(err)
	}
	p.DressIn(func() studio.Look {
		likeThePage := brand.Brand{Name: "<b>Yard", Accent: "#f5f2ea"}
		return studio.Look{Brand: likeThePage, Logo: []byte(`<svg><script>alert(1)</script></svg>`)}
	})
	w := httptest.NewRecorder()
	if err := p.ClaimPage(w, httptest.NewRequest("GET", "/claim", nil)); err != nil {
		t.Fatal(err)
	}
	page := w.Body.String()
	if !strings.Contains(page, `class="name">&lt;b&gt;Yard<`) || strings.Contains(page, "<b>Yard") {
		t.Errorf("the name is not text: %s", page)
	}
	if light, _, _ := strings.Cut(page, "@media"); !strings.Contains(light, "--fill-edge:") || strings.Contains(light, "--fill-edge:#f5f2ea") {
		t.Errorf("a button in the page's colour has no outline: %s", light)
	}
	logo := regexp.MustCompile(`/studio/assets/logo-\w+\.svg`).FindString(page)
	if logo == "" {
		t.Fatalf("no logo: %s", page)
	}
	w = httptest.NewRecorder()
	if err := p.Asset(w, httptest.NewRequest("GET", logo, nil)); err != nil {
		t.Fatal(err)
	}
	if policy := w.Header().Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none'") || !strings.HasSuffix(policy, "; sandbox") {
		t.Errorf("the logo has the policy %q", policy)
	}
}

func TestClaimPageMayShowPicturesFromTodaysSite(t *testing.T) {
	p, err := studio.New(web.Studio(), nil)
	if err != nil {
		t.Fatal(err)
	}

	for _, site := range []string{"https://old.example", "https://new.example:8443"} {
		p.DressIn(func() studio.Look { return studio.Look{SiteURL: site} })
		w := httptest.NewRecorder()
		if err := p.ClaimPage(w, httptest.NewRequest("GET", "/buy", nil)); err != nil {
			t.Fatal(err)
		}
		policy := w.Header().Get("Content-Security-Policy")
		if !strings.Contains(policy, "img-src 'self' "+site+" data:;") {
			t.Errorf("at %s, the policy is %q", site, policy)
		}
	}
}
