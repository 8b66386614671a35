package main

import (
	"net/netip"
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
