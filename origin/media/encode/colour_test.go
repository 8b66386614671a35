package encode_test

import (
	"bytes"
	"encoding/binary"
	"math"
	"os/exec"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// pq and hlg return the signal for a grey of this brightness on a display of 1,000 nits (BT.2100).
func pq(nits float64) float64 {
	p := math.Pow(nits/10000, .1593017578125)
	return math.Pow((.8359375+18.8515625*p)/(1+18.6875*p), 78.84375)
}

func hlg(nits float64) float64 {
	e := math.Pow(nits/1000, 1/1.2)
	if e <= 1./12 {
		return math.Sqrt(3 * e)
	}
	return .17883277*math.Log(12*e-.28466892) + .55991073
}

func TestToneMappingKeepsSkinTonesAndWhite(t *testing.T) {
	tier.Needs(t, "ffmpeg")
	// The nits of a grey card, dark and light skin, and white come from BT.2408. An SDR display shows white at 100
	// nits with a gamma of 2.4, so an unchanged patch has the value 255·(nits/203)^(1/2.4).
	patches := []struct{ nits, low, high float64 }{{26, 107, 110}, {65, 157, 160}, {110, 196, 199}, {150, 223, 226}, {203, 242, 250}, {400, 250, 254}, {1000, 254, 255}}
	const side = 16
	for curve, signal := range map[string]func(float64) float64{"smpte2084": pq, "arib-std-b67": hlg} {
		var in bytes.Buffer
		for _, p := range patches { // one above the other
			for range side * side {
				_ = binary.Write(&in, binary.LittleEndian, uint16(math.Round(64+876*signal(p.nits))))
			}
		}
		for range side * side * len(patches) / 2 {
			_ = binary.Write(&in, binary.LittleEndian, uint16(512))
		}
		cmd := exec.Command("ffmpeg", "-hide_banner", "-v", "error", "-f", "rawvideo", "-pix_fmt", "yuv420p10le", "-video_size", "16x112", "-i", "-",
			"-vf", encode.Shown(model.Source{HDR: true, Curve: curve}, side, side*len(patches)), "-f", "rawvideo", "-")
		cmd.Stdin = &in
		out, err := cmd.Output()
		if err != nil || len(out) < side*side*len(patches) {
			t.Fatalf("%s: %d bytes, %v", curve, len(out), err)
		}
		for i, p := range patches {
			if got := (float64(out[side*(side*i+side/2)+side/2]) - 16) / 219 * 255; got < p.low || got > p.high {
				t.Errorf("%s: %.0f nits become %.0f of 255, want %.0f to %.0f", curve, p.nits, got, p.low, p.high)
			}
		}
	}
}
