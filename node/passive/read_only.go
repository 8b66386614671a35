package passive

import "net/http"

// ReadOnly is an http.RoundTripper that sends only requests which change nothing.
type ReadOnly struct{}

// RoundTrip implements http.RoundTripper.
func (ReadOnly) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodGet {
		return http.DefaultTransport.RoundTrip(r)
	}

	if r.Body != nil {
		r.Body.Close()
	}
	return nil, ErrPassive
}
