package probe_test

import (
	"math"
	"testing"

	"github.com/streamgate/streamgate/origin/media/probe"
)

func TestFrameRateOfImperfectRecordings(t *testing.T) {
	p, err := probe.New(probe.Config{}, bare{})
	if err != nil {
		t.Fatal(err)
	}
	// at returns the time of frame n, rounded to milliseconds as in Matroska.
	at := func(n int, fps float64) float64 { return math.Round(float64(n)/fps*1000) / 1000 }
	cases := []struct {
		name string
		want string
		time func(n int) (float64, bool) // time of frame n, and whether the file has it
	}{
		{"29.97", "30000/1001", func(n int) (float64, bool) { return at(n, 30/1.001), true }},
		{"30", "30/1", func(n int) (float64, bool) { return at(n, 30), true }},
		{"every 26th frame lost", "25/1", func(n int) (float64, bool) { return at(n, 25), n%26 != 25 }},
		{"4 of 40 frames lost in a row", "50/1", func(n int) (float64, bool) { return at(n, 50), n%40 > 3 }},
		{"joint between two recordings", "30/1", func(n int) (float64, bool) { return at(n, 30) + .007*float64(min(n, 1)), true }},
		{"240", "60/1", func(n int) (float64, bool) { return at(n, 240), true }},
		{"25, then 50", "50/1", func(n int) (float64, bool) { return at(n, 50), n%2 == 0 || n > 150 }},
		{"jittery clock", "30/1", func(n int) (float64, bool) { return at(n, 30) + []float64{0, 0, .006, -.004, -.005}[n*7%5], true }},
		{"mostly still picture", "30/1", func(n int) (float64, bool) { return at(n, 30), n%100 < 30 }},
		{"one slide in 5 s", "5/1", func(n int) (float64, bool) { return at(n, .2), true }},
	}
	for _, c := range cases {
		var times []float64
		for n := range 300 {
			if at, ok := c.time(n); ok {
				times = append(times, at)
			}
		}
		if got := p.Rate(times); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
