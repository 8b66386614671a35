package webfile

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
)

func TestFileWithoutBuiltFormsIsCompressedForItsFirstRequest(t *testing.T) {
	script := strings.Repeat("play();", 1000)
	f, err := Built(fstest.MapFS{"a.js": {Data: []byte(script)}}, "a.js")
	if err != nil {
		t.Fatal(err)
	}
	if f.Gzip != nil || f.Brotli != nil {
		t.Error("it was compressed before any request")
	}

	r := httptest.NewRequest(http.MethodGet, "/a.js", nil)
	r.Header.Set("Accept-Encoding", "gzip, br")
	form := f.For(r)
	plain, err := io.ReadAll(brotli.NewReader(bytes.NewReader(form.Body)))
	if err != nil || string(plain) != script || form.Encoding != "br" || !f.Varies() {
		t.Errorf("got %d bytes with the encoding %q: %v", len(plain), form.Encoding, err)
	}
	if again := f.For(r); &again.Body[0] != &form.Body[0] {
		t.Error("it was compressed again")
	}
}

func FuzzAcceptEncoding(f *testing.F) {
	for _, s := range []string{"gzip, br", "br;q=0.5, gzip;q=0", "*;q=0.1", "identity", "gzip;q=NaN", "gzip;q=1e400", "GZIP ; Q=1", "gzip;q=-1", ",;,=", "gzip;q=+Inf"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, header string) {
		for _, coding := range []string{"gzip", "br"} {
			q := weight(header, coding)
			if !(q >= 0 && q <= 1) {
				t.Fatalf("%q gives %s the weight %v", header, coding, q)
			}
			if q > 0 && !strings.Contains(strings.ToLower(header), coding) && !strings.Contains(header, "*") {
				t.Fatalf("%q does not name %s, but gives it the weight %v", header, coding, q)
			}
		}
	})
}
