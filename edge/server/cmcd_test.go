package server_test

import (
	"net/url"
	"strings"
	"testing"
)

func TestPlayerReportsBecomeMetrics(t *testing.T) {
	h := start(t)
	c := h.client("h3")
	h.do(c, "GET", play("720p/0.m4s?CMCD=")+url.QueryEscape(`br=3200,bl=4000,bs,ot=v,sid="private",msd=420`), "")
	h.do(c, "GET", play("720p/1.m4s"), "", "CMCD-Object", "br=3200,ot=v", "CMCD-Status", "bs")
	got := h.do(c, "POST", play("cmcd"), "e=ps,sta=r,ts=1,v=2\ne=ps,sta=p,v=2\ne=ce,cen=\"cutoff\",com.streamgate-cutoff=12,v=2\n", "Content-Type", "application/cmcd")
	if got.status != 204 {
		t.Fatalf("report: %d %s", got.status, got.body)
	}
	if got := h.do(c, "GET", "/play/guess/720p/0.m4s", "", "CMCD-Object", "br=3200"); got.status != 404 { // not counted
		t.Errorf("unknown ticket: %d", got.status)
	}
	for name, want := range map[string]float64{
		"streamgate_viewer_startup_seconds":                 1,
		"streamgate_viewer_bitrate_bits":                    2,
		"streamgate_viewer_buffer_seconds":                  1,
		"streamgate_viewer_cutoff_seconds":                  1,
		`streamgate_viewer_stalls_total{mode="request"}`:    2,
		`streamgate_viewer_stalls_total{mode="event"}`:      1,
		`streamgate_viewer_events_total{kind="play-state"}`: 2,
	} {
		if n := h.metric(name); n != want {
			t.Errorf("%s is %v, want %v", name, n, want)
		}
	}
	families, err := h.reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		if strings.Contains(f.String(), "private") {
			t.Errorf("%s has the player's session id", f.GetName())
		}
	}
}

func TestReportsNeedATicketAndAreLimited(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	if got := h.do(c, "POST", "/play/guess/cmcd", "e=ps"); got.status != 404 {
		t.Errorf("unknown ticket: %d", got.status)
	}
	if n := h.metric(`streamgate_edge_requests_total{object="report",outcome="not-found",proto="h2"}`); n != 0 {
		t.Errorf("%v reports count as requests for media", n)
	}
	if got := h.do(c, "POST", play("cmcd"), strings.Repeat("x", 40<<10)); got.status != 413 {
		t.Errorf("40 KiB: %d", got.status)
	}
	if got := h.do(c, "GET", play("cmcd"), ""); got.status != 405 || got.header.Get("Allow") != "POST" {
		t.Errorf("GET: %d", got.status)
	}
	h.revoke()
	if got := h.do(c, "POST", play("cmcd"), "e=ce,com.streamgate-cutoff=9"); got.status != 204 || h.metric("streamgate_viewer_cutoff_seconds") != 1 {
		t.Errorf("after the right was lost: %d", got.status)
	}
}

func TestExperienceIsCountedByProtocol(t *testing.T) {
	h := start(t)
	h.do(h.client("h2"), "POST", play("cmcd"), `cen="exit",e=ce`)
	h.do(h.client("h3"), "POST", play("cmcd"), `cen="start",e=ce,msd=2700
com.streamgate-height=800,com.streamgate-played=30000,e=t
com.streamgate-height=0,com.streamgate-played=2000,e=t
com.streamgate-stalled=1500,e=t
e=e,ec=("connectionLost"),sta=f
com.streamgate-height=720,com.streamgate-played=NaN,com.streamgate-stalled=-5,e=t
com.streamgate-height=720,com.streamgate-played=1e18,e=t
`)

	for name, want := range map[string]float64{
		`first_frame_seconds{proto="h3"}`:                    1,
		`exits_total{proto="h2"}`:                            1,
		`exits_total{proto="h3"}`:                            0,
		`errors_total{proto="h3"}`:                           1,
		`stalled_seconds_total{proto="h3"}`:                  1.5,
		`played_seconds_total{proto="h3",rendition="720p"}`:  30,
		`played_seconds_total{proto="h3",rendition="audio"}`: 2,
	} {
		if got := h.metric("streamgate_viewer_" + name); got != want {
			t.Errorf("%s is %v, want %v", name, got, want)
		}
	}
}
