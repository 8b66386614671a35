package main

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// page plays the first minute of a film in Chromium, over HTTP/3 on a lossy connection.
func (b *bench) page(ctx context.Context) error {
	const best = "720"
	file, err := b.NoisyFilm(ctx, "1280x"+best, 64)
	if err != nil {
		return err
	}
	film, err := b.PublishWhole(ctx, file)
	if err != nil {
		return err
	}
	if err := b.SetGate(ctx, film, json.RawMessage(`{"public":true}`)); err != nil {
		return err
	}

	home, lossy := b.Homes[0], line(100, 1, 0)
	home.LastMile(lossy)
	b.Link(netlab.Profile{})
	if err := b.ColdStart(ctx, netlab.Cubic, b.Edge); err != nil {
		return err
	}

	var seen struct {
		Seconds   map[string]float64 // played, by height
		Protocols string             // of the segments
	}
	node := harness.Program{Path: "node", Host: home.Host}
	if err := node.JSON(ctx, &seen, "test/bench/networks/page.mjs", b.Edge.Base+"/watch/"+string(film), b.CA, b.Logs); err != nil {
		return err
	}

	fmt.Printf("\nChromium at %s over %s: %.0f of the first 60 s in %sp\n", lossy.Name, seen.Protocols, seen.Seconds[best], best)
	b.aim(seen.Protocols == "h3" && seen.Seconds[best] >= 50, "Chromium played %+v, want 50 s in %sp over h3", seen, best)
	return nil
}
