package server_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func (h *harness) readyWithoutChains() error {
	if err := h.Ready(); err != nil && !strings.Contains(err.Error(), "no-watcher") {
		return err
	}
	return nil
}

func (h *harness) warnings() []string {
	if h.originLost.Load() {
		return []string{"no-origin"}
	}
	return nil
}

func TestPublicVideoAdmitsViewersWithoutAWatcher(t *testing.T) {
	h := start(t)
	c := noRedirects(h.client("h2"))
	h.originLost.Store(true)
	if got := h.do(c, "GET", "/readyz", ""); got.status != 200 || got.body != "ready\nsoon: no-origin\n" {
		t.Errorf("readyz: %d %q", got.status, got.body)
	}
	const public, gated = `{"public":true}`, `{"any":[{"erc721":{"chain":1,"contract":"0x1111111111111111111111111111111111111111"}}]}`
	for _, step := range []struct {
		problem, gate string
		want          int
	}{{"no-watcher", public, 201}, {"no-watcher", gated, 503}, {"disk-full", public, 503}} {
		notReady := errors.New("not ready: " + step.problem)
		h.unready.Store(&notReady)
		h.changeVideo(func(v *model.PublicVideo) { v.Gate = json.RawMessage(step.gate) })
		if got := h.newViewer(c); got.status != step.want {
			t.Errorf("%s, gate %s: %d %s, want %d", step.problem, step.gate, got.status, got.body, step.want)
		}
	}
}
