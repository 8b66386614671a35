package fetch

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/egress"
)

const (
	maxRedirects   = 5
	connectTime    = 10 * time.Second
	maxHeaderBytes = 64 << 10
	// maxAddress leaves room for a presigned address with a session token.
	maxAddress = 8 << 10
)

// client requests files. Its errors name the host, and never the rest of an address.
type client struct {
	http *http.Client
	idle time.Duration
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
	return client{&http.Client{Transport: transport, CheckRedirect: followRedirect}, cmp.Or(cfg.Idle, defaultIdle)}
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
func (c client) get(ctx context.Context, u *url.URL, header http.Header) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, u.String(), nil)
	if err != nil {
		return nil, failure(u.Host, err)
	}
	req.Header = header
	req.Header.Set("User-Agent", "StreamGate")
	req.Header.Set("Accept-Encoding", "identity")
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, failure(u.Host, err)
	}
	if resp.StatusCode == http.StatusOK || resp.StatusCode == http.StatusPartialContent {
		return resp, nil
	}
	_ = resp.Body.Close() // it is not read
	kind, advice := fault.Invalid, ""
	switch code := resp.StatusCode; {
	case code >= http.StatusInternalServerError || code == http.StatusTooManyRequests || code == http.StatusRequestTimeout:
		kind = fault.Unavailable
	case code == http.StatusUnauthorized || code == http.StatusForbidden:
		advice = ": the link may have expired, or may need a login"
	case code == http.StatusRequestedRangeNotSatisfiable:
		advice = ": the file may be empty"
	}
	return nil, fault.New(op, kind, "%s answered %d %s%s", u.Host, resp.StatusCode, http.StatusText(resp.StatusCode), advice)
}

// failure explains the error of a connection, whose own text may have a secret address or one of this machine.
func failure(host string, err error) error {
	if ours, ok := errors.AsType[*fault.Error](err); ok {
		return ours
	}
	if name, ok := errors.AsType[*net.DNSError](err); ok && name.IsNotFound {
		return fault.New(op, fault.Invalid, "there is no server named %s", name.Name)
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return fault.New(op, fault.Invalid, "the certificate of %s, or of a server that it redirects to, is not valid", host)
	}
	return fault.New(op, fault.Unavailable, "the connection to %s failed or timed out", host)
}
