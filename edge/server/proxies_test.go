package server_test

import (
	"testing"

	"github.com/streamgate/streamgate/edge/server"
)

func TestEdgeWithoutHTTP3DoesNotAnnounceIt(t *testing.T) {
	h := start(t, func(c *server.Config) { c.NoHTTP3 = true })
	resp := h.open(h.client("h2").Transport, "/healthz")
	defer resp.Body.Close()
	if got := resp.Header.Values("Alt-Svc"); got != nil {
		t.Errorf("Alt-Svc: %q", got)
	}
}
