package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// gated replaces the video's gate until the test ends.
func (d *site) gated(t testing.TB, rule map[string]any) {
	t.Helper()
	var before json.RawMessage
	if err := d.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+d.Video+"/gate", nil, &before); err != nil {
		t.Fatal(err)
	}
	d.setGate(t, rule)
	t.Cleanup(func() { d.setGate(t, before) })
}

// setGate replaces the gate and waits until each edge knows it, because edges have their own
// copies of the catalog.
func (d *site) setGate(t testing.TB, rule any) {
	t.Helper()
	ctx := context.WithoutCancel(t.Context()) // also called by cleanups
	var now json.RawMessage
	if err := d.Creator(t).Call(ctx, "PUT", "/v1/videos/"+d.Video+"/gate", rule, &now); err != nil {
		t.Fatal(err)
	}
	want, err := gate.Redact(now)
	if err != nil {
		t.Fatal(err)
	}
	for _, edge := range d.Edges {
		wait.Eventually(t, edge+" knows the gate", func(ctx context.Context) error {
			var facts struct {
				Gate struct{ Rule json.RawMessage }
			}
			if err := d.API(t, edge, "").Call(ctx, "GET", "/v1/videos/"+d.Video, nil, &facts); err != nil {
				return err
			}
			if !bytes.Equal(facts.Gate.Rule, want) {
				return fmt.Errorf("it has %s, want %s", facts.Gate.Rule, want)
			}
			return nil
		})
	}
}
