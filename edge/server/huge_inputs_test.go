package server_test

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault/faulttest"
)

func TestNoErrorRepeatsAHugeInput(t *testing.T) {
	document, err := os.ReadFile("openapi.json")
	if err != nil {
		t.Fatal(err)
	}

	// A longer input would be refused before a handler reads it.
	in := faulttest.Inputs{Huge: strings.Repeat("z", 1500), Parameters: map[string]string{"video": "v1", "ticket": ticket, "rendition": "720p"}}
	h := start(t)
	client := noRedirects(h.client("h2"))
	for _, r := range faulttest.Requests(t, document, in) {
		got := h.do(client, r.Method, r.Path, r.Body, "Authorization", "Bearer "+h.token(), "Content-Type", "application/json")
		isRepeated := got.status >= 400 && strings.Contains(got.body, in.Huge[:600])
		if isRepeated || got.status == 429 {
			t.Errorf("%s %.100s %.100s: %.200s", r.Method, r.Path, r.Body, got.body)
		}
	}
}
