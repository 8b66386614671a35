package client_test

import (
	"crypto/tls"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// systemCA stands for a public authority: the process trusts it like the CAs of the system.
var systemCA *tlsutil.Authority

func TestMain(m *testing.M) {
	os.Exit(func() int {
		dir, err := os.MkdirTemp("", "client")
		if err != nil {
			panic(err)
		}
		defer os.RemoveAll(dir)
		if systemCA, err = tlsutil.NewAuthority(dir); err != nil {
			panic(err)
		}
		for name, value := range map[string]string{"SSL_CERT_FILE": systemCA.CAFile(), "SSL_CERT_DIR": dir} {
			if err := os.Setenv(name, value); err != nil {
				panic(err)
			}
		}
		return m.Run()
	}())
}

// serve starts a server with a certificate of ca.
func serve(t *testing.T, ca *tlsutil.Authority) string {
	t.Helper()
	files, err := ca.Public("origin", "127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	s := httptest.NewUnstartedServer(http.NotFoundHandler())
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	s.StartTLS()
	t.Cleanup(s.Close)
	return s.URL
}

func TestCAFileIsTheOnlyOneTrusted(t *testing.T) {
	own, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	private, public := serve(t, own), serve(t, systemCA)
	for _, tc := range []struct {
		name            string
		cfg             client.Config
		private, public bool // whether the client trusts the server
	}{
		{"no CA file", client.Config{}, false, true},
		{"a CA file", client.Config{CAFile: own.CAFile()}, true, false},
		{"a CA file and the system's", client.Config{CAFile: own.CAFile(), SystemCAs: true}, true, true},
	} {
		for url, trusted := range map[string]bool{private: tc.private, public: tc.public} {
			tc.cfg.Base = url
			c, err := client.New(tc.cfg)
			if err != nil {
				t.Fatal(err)
			}
			_, err = c.Stream(t.Context(), "/") // 404 if the server is trusted
			c.CloseIdle()
			if got := fault.KindOf(err) == fault.NotFound; got != trusted {
				t.Errorf("%s, public authority %t: trusted %t, want %t (%v)", tc.name, url == public, got, trusted, err)
			}
		}
	}
}
