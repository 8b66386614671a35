package playback

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestHeaderOfAFileIsMadeOnce(t *testing.T) {
	h, blob := newFileHeaders(), &model.Blob{CID: "bafy", Size: 12}
	if first := h.of(blob); first != h.of(blob) || first.etag[0] != `"bafy"` || first.length[0] != "12" {
		t.Errorf("%+v", first)
	}
	if n := testing.AllocsPerRun(100, func() { h.of(blob) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestPrefetcherIsToldOfASegmentOnceASecond(t *testing.T) {
	h, now := newPrefetchHints(), time.Unix(1000, 0)
	o := object{kind: segmentObject, rendition: "720p", number: 7}
	if !h.due("v", o, now) || h.due("v", o, now.Add(999*time.Millisecond)) {
		t.Error("two hints in a second, or none")
	}
	if !h.due("v", o, now.Add(time.Second)) {
		t.Error("no hint in the next second")
	}
	for _, other := range []object{{rendition: "720p", number: 8}, {rendition: "480p", number: 7}} {
		if !h.due("v", other, now.Add(time.Second)) {
			t.Errorf("no hint for %v", other)
		}
	}
	if !h.due("w", o, now.Add(time.Second)) {
		t.Error("no hint for another video")
	}
}

func TestRatesOfIdleSessionsAreForgotten(t *testing.T) {
	r, now := newSessionRates(1), time.Now()
	for i := range 100_000 {
		r.allow(model.SessionID(strings.Repeat("x", i%7)+time.Duration(i).String()), now)
	}
	for i := range 60_000 {
		r.allow(model.SessionID("later "+time.Duration(i).String()), now.Add(2*rateIdle))
	}
	kept := 0
	for i := range r.shards {
		kept += len(r.shards[i].sessions)
	}
	if kept > 61_000 {
		t.Errorf("%d of 160,000 sessions are remembered", kept)
	}
}
