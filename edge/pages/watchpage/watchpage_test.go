package watchpage

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/web"
)

// get requests an asset.
func get(t *testing.T, s *Site, path string, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	r := httptest.NewRequest(http.MethodGet, path, nil)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	if err := s.Asset(w, r); err != nil {
		t.Fatal(err)
	}
	return w
}

func TestAssetsAreCompressedForClientsThatAcceptIt(t *testing.T) {
	script := strings.Repeat("const play = () => video.play();\n", 1000)
	s, err := New(fstest.MapFS{"index.html": {Data: []byte("<html>")}, "assets/a.js": {Data: []byte(script)}, "assets/b.bin": {Data: []byte{1, 2, 3}}}, Look{})
	if err != nil {
		t.Fatal(err)
	}
	etags := map[string]bool{}
	for accept, coding := range map[string]string{
		"gzip, deflate, br, zstd": "br", "gzip": "gzip", "": "", "br": "br", "gzip;q=0": "", "gzip;q=0.5": "gzip", "identity, GZIP": "gzip", "br;q=0.5, gzip;q=0.9": "gzip",
		"*": "br", "*;q=0.1, br;q=0": "gzip", "br;q=0, *;q=0": "", "br;q=nonsense": "", "br;q=2": "", "brotli": "",
	} {
		w := get(t, s, "/assets/a.js", "Accept-Encoding", accept)
		if got := w.Header().Get("Content-Encoding"); got != coding || decompress(t, w.Body, got) != script || w.Header().Get("Vary") != "Accept-Encoding" {
			t.Errorf("%q: Content-Encoding %q, want %q; Vary %q", accept, got, coding, w.Header().Get("Vary"))
		}
		if contentType := w.Header().Get("Content-Type"); !strings.HasPrefix(contentType, "text/javascript") {
			t.Errorf("Content-Type %q", contentType)
		}
		etag := w.Header().Get("ETag")
		etags[etag] = true
		if again := get(t, s, "/assets/a.js", "Accept-Encoding", accept, "If-None-Match", etag); again.Code != http.StatusNotModified || again.Body.Len() != 0 {
			t.Errorf("%q: revalidated with status %d", accept, again.Code)
		}
	}
	if len(etags) != 3 {
		t.Errorf("the three forms have the ETags %v", etags)
	}
	if w := get(t, s, "/assets/b.bin", "Accept-Encoding", "gzip"); !bytes.Equal(w.Body.Bytes(), []byte{1, 2, 3}) || w.Header().Get("Content-Encoding") != "" {
		t.Errorf("a tiny file: %v, Content-Encoding %q", w.Body.Bytes(), w.Header().Get("Content-Encoding"))
	}
}

func decompress(t *testing.T, body io.Reader, coding string) string {
	t.Helper()
	switch coding {
	case "gzip":
		z, err := gzip.NewReader(body)
		if err != nil {
			t.Fatal(err)
		}
		body = z
	case "br":
		body = brotli.NewReader(body)
	}
	b, err := io.ReadAll(body)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestCompressedFilesOfTheBuildAreUsed(t *testing.T) {
	script := []byte(strings.Repeat("x", 4000))
	s, err := New(fstest.MapFS{"index.html": {Data: []byte("<html>")}, "assets/a.js": {Data: script},
		"assets/a.js.gz": {Data: []byte("as gzip")}, "assets/a.js.br": {Data: []byte("as brotli")}}, Look{})
	if err != nil {
		t.Fatal(err)
	}
	if f := s.assets["/assets/a.js"]; len(s.assets) != 1 || string(f.Gzip) != "as gzip" || string(f.Brotli) != "as brotli" || !bytes.Equal(f.Plain, script) {
		t.Errorf("%d files, %+v", len(s.assets), f)
	}
}

func TestOnlyWithAProjectMayPagesReachTheRelay(t *testing.T) {
	const relay = "wss://relay.example:8443"
	set := WalletConnect{Project: "0123", Relay: relay + "/v2?a=b&c", Chains: []model.ChainID{1, 8453}}
	for _, on := range []bool{true, false} {
		if !on {
			set.Project = ""
		}
		s, err := New(web.Dist(), Look{WalletConnect: set})
		if err != nil {
			t.Fatal(err)
		}
		pages := map[string]func(http.ResponseWriter, *http.Request) error{
			"watch":   func(w http.ResponseWriter, r *http.Request) error { return s.Page(w, r, nil, nil) },
			"preview": func(w http.ResponseWriter, r *http.Request) error { return s.Page(w, r, nil, &Preview{Title: "a"}) },
			"home":    func(w http.ResponseWriter, r *http.Request) error { return s.Home(w, r, nil, "", nil) },
			"sign-in": func(w http.ResponseWriter, r *http.Request) error { return s.SignInWindow(w, r, nil) },
			"frame":   func(w http.ResponseWriter, r *http.Request) error { return s.Frame(w, r, nil, nil) }, // signs in with the window
			"link":    s.Link,
		}
		for name, send := range pages {
			w := httptest.NewRecorder()
			if err := send(w, httptest.NewRequest("GET", "/", nil)); err != nil {
				t.Fatal(name, err)
			}
			want := on && name != "frame"
			policy, html := w.Header().Get("Content-Security-Policy"), w.Body.String()
			if regexp.MustCompile("connect-src 'self' +"+relay+";").MatchString(policy) != want || strings.Contains(policy, "relay") != want {
				t.Errorf("%s, on: %v: policy %s", name, on, policy)
			}
			if strings.Contains(html, ` data-project="0123" data-relay="wss://relay.example:8443/v2?a=b&amp;c" data-chains="1,8453"></script>`) != want || strings.Contains(html, "walletconnect") != want {
				t.Errorf("%s, on: %v: %.3000s", name, on, html)
			}
		}
	}
}

func TestEdgeStartsWithoutABuiltPage(t *testing.T) {
	s, err := New(fstest.MapFS{".gitkeep": {}}, Look{})
	if err != nil || s.watch.File != nil {
		t.Fatal(s, err)
	}
}

func TestPolicyAllowsOnlyThePagesOwnInlineScripts(t *testing.T) {
	// The hash of "f()" by openssl dgst -sha256 -binary | base64.
	const hash = "'sha256-GcEEE0IkDzIP5EQ6DXZaDPORqT5RTBELX8Fyzyg9yvo='"
	s, err := New(fstest.MapFS{"index.html": {Data: []byte("<head><script>f()</script><script type=\"module\" src=\"/assets/a.js\"></script>")}, "assets/a.js": {Data: []byte("g()")}}, Look{})
	if err != nil {
		t.Fatal(err)
	}
	if s.watch.scripts != " "+hash {
		t.Errorf("sources %q, want %q", s.watch.scripts, hash)
	}
}
