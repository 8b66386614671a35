package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// An edge lists its receipts of a day on the admin port. Replaying them from the chain alone gives
// the same decisions: a grant, a loss, a return and a denial.
func TestReplayOfReceiptsGivesTheSameDecisions(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	began := time.Now()
	alice, bob := demo.alice, demo.bob
	s := demo.Watch(t, demo.Edges[0], alice)
	events := demo.Events(t, s)
	if _, err := demo.Open(t, demo.Edges[0], demo.Login(t, demo.Edges[0], bob), demo.Video); err == nil {
		t.Fatal("bob watches without the pass")
	}
	demo.transfer(t, alice, bob)
	awaitState(t, events, model.RevokedState)
	demo.transfer(t, bob, alice)
	awaitState(t, events, model.Active)

	file := filepath.Join(t.TempDir(), "day.log")
	want := map[model.Decision]bool{model.Granted: true, model.Denied: true, model.Revoked: true, model.Restored: true}
	lines := 0
	wait.Eventually(t, "the edge has written all receipts", func(context.Context) error {
		if lines = demo.receiptsSince(t, began, file, func(r model.Receipt) { delete(want, r.Decision) }); len(want) > 0 {
			return fmt.Errorf("missing: %v", want)
		}
		return nil
	})
	out, _, err := demo.CLI().Run(t.Context(), "session", "replay", file, "--ca", demo.CA, "--json", "--rpc", fmt.Sprintf("%d=%s", demo.ChainID, demo.RPC))
	var sum struct {
		Receipts, Verified int
		Outcomes           map[string]int
	}
	if err != nil || json.Unmarshal([]byte(out), &sum) != nil || sum.Receipts != lines || sum.Verified != lines || sum.Outcomes["equal"] < 4 || sum.Outcomes["differs"]+sum.Outcomes["orphaned"] > 0 {
		t.Fatalf("%d receipts: %v, %s", lines, err, out)
	}
}

// receiptsSince writes an edge's receipts of the days since began to a file.
func (d *site) receiptsSince(t *testing.T, began time.Time, file string, each func(model.Receipt)) (lines int) {
	t.Helper()
	f, err := os.Create(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for _, day := range days(began, time.Now()) {
		resp, err := http.Get(d.Admin["edge-1"] + "/receipts?day=" + day)
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("receipts: %v, %v", resp, err)
		}
		defer resp.Body.Close()
		in := bufio.NewScanner(resp.Body)
		for in.Buffer(nil, 1<<20); in.Scan(); {
			var r model.Receipt
			if err := json.Unmarshal(in.Bytes(), &r); err != nil {
				t.Fatal(err)
			}
			lines++
			each(r)
			if _, err := fmt.Fprintln(f, in.Text()); err != nil {
				t.Fatal(err)
			}
		}
		if err := in.Err(); err != nil {
			t.Fatal(err)
		}
	}
	return lines
}

// days returns the UTC dates on which the test ran, one or two.
func days(from, to time.Time) []string {
	a, b := from.UTC().Format(time.DateOnly), to.UTC().Format(time.DateOnly)
	if a == b {
		return []string{a}
	}
	return []string{a, b}
}
