package watchpage

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/web"
)

func picture(t *testing.T) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 4, 4))); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// The pages are those of the build, so that a change there cannot lose the operator's name.
func TestPagesShowTheOperatorsNameColoursAndLogo(t *testing.T) {
	s, err := New(web.Dist(), Look{Brand: brand.Brand{Name: `Ahrens <b>&" Boatyard`, Accent: "#0a7cff"}, Logo: picture(t)})
	if err != nil {
		t.Fatal(err)
	}
	logo := ""
	for name, p := range map[string]page{"watch page": s.watch, "home page": s.home} {
		w := httptest.NewRecorder()
		if err := p.send(w, httptest.NewRequest("GET", "/", nil), []string{"https://edge.example"}); err != nil {
			t.Fatal(name, err)
		}
		html, policy := w.Body.String(), w.Header().Get("Content-Security-Policy")
		for _, want := range []string{"<title>Ahrens &lt;b&gt;&amp;&#34; Boatyard</title>", `href="/">Ahrens &lt;b&gt;&amp;&#34; Boatyard</a>`, "--fill:#0a7cff"} {
			if !strings.Contains(html, want) {
				t.Errorf("%s: no %s", name, want)
			}
		}
		if strings.Contains(html, "StreamGate</") || !regexp.MustCompile(`style-src 'self' 'sha256-[^;]+;`).MatchString(policy) || strings.Contains(policy, "unsafe") {
			t.Errorf("%s: %s", name, policy)
		}
		logo = regexp.MustCompile(`/assets/logo-[0-9a-f]+\.png`).FindString(html)
	}
	if w := get(t, s, logo); w.Header().Get("Content-Type") != "image/png" || !bytes.Equal(w.Body.Bytes(), picture(t)) {
		t.Errorf("logo %q: %v", logo, w.Header())
	}
}

func TestPagesWithoutALookAreThoseOfTheBuild(t *testing.T) {
	s, err := New(web.Dist(), Look{})
	if err != nil {
		t.Fatal(err)
	}
	r := httptest.NewRequest(http.MethodGet, "/", nil)
	r.Header.Set("Accept-Encoding", "br")
	for name, p := range map[string]page{"watch page": s.watch, "home page": s.home} {
		if p.File == nil || p.styles != "" || p.For(r, "").Encoding != "br" || !bytes.Contains(p.Plain, []byte(`href="/">StreamGate<`)) {
			t.Errorf("%s: %+v", name, p.styles)
		}
	}
	if s, err = New(web.Dist(), Look{NoHome: true}); err != nil || bytes.Contains(s.watch.Plain, []byte(`href="/"`)) {
		t.Errorf("the watch page links to a home page that does not exist: %v", err)
	}
}

func TestAStorefrontComesBeforeTheSettings(t *testing.T) {
	configured, err := New(web.Dist(), Look{Brand: brand.Brand{Name: "Configured", Accent: "#0a7cff"}, Logo: []byte("<svg/>")})
	if err != nil {
		t.Fatal(err)
	}
	home := func(s *Site) string {
		w := httptest.NewRecorder()
		if err := s.Home(w, httptest.NewRequest("GET", "/", nil), nil, "https://edge.example", nil); err != nil {
			t.Fatal(err)
		}
		return w.Body.String()
	}
	s, err := configured.With(model.Storefront{Name: "</title>Yard", About: `"><script>`, Contact: "a?b@yard.example",
		LegalLinks: model.LegalLinks{TermsURL: `https://yard.example/"terms`}, Logo: picture(t)})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"<title>&lt;/title&gt;Yard</title>", "--fill:#0a7cff", `og:description" content="&#34;&gt;&lt;script&gt;"`,
		`og:image" content="https://edge.example/assets/logo-`, `rel="icon" href="/assets/logo-`} {
		if !strings.Contains(home(s), want) {
			t.Errorf("no %s", want)
		}
	}
	for name, p := range map[string]page{"watch": s.watch, "home": s.home, "link": s.link} {
		for _, want := range []string{`href="mailto:a%3Fb@yard.example"`, `href="https://yard.example/&#34;terms"`} {
			if !bytes.Contains(p.Plain, []byte(want)) {
				t.Errorf("%s page: no %s", name, want)
			}
		}
	}
	if s, err = s.With(model.Storefront{}); err != nil || home(s) != home(configured) || len(s.assets) != len(configured.assets) {
		t.Errorf("the settings do not apply again: %v", err)
	}
	if strings.Contains(home(s), "og:image") {
		t.Error("link previews get an SVG, which they do not show")
	}
}

func TestLogoHasTheTypeOfItsContent(t *testing.T) {
	for name, tc := range map[string]struct {
		data []byte
		want string
	}{
		"PNG":                {picture(t), "image/png"},
		"SVG":                {[]byte(`<?xml version="1.0"?><!-- a ring --><svg xmlns="http://www.w3.org/2000/svg"><script>1</script></svg>`), brand.SVG},
		"SVG in Latin-1":     {[]byte(`<?xml version="1.0" encoding="iso-8859-1"?><svg xmlns:x="&ns_extend;"/>`), brand.SVG},
		"HTML":               {[]byte("<!doctype html><script>1</script>"), ""},
		"text":               {[]byte("hello"), ""},
		"empty":              {[]byte{}, ""},
		"larger than useful": {append(picture(t), make([]byte, brand.MaxLogo)...), ""},
	} {
		s, err := New(fstest.MapFS{}, Look{Logo: tc.data})
		if tc.want == "" {
			if err == nil {
				t.Errorf("%s was accepted", name)
			}
			continue
		}
		if err != nil {
			t.Fatal(name, err)
		}
		for path := range s.assets {
			w := get(t, s, path)
			if w.Header().Get("Content-Type") != tc.want || (tc.want == brand.SVG) != strings.Contains(w.Header().Get("Content-Security-Policy"), "sandbox") {
				t.Errorf("%s: %v", name, w.Header())
			}
		}
	}
}
