package video_test

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/video"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	forAda  = `{"allow":["0x1111111111111111111111111111111111111111"]}`
	forBoth = `{"allow":["0x1111111111111111111111111111111111111111","0x2222222222222222222222222222222222222222"]}`
)

// paidFilm is the published, traced video "v" of a series.
type paidFilm struct {
	*video.Videos
	t *testing.T
	h *fakePorts
}

func withPaidFilm(t *testing.T, test func(f paidFilm)) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		h.rows["v"] = model.Video{ID: "v", State: model.Published, Publish: true, Series: "course", Gate: json.RawMessage(forBoth),
			Manifest: &model.Manifest{Root: "film", Traced: true}}
		videos, stop := h.startVideos(t)
		defer stop()
		test(paidFilm{videos, t, h})
	})
}

func (f paidFilm) must(v model.Video, err error) model.Video {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
	return v
}

func (f paidFilm) replace() model.VideoID { return f.must(f.Replace(f.t.Context(), "v", nil)).ID }

func (f paidFilm) setGate(gate string) { f.must(f.SetGate(f.t.Context(), "v", json.RawMessage(gate))) }

func (f paidFilm) setFree(free bool) {
	f.must(f.Edit(f.t.Context(), "v", model.VideoEdit{Free: &free}))
}

// finish uploads the file of a replacement, and lets the fake clock run until the video has it.
func (f paidFilm) finish(record model.VideoID) {
	f.must(f.UploadCompleted(f.t.Context(), record, "upload"))
	time.Sleep(time.Hour)
	synctest.Wait()
	if root := f.h.row("v").Manifest.Root; root != "content of "+string(record) {
		f.t.Fatalf("the video has %q", root)
	}
}

func (f paidFilm) wantGate(when, want string) {
	f.t.Helper()
	if got := string(f.h.row("v").Gate); got != want {
		f.t.Errorf("%s, the gate is %s, want %s", when, got, want)
	}
}

var waysToOpen = map[string]func(paidFilm){
	"gate":         func(f paidFilm) { f.setGate(model.PublicGate) },
	"free episode": func(f paidFilm) { f.setFree(true) },
}

func TestAWiderGateTakesEffectWithTheNewFile(t *testing.T) {
	for way, open := range waysToOpen {
		withPaidFilm(t, func(f paidFilm) {
			record := f.replace()
			open(f)
			f.wantGate(way+": during the replacement", forBoth)

			f.finish(record)
			f.wantGate(way+": with the new file", model.PublicGate)
			if v := f.h.row("v"); v.NextGate != nil || v.IsFree() != (way == "free episode") {
				f.t.Errorf("%s: free %v, next gate %+v", way, v.Free, v.NextGate)
			}
		})
	}
}

func TestAGateForACancelledFileOpensNothingUntilItIsSetAgain(t *testing.T) {
	for way, open := range waysToOpen {
		withPaidFilm(t, func(f paidFilm) {
			record := f.replace()
			open(f)
			f.must(model.Video{}, f.Delete(f.t.Context(), record))
			f.wantGate(way+": after cancelling", forBoth)

			f.finish(f.replace())
			f.wantGate(way+": with another file", forBoth)

			f.must(model.Video{}, f.Delete(f.t.Context(), f.replace()))
			open(f)
			f.wantGate(way+": set again", model.PublicGate)
		})
	}
}

func TestANarrowerGateCountsAtOnceAndEndsTheWiderOne(t *testing.T) {
	for way, open := range waysToOpen {
		withPaidFilm(t, func(f paidFilm) {
			record := f.replace()
			open(f)
			f.setGate(forAda)
			f.wantGate(way+": during the replacement", forAda)

			f.finish(record)
			f.wantGate(way+": with the new file", forAda)
		})
	}
}

func TestAnEpisodeThatIsNotToBeFreeAfterAllStaysGated(t *testing.T) {
	withPaidFilm(t, func(f paidFilm) {
		record := f.replace()
		f.setFree(true)
		f.setFree(false)
		f.finish(record)
		f.wantGate("with the new file", forBoth)
	})
}

func TestTranscodingAShowDelaysNoGate(t *testing.T) {
	withPaidFilm(t, func(f paidFilm) {
		f.must(f.ReplaceWithRecording(f.t.Context(), "v"))
		f.setGate(model.PublicGate)
		f.wantGate("during the transcoding", model.PublicGate)
	})
}

func TestATracedFileIsKeptUnlessTheCreatorDeclines(t *testing.T) {
	for _, choice := range []*bool{nil, new(false)} {
		withPaidFilm(t, func(f paidFilm) {
			f.finish(f.must(f.Replace(f.t.Context(), "v", choice)).ID)
			if kept := f.h.row("v").Kept; (len(kept) == 1) != (choice == nil) {
				f.t.Errorf("with the default %v: kept %v", choice == nil, kept)
			}
		})
	}
}

func TestDraftIsNotPublishedWithTheFileThatItIsLosing(t *testing.T) {
	withPaidFilm(t, func(f paidFilm) {
		f.must(f.SetPublish(f.t.Context(), "v", false))
		record := f.replace()
		if _, err := f.SetPublish(f.t.Context(), "v", true); err == nil || f.h.row("v").State == model.Published {
			f.t.Errorf("it is %s: %v", f.h.row("v").State, err)
		}

		f.finish(record)
		f.must(f.SetPublish(f.t.Context(), "v", true))
	})
}
