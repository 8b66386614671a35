package main

import (
	"net/netip"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/miekg/dns"
)

func TestRegionsAreFarApart(t *testing.T) {
	for i := range places {
		for j := range i {
			if d := roundTrip(i, j); d < 20*ms || d > 150*ms || d != roundTrip(j, i) {
				t.Errorf("%s to %s: %v", places[i].city, places[j].city, d)
			}
		}
	}
}

func TestBrowsersFollowThePriorityOfHTTPSRecords(t *testing.T) {
	m := new(dns.Msg)
	for _, text := range []string{`watch.video.example.org. 30 IN HTTPS 2 edge-2.video.example.org. alpn="h3,h2" ipv4hint=10.11.0.3`,
		`watch.video.example.org. 20 IN HTTPS 1 edge-1.video.example.org. alpn="h3,h2" ipv4hint=10.10.0.3`} {
		rr, err := dns.NewRR(text)
		if err != nil {
			t.Fatal(err)
		}
		m.Answer = append(m.Answer, rr)
	}
	got, ttl := addresses(m)
	if want := []netip.Addr{address(0, edgeHost), address(1, edgeHost)}; !slices.Equal(got, want) || ttl != 20*time.Second {
		t.Errorf("%v for %v, want %v for 20s", got, ttl, want)
	}
}

func TestParsePlaylist(t *testing.T) {
	got := parse("144p/", "#EXTM3U\n#EXT-X-MAP:URI=\"init.mp4\"\n#EXT-X-KEY:METHOD=AES-128,URI=\"../key/0\"\n#EXTINF:4.000000,\n0.m4s\n"+
		"#EXTINF:4.000000,\n1.m4s\n#EXT-X-KEY:METHOD=AES-128,URI=\"../key/1\"\n#EXTINF:1.500000,\n2.m4s\n#EXT-X-ENDLIST\n")
	want := []segment{{0, 4 * time.Second, "144p/0.m4s", "key/0"}, {1, 4 * time.Second, "144p/1.m4s", "key/0"}, {2, 1500 * ms, "144p/2.m4s", "key/1"}}
	if !slices.Equal(got, want) {
		t.Errorf("%+v", got)
	}
}

func TestRelaySendsFramesWhereTheirReceiverIs(t *testing.T) {
	r := &relay{taps: make([]*os.File, 3), where: map[[6]byte]int{}}
	a, b := [6]byte{1}, [6]byte{2}
	for _, step := range []struct {
		from     int
		dst, src [6]byte
		want     []int
	}{
		{0, b, a, []int{1, 2}}, // b is unknown
		{2, a, b, []int{0}},
		{0, b, a, []int{2}},
		{2, b, a, nil}, // both are there now
	} {
		if got := r.route(step.from, step.dst, step.src); !slices.Equal(got, step.want) {
			t.Errorf("%+v: %v", step, got)
		}
	}
}
