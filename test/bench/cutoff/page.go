package main

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/browser"
)

// page is a viewer in Chromium, controlled by a script in test/browser.
type page struct{ *browser.Script }

// seenByPage is the page's answer after a loss: wall-clock times in ms.
type seenByPage struct {
	FrameMS    float64 `json:"frame_ms"`
	OverlayMS  float64 `json:"overlay_ms"`
	PaintedMS  float64 `json:"painted_ms"`
	VideoEmpty bool    `json:"video_empty"`
	Protocol   string  `json:"protocol"`
}

func startPage(ctx context.Context, c *harness.Cluster, script, wallet string) (*page, error) {
	s, err := browser.Start(ctx, "test/browser/"+script, map[string]any{"url": c.Play, "ca": c.CA, "edges": c.Edges, "wallet": wallet, "protocol": h3})
	if err != nil {
		return nil, err
	}
	return &page{s}, nil
}

// do sends a command and waits for the reply.
func (p *page) do(verb string) (s seenByPage, err error) {
	err = p.Do(map[string]any{"do": verb}, &s)
	return s, err
}

func wall(ms float64) time.Time { return time.UnixMicro(int64(ms * 1000)) }
