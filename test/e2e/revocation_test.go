package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"regexp"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// awaitNeighbour waits until edge would send viewers to other. After a restart of other, this takes
// a moment longer than its readiness, because the news travels by gossip.
func awaitNeighbour(t *testing.T, edge, other string) {
	t.Helper()
	usable := regexp.MustCompile(`streamgate_steering_edge_state\{edge="` + other + `",state="(up|recovering)"\} 1`)
	harness.Eventually(t, edge+" sends viewers to "+other, func(context.Context) error {
		if !usable.MatchString(scrape(t, edge)) {
			return errors.New("it is neither up nor recovering")
		}
		return nil
	})
}

// begin waits until all nodes are ready and the edges know of each other, and gives the pass to
// alice, whatever state an earlier test left.
func begin(t *testing.T) (alice, bob harness.Wallet) {
	t.Helper()
	for _, node := range append([]string{demo.Origin}, demo.Edges...) {
		harness.Eventually(t, node+" is ready", func(ctx context.Context) error { return demo.Served(ctx, node+"/readyz") })
	}
	awaitNeighbour(t, "edge-1", "edge-2")
	awaitNeighbour(t, "edge-2", "edge-1")
	alice, bob = demo.Wallet(t, "alice"), demo.Wallet(t, "bob")
	_, err := demo.Open(t, demo.Edges[0], demo.Login(t, demo.Edges[0], alice), demo.Video)
	switch {
	case fault.KindOf(err) == fault.Forbidden:
		transfer(t, bob, alice)
	case err != nil:
		t.Fatal(err)
	}
	return alice, bob
}

func awaitState(t testing.TB, events <-chan model.SessionInfo, want model.SessionState) model.SessionInfo {
	t.Helper()
	end := time.After(harness.HangBound)
	for {
		select {
		case info, ok := <-events:
			if !ok {
				t.Fatalf("events ended before state %q", want)
			}
			if info.State == want {
				return info
			}
		case <-end:
			t.Fatalf("no state %q within %v", want, harness.HangBound)
		}
	}
}

func TestTransferCutsEveryEdgeAndReturnRestores(t *testing.T) {
	alice, bob := begin(t)
	var sessions []harness.Session
	var events []<-chan model.SessionInfo
	for _, edge := range demo.Edges {
		s := demo.Watch(t, edge, alice)
		sessions = append(sessions, s)
		events = append(events, demo.Events(t, s))
	}
	block := transfer(t, alice, bob)
	for i, s := range sessions {
		info := awaitState(t, events[i], model.RevokedState)
		if info.Reason != "right-lost" || info.Receipt == nil || info.Receipt.Decision != model.Revoked {
			t.Fatalf("edge %d: %+v", i, info)
		}
		if info.Receipt.BlockNumber < block.Number {
			t.Errorf("the receipt names block %d, the transfer was in %d", info.Receipt.BlockNumber, block.Number)
		}
		receipt, err := json.Marshal(info.Receipt)
		if err != nil {
			t.Fatal(err)
		}
		verifyReceipt(t, receipt, "revocation")
		for _, path := range []string{s.HLS, segmentOf(s, "720p/0.m4s"), segmentOf(s, "key/0")} {
			if err := demo.Refused(t.Context(), path, http.StatusForbidden, "right-lost"); err != nil {
				t.Errorf("edge %d: %v", i, err)
			}
		}
	}
	if _, err := demo.Open(t, demo.Edges[1], demo.Login(t, demo.Edges[1], bob), demo.Video); err != nil {
		t.Errorf("bob has the pass: %v", err)
	}
	transfer(t, bob, alice)
	for i, s := range sessions {
		info := awaitState(t, events[i], model.Active)
		if info.Receipt == nil || info.Receipt.Decision != model.Restored {
			t.Errorf("edge %d: %+v", i, info)
		}
		if err := demo.Served(t.Context(), s.HLS); err != nil {
			t.Errorf("edge %d after the pass returned: %v", i, err)
		}
	}
}

func segmentOf(s harness.Session, path string) string {
	return s.HLS[:len(s.HLS)-len("master.m3u8")] + path
}

func TestEdgeWithoutTheChainSuspendsAndResumes(t *testing.T) {
	gated(t, map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": demo.Contract, "token_ids": []string{"1"}},
		"max_staleness": "2s"})
	alice, _ := begin(t)
	s := demo.Watch(t, demo.Edges[0], alice)
	harness.Eventually(t, "session with the new gate", func(ctx context.Context) error { return demo.Served(ctx, s.HLS) })
	demo.Signal(t, "devchain", syscall.SIGSTOP)
	resumed := false
	resume := func() {
		if !resumed {
			resumed = true
			demo.Signal(t, "devchain", syscall.SIGCONT)
		}
	}
	defer resume()
	harness.Eventually(t, "suspension", func(ctx context.Context) error {
		return demo.Refused(ctx, s.HLS, http.StatusServiceUnavailable, "chain-stale")
	})
	resume()
	harness.Eventually(t, "return", func(ctx context.Context) error { return demo.Served(ctx, s.HLS) })
}
