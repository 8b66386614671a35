package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// follow opens the origin's live stream of events.
func (d *site) follow(t *testing.T) <-chan model.Event {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, d.Origin+"/v1/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Accept", "text/event-stream")
	req.Header.Set("Authorization", "Bearer "+d.AdminToken)
	resp, err := d.HTTP().Do(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = resp.Body.Close() })
	if resp.StatusCode != http.StatusOK {
		t.Fatal(resp.Status)
	}
	out := make(chan model.Event, 1000)
	go func() {
		defer close(out)
		for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
			raw, _ := strings.CutPrefix(lines.Text(), "data: ")
			var e model.Event
			if json.Unmarshal([]byte(raw), &e) == nil && e.ID != "" {
				out <- e
			}
		}
	}()
	return out
}

// Each decision reaches the origin once, with its receipt, even if the origin is killed meanwhile.
func TestDecisionsOfEdgesAreEventsOfTheOrigin(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	live := demo.follow(t)
	s := demo.Watch(t, demo.Edges[1], alice)
	demo.transfer(t, alice, bob)
	demo.transfer(t, bob, alice)
	want := []model.EventType{model.AccessGranted, model.AccessRevoked, model.AccessRestored}
	end := time.After(wait.HangBound)
	for len(want) > 0 {
		select {
		case e, open := <-live:
			if !open {
				t.Fatalf("the stream ended before %v", want)
			}
			if e.Session != s.Session || e.Type != want[0] {
				continue
			}
			t.Logf("%s at the origin after %v", e.Type, time.Since(e.Time))
			var d model.AccessData
			if err := json.Unmarshal(e.Data, &d); err != nil || d.BlockNumber == 0 || d.Sentence == "" || e.Node != "edge-2" || e.Wallet.String() != strings.ToLower(alice.Address) || e.Title == "" {
				t.Errorf("%+v %+v %v", e, d, err)
			}
			decision := map[model.EventType]string{model.AccessGranted: "grant", model.AccessRevoked: "revocation", model.AccessRestored: "restoration"}
			demo.verifyReceipt(t, d.Receipt, decision[e.Type])
			want = want[1:]
		case <-end:
			t.Fatalf("no event %s", want[0])
		}
	}
	demo.Signal(t, "origin-1", syscall.SIGKILL)
	demo.Transfer(t, alice, bob)
	wait.Eventually(t, "the revocation is an event", func(ctx context.Context) error {
		var page struct{ Events []model.Event }
		if err := demo.Creator(t).Call(ctx, "GET", "/v1/events?type=access.revoked&wallet="+alice.Address, nil, &page); err != nil {
			return err
		}
		n := 0
		for _, e := range page.Events {
			if e.Session == s.Session {
				n++
			}
		}
		if n != 2 {
			return fmt.Errorf("%d revocations of the session, want 2", n)
		}
		return nil
	})
}
