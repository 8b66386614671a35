package api_test

import (
	"slices"
	"strings"
	"testing"
)

func TestOnlyConfiguredOriginsMayCall(t *testing.T) {
	w := open(t, cluster{})
	ask := []string{"Authorization", "", "Access-Control-Request-Method", "PATCH", "Access-Control-Request-Headers", "authorization,tus-resumable,upload-offset"}
	a := w.do("OPTIONS", "/v1/uploads/x", "", append(ask, "Origin", "https://studio.example")...)
	if a.StatusCode != 204 || a.Header.Get("Access-Control-Allow-Origin") != "https://studio.example" || !strings.Contains(strings.ToLower(a.Header.Get("Access-Control-Allow-Headers")), "upload-offset") {
		t.Errorf("%s %v", a.Status, a.Header)
	}
	if a := w.do("OPTIONS", "/v1/uploads/x", "", append(ask, "Origin", "https://evil.example")...); a.Header.Get("Access-Control-Allow-Origin") != "" {
		t.Errorf("%v", a.Header)
	}
	a = w.do("GET", "/v1/videos", "", "Origin", "https://studio.example")
	if !strings.Contains(strings.ToLower(a.Header.Get("Access-Control-Expose-Headers")), "streamgate-video") {
		t.Errorf("%v", a.Header)
	}
	if a := w.do("OPTIONS", "/v1/uploads", ""); a.StatusCode != 204 || a.Header.Get("Tus-Version") != "1.0.0" {
		t.Errorf("tus OPTIONS: %s %v", a.Status, a.Header)
	}
}

// A page must be able to send and read every header of tus 1.0.
func TestCORSAllowsAllTusHeaders(t *testing.T) {
	w := open(t, cluster{})
	page := []string{"Origin", "https://studio.example"}
	for _, name := range []string{"Tus-Resumable", "Upload-Length", "Upload-Offset", "Upload-Metadata", "Upload-Checksum", "Upload-Concat", "Upload-Defer-Length", "X-HTTP-Method-Override", "Content-Type", "Authorization"} {
		for _, method := range []string{"POST", "HEAD", "PATCH", "DELETE"} {
			a := w.do("OPTIONS", "/v1/uploads/x", "", append(page, "Authorization", "", "Access-Control-Request-Method", method, "Access-Control-Request-Headers", strings.ToLower(name))...)
			if a.StatusCode != 204 || !strings.EqualFold(a.Header.Get("Access-Control-Allow-Headers"), name) || a.Header.Get("Access-Control-Allow-Methods") != method {
				t.Errorf("%s with %s: %s %v", method, name, a.Status, a.Header)
			}
		}
	}
	a := w.do("OPTIONS", "/v1/uploads", "", page...)
	exposed := strings.Split(strings.ToLower(a.Header.Get("Access-Control-Expose-Headers")), ", ")
	for _, name := range []string{"Tus-Resumable", "Tus-Version", "Tus-Extension", "Tus-Max-Size", "Tus-Checksum-Algorithm", "Upload-Offset", "Upload-Length", "Upload-Metadata", "Upload-Expires", "Location"} {
		if !slices.Contains(exposed, strings.ToLower(name)) {
			t.Errorf("a page cannot read %s", name)
		}
	}
	a = w.do("POST", "/v1/uploads", "", append(page, "Tus-Resumable", "1.0.0", "Upload-Length", "5", "Upload-Concat", "partial")...)
	if p := a.Problem(t); a.StatusCode != 400 || p.Field != "Upload-Concat" || a.Header.Get("Access-Control-Allow-Origin") == "" {
		t.Errorf("%s %s %v", a.Status, a.Bytes, a.Header)
	}
}
