package e2e

import (
	"net/http"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

func TestLeasedKeysNeedNoOrigin(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	first, second := demo.Watch(t, demo.Edges[0], demo.alice), demo.Watch(t, demo.Edges[0], demo.alice)
	if err := demo.Served(t.Context(), first.URL("key/0")); err != nil {
		t.Fatal(err)
	}
	for action, want := range map[string]bool{"key.lease": true, "key.release": false} {
		var page struct{ Lines []struct{} }
		if err := demo.Creator(t).Call(t.Context(), http.MethodGet, "/v1/audit?action="+action, nil, &page); err != nil {
			t.Fatal(err)
		}
		if len(page.Lines) > 0 != want {
			t.Errorf("%d audit lines of %s", len(page.Lines), action)
		}
	}
	demo.Signal(t, "origin-1", syscall.SIGSTOP)
	defer demo.Signal(t, "origin-1", syscall.SIGCONT)
	if err := demo.Served(t.Context(), second.URL("key/0")); err != nil {
		t.Errorf("another session's key while the origin is frozen: %v", err)
	}
}
