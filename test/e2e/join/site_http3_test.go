package join

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/quic-go/quic-go/http3"
)

// A browser that has just played a preview may send an upload over the site's connection.
func TestStudioAcceptsAnUploadOverTheSitesHTTP3Connection(t *testing.T) {
	const size = 4 << 20
	m := newMachine(t)
	site := m.setUp()
	m.serve()
	m.awaitReady()

	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(m.read("ca.pem"))
	via := &http3.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: "films.test"}}
	defer via.Close()

	send := func(method, url string, body []byte, header http.Header) *http.Response {
		r, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Host = strings.TrimPrefix(site["studio"], "https://")
		r.URL.Scheme, r.URL.Host = "https", m.ports.Addr(originPort)
		r.Header = header
		r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(m.read("admin.token"))))
		r.Header.Set("Tus-Resumable", "1.0.0")

		response, err := via.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		return response
	}

	created := send(http.MethodPost, "/v1/uploads", nil, http.Header{"Upload-Length": {strconv.Itoa(2 * size)}})
	patched := send(http.MethodPatch, created.Header.Get("Location"), make([]byte, size),
		http.Header{"Upload-Offset": {"0"}, "Content-Type": {"application/offset+octet-stream"}})

	if got := patched.Header.Get("Upload-Offset"); got != strconv.Itoa(size) {
		t.Errorf("statuses %d and %d, offset %q, want %d", created.StatusCode, patched.StatusCode, got, size)
	}
}
