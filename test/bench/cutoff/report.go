package main

import (
	"fmt"
	"io"
	"math"
	"runtime"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
)

// The project's aims.
const (
	aimRefusalP99   = 50.0  // ms
	aimLastFrameP95 = 500.0 // ms
	// recheckSeconds is how long a gate that checks only every ten minutes may keep serving. It
	// follows from the interval and is not measured.
	recheckSeconds = 600
)

// moments are the times of one loss at all places.
type moments struct {
	sent      time.Time
	block     model.BlockRef
	seen      time.Time // when our own subscription delivered the block
	refusals  []refusal
	downloads []download
	decided   []time.Time
	page      seenByPage
}

// loss holds the times of one loss in ms after the block was seen.
type loss struct {
	Block     uint64  `json:"block"`
	Sent      float64 `json:"sent"` // before the block was seen, so negative
	Refusal   float64 `json:"m1"`
	Decided   float64 `json:"decided"`
	LastByte  float64 `json:"m2"`
	Reset     float64 `json:"m2_reset"`
	LastFrame float64 `json:"m3_frame"`
	Overlay   float64 `json:"m3_overlay"`
	Painted   float64 `json:"m3_painted"`
	PollGap   float64 `json:"poll_gap"` // between the last success and the first refusal: the resolution of Refusal
	Cut       int     `json:"responses_cut"`
	Doubted   int     `json:"refused_in_doubt_first"` // probes whose first refusal was not a 403
	Protocol  string  `json:"page_protocol"`
}

// loss takes the latest time of all edges and protocols.
func (m *moments) loss() loss {
	after := func(t time.Time) float64 { return stats.Millis(t.Sub(m.seen)) }
	l := loss{Block: m.block.Number, Sent: after(m.sent), Refusal: math.Inf(-1), Decided: math.Inf(-1), LastByte: math.Inf(-1), Reset: math.Inf(-1),
		LastFrame: after(wall(m.page.FrameMS)), Overlay: after(wall(m.page.OverlayMS)), Painted: after(wall(m.page.PaintedMS)), Protocol: m.page.Protocol}
	for _, r := range m.refusals {
		l.Refusal, l.PollGap = max(l.Refusal, after(r.at)), max(l.PollGap, stats.Millis(r.gap))
		if r.status != 403 {
			l.Doubted++
		}
	}
	for _, d := range m.downloads {
		l.LastByte, l.Reset = max(l.LastByte, after(d.last)), max(l.Reset, after(d.ended))
		if d.reset {
			l.Cut++
		}
	}
	for _, t := range m.decided {
		// Strip the monotonic part, which times from JSON do not have.
		l.Decided = max(l.Decided, after(t))
	}
	return l
}

// figures summarises a series in ms.
type figures struct {
	Min float64 `json:"min"`
	P50 float64 `json:"p50"`
	P95 float64 `json:"p95"`
	P99 float64 `json:"p99"`
	Max float64 `json:"max"`
}

// summarise uses nearest ranks, so every figure was actually measured.
func summarise(values []float64) figures {
	q := func(p float64) float64 { return stats.Quantile(values, p) }
	return figures{q(0), q(.50), q(.95), q(.99), q(1)}
}

type aim struct {
	Name string  `json:"name"`
	Aim  float64 `json:"aim_ms"`
	Got  float64 `json:"got_ms"`
	Met  bool    `json:"met"`
}

type report struct {
	Transfers int                `json:"transfers"`
	Sessions  int                `json:"sessions"`
	Figures   map[string]figures `json:"figures_ms"`
	Cut       int                `json:"responses_cut"`
	UnderWay  int                `json:"responses_under_way"`
	Doubted   int                `json:"refused_in_doubt_first"`
	Load      loadFacts          `json:"load"`
	Busy      stats.Load         `json:"load_average"`
	CPUs      int                `json:"cpus"`
	Aims      []aim              `json:"aims"`
	Recheck   float64            `json:"periodic_recheck_worst_case_s_by_reasoning"`
	Losses    []loss             `json:"losses"`
}

