package oidc

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

const (
	// answerWithin lets the three calls of a sign-in fit into one request to the API.
	answerWithin = 8 * time.Second
	// maxAnswerBytes is many times the size of any discovery document, key set or token.
	maxAnswerBytes = 1 << 20
	maxRedirects   = 3
	// maxQuoted limits the provider's own words in a message, in characters.
	maxQuoted = 300
	// maxLabel is as long as a member's name may be.
	maxLabel = 80
)

func newClient(cfg Config) (*http.Client, error) {
	transport := cfg.Transport
	if transport == nil {
		roots, err := trusted(cfg.CAFile)
		if err != nil {
			return nil, err
		}
		transport = &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{RootCAs: roots},
			DisableKeepAlives: true}
	}
	return &http.Client{Transport: bounded{transport}, Timeout: answerWithin, CheckRedirect: checkRedirect}, nil
}

// trusted returns the system's CAs and those of a file; nil, which means the system's, without a file.
func trusted(file string) (*x509.CertPool, error) {
	const op = "origin/account/oidc.trusted"
	if file == "" {
		return nil, nil
	}
	pem, err := textfile.ReadFile(file)
	if err != nil {
		return nil, fault.New(op, fault.Invalid, "origin.sso.ca_file: %v", err)
	}

	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	if !roots.AppendCertsFromPEM(pem) {
		return nil, fault.New(op, fault.Invalid, "origin.sso.ca_file: %s has no certificate in PEM format", file)
	}
	return roots, nil
}

// checkRedirect follows no redirect of a token request, which has the client secret.
func checkRedirect(next *http.Request, before []*http.Request) error {
	if before[0].Method != http.MethodGet || len(before) > maxRedirects || !conf.IsSecureURL(next.URL.String()) {
		return errors.New("a redirect was not followed")
	}
	return nil
}

// bounded limits the size of answers, which the library reads whole.
type bounded struct{ http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (b bounded) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := b.RoundTripper.RoundTrip(r)
	if err == nil {
		answer.Body = http.MaxBytesReader(nil, answer.Body, maxAnswerBytes)
	}
	return answer, err
}

// brief makes one short line of a provider's text, which may be a whole HTML page.
func brief(text string) string { return oneLine(text, maxQuoted) }

func oneLine(text string, most int) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	line := []rune(strings.Join(strings.FieldsFunc(text, isGap), " "))
	if len(line) > most {
		return string(line[:most-1]) + "…"
	}
	return string(line)
}
