package fetch

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/egress"
)

const (
	maxRedirects   = 10
	connectTime    = 10 * time.Second
	maxHeaderBytes = 64 << 10
	// maxAddress leaves room for a presigned address with a session token.
	maxAddress = 8 << 10
	// maxCookieBytes limits all cookies that a fetch is given. Later ones are ignored.
	maxCookieBytes = 128 << 10
)

// client requests files. Its errors name the host, and never the rest of an address.
type client struct {
	transport http.RoundTripper
	idle      time.Duration
}

func newClient(cfg Config) client {
	guard := egress.Guard{Allowed: cfg.Networks, Setting: "origin.fetch_networks"}
	transport := &http.Transport{ // without a proxy, whose connections the guard would not see
		DialContext:            (&net.Dialer{Timeout: connectTime, ControlContext: guard.Control}).DialContext,
		TLSHandshakeTimeout:    connectTime,
		MaxResponseHeaderBytes: maxHeaderBytes,
		DisableKeepAlives:      true,
		DisableCompression:     true, // which would hide the size
	}
	return client{transport, cmp.Or(cfg.Idle, defaultIdle)}
}

// cookieJar has the cookies of one fetch. Some share links set one, and redirect to an address that demands it.
type cookieJar struct {
	http.CookieJar
	bytes int
}

func newCookieJar() *cookieJar {
	jar, _ := cookiejar.New(nil) // it never fails
	return &cookieJar{CookieJar: jar}
}

// SetCookies implements http.CookieJar.
func (j *cookieJar) SetCookies(u *url.URL, cookies []*http.Cookie) {
	for _, c := range cookies {
		j.bytes += len(c.Raw)
	}
	if j.bytes <= maxCookieBytes {
		j.CookieJar.SetCookies(u, cookies)
	}
}

func followRedirect(next *http.Request, earlier []*http.Request) error {
	next.Header.Del("Referer") // net/http has put the previous address there
	if len(earlier) > maxRedirects {
		return fault.New(op, fault.Invalid, "the address redirects more than %d times", maxRedirects)
	}
	if next.URL.Scheme != "https" && next.URL.Scheme != "http" {
		return fault.New(op, fault.Invalid, "the address redirects to something other than http or https")
	}
	return nil
}

func parseAddress(text string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	switch {
	case len(text) > maxAddress:
		return nil, fault.New(op, fault.Invalid, "the address is longer than %d bytes", maxAddress)
	case err != nil || u.Hostname() == "" || (u.Scheme != "https" && u.Scheme != "http"):
		return nil, fault.New(op, fault.Invalid, "want an address such as https://example.com/film.mp4")
	}
	u.RawQuery = strings.ReplaceAll(u.RawQuery, " ", "%20") // as a browser would
	return u, nil
}

// get sends a request, and returns an answer with the status 200 or 206.
func (c client) get(ctx context.Context, u *url.URL, header http.Header, cookies http.CookieJar) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, u.String(), nil)
	if err != nil {
		return nil, failure(u.Host, err)
	}
	req.Header = header
	req.Header.Set("User-Agent", "StreamGate")
	req.Header.Set("Accept-Encoding", "identity")

	sender := http.Client{Transport: c.transport, CheckRedirect: followRedirect, Jar: cookies}
	resp, err := sender.Do(req)
	if err != nil {
		return nil, failure(u.Host, err)
	}
	if resp.StatusCode == http.StatusOK || resp.StatusCode == http.StatusPartialContent {
		return resp, nil
	}
	_ = resp.Body.Close() // it is not read

	isResuming := header.Get("Range") != "bytes=0-"
	if isResuming && resp.StatusCode == http.StatusRequestedRangeNotSatisfiable {
		return nil, changed(u)
	}
	return nil, refusal(u, resp)
}

// refusal explains an answer without a file. It is Unavailable if a later request may succeed.
func refusal(u *url.URL, resp *http.Response) error {
	code := resp.StatusCode
	answered := strings.TrimSpace(fmt.Sprintf("%s answered %d %s", u.Host, code, http.StatusText(code)))

	switch {
	case code >= http.StatusInternalServerError || code == http.StatusTooManyRequests || code == http.StatusRequestTimeout:
		if wait := readRetryAfter(resp.Header); wait > 0 {
			return fault.New(op, fault.Unavailable, "%s: %w", answered, wait)
		}
		return fault.New(op, fault.Unavailable, "%s", answered)
	case shareAdvice(u) != "":
		answered += ": " + shareAdvice(u)
	case code == http.StatusUnauthorized || code == http.StatusForbidden:
		answered += ": the link may have expired, or may need a login"
	case code == http.StatusRequestedRangeNotSatisfiable:
		answered += ": the file may be empty"
	}
	return fault.New(op, fault.Invalid, "%s", answered)
}

// failure explains the error of a connection, whose own text may have a secret address or one of this machine.
func failure(host string, err error) error {
	if ours, ok := errors.AsType[*fault.Error](err); ok {
		return ours
	}
	if name, ok := errors.AsType[*net.DNSError](err); ok && name.IsNotFound { // also while a resolver has an outage
		return fault.New(op, fault.Unavailable, "there is no server named %s", name.Name)
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return fault.New(op, fault.Invalid, "the certificate of %s, or of a server that it redirects to, is not valid", host)
	}
	return fault.New(op, fault.Unavailable, "the connection to %s failed or timed out", host)
}
