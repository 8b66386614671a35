package api_test

import (
	"testing"
)

func TestIdempotencyKeyRunsARequestOnce(t *testing.T) {
	w := open(t, cluster{})
	key := []string{"Idempotency-Key", "k1"}
	first := w.want(201, nil, "POST", "/v1/videos", `{"title":"one"}`, key...)
	again := w.want(201, nil, "POST", "/v1/videos", `{"title":"one"}`, key...)
	if string(first.Bytes) != string(again.Bytes) || again.Header.Get("Location") != first.Header.Get("Location") || again.Header.Get("Idempotent-Replayed") != "true" {
		t.Errorf("%s %v\n%s %v", first.Bytes, first.Header, again.Bytes, again.Header)
	}
	if a := w.do("POST", "/v1/videos", `{"title":"two"}`, key...); a.StatusCode != 422 || a.Problem(t).Field != "Idempotency-Key" {
		t.Errorf("same key, other request: %s %s", a.Status, a.Bytes)
	}
	bad := []string{"Idempotency-Key", "k2"}
	w.want(400, nil, "POST", "/v1/videos", `{"title":""}`, bad...)
	w.want(201, nil, "POST", "/v1/videos", `{"title":"mended"}`, bad...)
	up := []string{"Tus-Resumable", "1.0.0", "Upload-Length", "5", "Idempotency-Key", "k3"}
	one, two := w.want(201, nil, "POST", "/v1/uploads", "", up...), w.want(201, nil, "POST", "/v1/uploads", "", up...)
	if one.Header.Get("Location") != two.Header.Get("Location") || one.Header.Get("StreamGate-Video") != two.Header.Get("StreamGate-Video") || two.Header.Get("Location") == "" {
		t.Errorf("two uploads: %v\n%v", one.Header, two.Header)
	}
	del := []string{"Idempotency-Key", "k4"}
	at := first.Header.Get("Location")
	w.want(204, nil, "DELETE", at, "", del...)
	w.want(204, nil, "DELETE", at, "", del...) // without the key it would be 404
}
