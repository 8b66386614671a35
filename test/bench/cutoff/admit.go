package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	aimAdmitted = 2000.0 // ms, p95
	// admitConfirmations is what the gate requires, so that the time starts with a later block than
	// that of the pass.
	admitConfirmations = 1
)

// admission is the time from a refusal to playback, in ms after the block that satisfied the gate.
type admission struct {
	Session float64 `json:"session"` // until the edge had opened the session and notified the page
	Frame   float64 `json:"frame"`   // until the first frame
}

// measureAdmissions sends the pass n times to bob, whose page shows a refusal, and measures when the
// video starts there.
func measureAdmissions(ctx context.Context, demo *harness.Cluster, n int, asJSON bool, w io.Writer) error {
	contract, err := evm.ParseAddress(demo.Contract)
	if err != nil {
		return err
	}
	alice, err := newPerson(ctx, demo, "alice")
	if err != nil {
		return err
	}
	defer alice.op.Close()
	bob, err := newPerson(ctx, demo, "bob")
	if err != nil {
		return err
	}
	defer bob.op.Close()
	rule := map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": demo.Contract, "token_ids": []string{demo.TokenID}, "min": 1},
		"confirmations": map[string]int{fmt.Sprint(demo.ChainID): admitConfirmations}, "max_staleness": "30s"}
	if err := setGate(ctx, demo, rule); err != nil {
		return err
	}
	heads, err := harness.FollowHeads(ctx, demo.RPC)
	if err != nil {
		return err
	}
	defer heads.Close()
	p, err := startPage(ctx, demo, "admittedviewer.mjs", "bob")
	if err != nil {
		return err
	}
	defer p.Close()
	say("measuring %d admissions", n)
	var all []admission
	for range n {
		if _, err := p.do("refused"); err != nil {
			return err
		}
		block, err := alice.op.Transfer(ctx, contract, bob.address, demo.TokenID)
		if err != nil {
			return err
		}
		satisfied := make(chan time.Time, 1)
		go func() { // ends with the block or with ctx
			at, _ := heads.At(ctx, block.Number+admitConfirmations)
			satisfied <- at
		}()
		seen, err := p.do("admitted")
		if err != nil {
			return err
		}
		from := <-satisfied
		after := func(ms float64) float64 { return stats.Millis(wall(ms).Sub(from)) }
		all = append(all, admission{Session: after(seen.OverlayMS), Frame: after(seen.FrameMS)})
		if _, err := bob.op.Transfer(ctx, contract, alice.address, demo.TokenID); err != nil {
			return err
		}
	}
	return reportAdmissions(all, asJSON, w)
}

func reportAdmissions(all []admission, asJSON bool, w io.Writer) error {
	var sessions, frames []float64
	for _, a := range all {
		sessions, frames = append(sessions, a.Session), append(frames, a.Frame)
	}
	s, f := summarise(sessions), summarise(frames)
	if asJSON {
		return json.NewEncoder(os.Stdout).Encode(map[string]any{"session": s, "frame": f, "admissions": all})
	}
	fmt.Fprintf(w, "%d passes that arrived while the page showed a refusal, in ms after the block that satisfied the gate\n\n", len(all))
	fmt.Fprintf(w, "%-16s %8s %8s %8s %8s\n", "", "min", "p50", "p95", "max")
	for _, row := range []struct {
		name string
		figures
	}{{"session opened", s}, {"first frame", f}} {
		fmt.Fprintf(w, "%-16s %8.0f %8.0f %8.0f %8.0f\n", row.name, row.Min, row.P50, row.P95, row.Max)
	}
	met := "met"
	if f.P95 > aimAdmitted {
		met = "NOT met"
	}
	_, err := fmt.Fprintf(w, "aim: first frame p95 <= %.0f ms: %.0f ms, %s\n", aimAdmitted, f.P95, met)
	return err
}