// series lists the series in the order of the report.
func series() []struct {
	key, label string
	of         func(loss) float64
} {
	return []struct {
		key, label string
		of         func(loss) float64
	}{
		{"sent", "transfer sent (before the block)", func(l loss) float64 { return l.Sent }},
		{"decided", "decided_at in the last receipt", func(l loss) float64 { return l.Decided }},
		{"m1", "refusal by every edge", func(l loss) float64 { return l.Refusal }},
		{"m1_gap", "   resolution (polling gap)", func(l loss) float64 { return l.PollGap }},
		{"m2", "last byte of media", func(l loss) float64 { return l.LastByte }},
		{"m2_reset", "   last response reset", func(l loss) float64 { return l.Reset }},
		{"m3_frame", "last frame presented", func(l loss) float64 { return l.LastFrame }},
		{"m3_overlay", "   overlay (event)", func(l loss) float64 { return l.Overlay }},
		{"m3_painted", "   overlay painted", func(l loss) float64 { return l.Painted }},
	}
}

func newReport(o options, losses []loss, load loadFacts, busy stats.Load) report {
	r := report{Transfers: len(losses), Sessions: o.sessions, Figures: map[string]figures{}, Load: load, Busy: busy,
		CPUs: runtime.NumCPU(), Recheck: recheckSeconds, Losses: losses}
	for _, s := range series() {
		var values []float64
		for _, l := range losses {
			values = append(values, s.of(l))
		}
		r.Figures[s.key] = summarise(values)
	}
	for _, l := range losses {
		r.Cut, r.UnderWay, r.Doubted = r.Cut+l.Cut, r.UnderWay+2*len(protocols()), r.Doubted+l.Doubted
	}
	for _, a := range []aim{
		{Name: "refusal p99", Aim: aimRefusalP99, Got: r.Figures["m1"].P99},
		{Name: "last frame p95", Aim: aimLastFrameP95, Got: r.Figures["m3_frame"].P95},
		{Name: "overlay p95", Aim: aimLastFrameP95, Got: r.Figures["m3_painted"].P95},
	} {
		a.Met = a.Got <= a.Aim
		r.Aims = append(r.Aims, a)
	}
	return r
}

func (r report) print(w io.Writer) error {
	fmt.Fprintf(w, "%d losses of the pass, in ms after this program's newHeads subscription delivered the block\n\n", r.Transfers)
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(t, "\tmin\tp50\tp95\tp99\tmax\t")
	for _, s := range series() {
		f := r.Figures[s.key]
		fmt.Fprintf(t, "%-36s\t%.1f\t%.1f\t%.1f\t%.1f\t%.1f\t\n", s.label, f.Min, f.P50, f.P95, f.P99, f.Max)
	}
	if err := t.Flush(); err != nil {
		return err
	}
	fmt.Fprintf(w, "\nopen responses: %d of %d were reset, the others had just ended and the next request was refused\n", r.Cut, r.UnderWay)
	fmt.Fprintf(w, "load: %d other viewers, %.0f requests/s, %.1f MB/s, %d failed; %d CPUs, load average %.1f (highest %.1f)\n",
		r.Sessions, r.Load.RequestsPerSecond, r.Load.MegabytesPerSec, r.Load.Failed, r.CPUs, r.Busy.Mean, r.Busy.Max)
	for _, a := range r.Aims {
		met := "met"
		if !a.Met {
			met = "NOT met"
		}
		fmt.Fprintf(w, "aim: %s <= %.0f ms: %.1f ms, %s\n", a.Name, a.Aim, a.Got, met)
	}
	fmt.Fprintf(w, "for comparison, calculated and not measured: a gate that checks every 10 minutes serves up to %.0f s longer, %.0f s on average\n", r.Recheck, r.Recheck/2)
	return nil
}
