package video_test

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/video"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestUploadBecomesAPublishedVideo(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		id := uploadOne(t, s)
		if _, err := s.SetPublish(t.Context(), id, true); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		v := h.wantState(t, id, model.Published)
		if v.Manifest == nil || v.Source.Height != 720 || h.packs != 1 || !slices.Equal(sorted(h.runs), []int{0, 1, 2, 3}) {
			t.Errorf("manifest %v, %d packs, runs %v", v.Manifest, h.packs, h.runs)
		}
		if !slices.Contains(h.tidied, id) {
			t.Error("upload and chunks were not removed")
		}
	})
}

func TestRestartRunsOnlyTheUnfinishedChunks(t *testing.T) {
	for name, after := range map[string]time.Duration{
		"in the probe":        500 * time.Millisecond,
		"in the first chunks": 5 * time.Second,
		"in the last chunks":  15 * time.Second,
		"in packaging":        21500 * time.Millisecond,
	} {
		t.Run(name, func(t *testing.T) {
			withFakes(t, func(t *testing.T, h *fakePorts) {
				s, stop := h.startVideos(t)
				id := uploadOne(t, s)
				time.Sleep(after)
				stop()
				done := h.row(id).Done
				h.runs = nil
				_, stop = h.startVideos(t)
				defer stop()
				time.Sleep(time.Minute)
				h.wantState(t, id, model.Packaged)
				for _, n := range done {
					if slices.Contains(h.runs, n) {
						t.Errorf("finished chunk %d ran again; finished %v, ran %v", n, done, h.runs)
					}
				}
				if !slices.Equal(sorted(h.finished), []int{0, 1, 2, 3}) {
					t.Errorf("finished %v, want each once", h.finished)
				}
			})
		})
	}
}

func TestRefusedSourceFailsWithTheReasonAndCanBeReplaced(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		h.probe = fault.New("probe", fault.Unsupported, "no video track")
		id := uploadOne(t, s)
		if v := h.wantState(t, id, model.Failed); v.Reason != "no video track" || h.probes != 1 {
			t.Errorf("reason %q after %d probes", v.Reason, h.probes)
		}
		h.mu.Lock()
		h.probe = nil
		h.mu.Unlock()
		if _, err := s.UploadStarted(t.Context(), id, "u2"); err != nil {
			t.Fatal(err)
		}
		if _, err := s.UploadCompleted(t.Context(), id, "u2"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		h.wantState(t, id, model.Packaged)
	})
}

func TestFileIsNotPackedWhileTheBeginningOfTheFailedOneIsRemoved(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		const id = "v1"
		if _, err := h.Create(t.Context(), model.Video{ID: id, State: model.Failed, Upload: "u1", Beginning: &model.Manifest{}}); err != nil {
			t.Fatal(err)
		}
		if _, err := s.UploadStarted(t.Context(), id, "u2"); err != nil {
			t.Fatal(err)
		}
		if _, err := s.UploadCompleted(t.Context(), id, "u2"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		h.wantState(t, id, model.Packaged)
	})
}

func TestProgressIncreasesAndSlowReadersGetTheNewest(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		id := uploadOne(t, s)
		ctx, cancel := context.WithCancel(t.Context())
		fast, err := s.Watch(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		slow, err := s.Watch(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		last, seen, eta := model.Progress{}, 0, time.Duration(0)
		for p := range fast {
			if p.Percent < last.Percent {
				t.Errorf("progress fell from %+v to %+v", last, p)
			}
			last, seen, eta = p, seen+1, max(eta, p.ETA)
			if p.Stage == "done" {
				break
			}
		}
		if seen < 10 || last.Percent != 100 || eta == 0 || eta > 30*time.Second {
			t.Errorf("%d updates, last %+v, longest ETA %s", seen, last, eta)
		}
		synctest.Wait()
		if p := <-slow; p.Stage != "done" {
			t.Errorf("slow reader got %+v, want the newest", p)
		}
		cancel()
		if _, open := <-slow; open {
			t.Error("the channel is open after its context ended")
		}
	})
}

func TestProgressIsAvailableWithoutAnActor(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		synctest.Wait() // it resumes unfinished videos twice a minute
		h.rows["v"] = model.Video{ID: "v", State: model.Transcoding, Done: []int{0}, Upload: "u",
			Plan: &model.Plan{Chunks: []model.Chunk{{Number: 0, Count: 1}, {Number: 1, Count: 1}}}}
		if p, err := s.Progress(t.Context(), "v"); err != nil || p.Percent != 52 || p.Stage != "transcode" {
			t.Errorf("%+v, %v", p, err)
		}
		if _, err := s.Watch(t.Context(), "none"); fault.KindOf(err) != fault.NotFound {
			t.Errorf("unknown video: %v", err)
		}
	})
}

func TestDeleteStopsWorkAndClosesSubscriptions(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		id := uploadOne(t, s)
		time.Sleep(5 * time.Second)
		updates, err := s.Watch(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Delete(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		for range updates { // hangs unless the channel is closed
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if len(h.rows) != 0 || len(h.finished) != 0 || !slices.Contains(h.removed, id) {
			t.Errorf("records %v, finished chunks %v, removed videos %v", h.rows, h.finished, h.removed)
		}
		if err := s.Delete(t.Context(), id); fault.KindOf(err) != fault.NotFound {
			t.Errorf("deleting again: %v", err)
		}
	})
}

func TestPreviousOwnerCannotWrite(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		a, stopA := h.startVideos(t)
		defer stopA()
		id := uploadOne(t, a)
		time.Sleep(5 * time.Second)
		b, stopB := h.startVideos(t) // both believe that they own it
		defer stopB()
		if _, err := b.Edit(t.Context(), id, titled("by b")); err != nil {
			t.Fatal(err)
		}
		if _, err := a.Edit(t.Context(), id, titled("by a")); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("command to the previous owner: %v, want an error", err)
		}
		synctest.Wait() // its actor ends after the answer
		if v, err := a.Edit(t.Context(), id, titled("by a")); err != nil || v.Title != "by a" {
			t.Errorf("the repeated command must claim the video: %v", err)
		}
	})
}

func TestUnknownVideoIsNotFound(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		if _, err := s.UploadStarted(t.Context(), "none", "u"); fault.KindOf(err) != fault.NotFound {
			t.Error(err)
		}
		s.UploadProgressed("none", 1, 2)
		synctest.Wait()
		if _, err := s.Retry(t.Context(), "none"); fault.KindOf(err) != fault.NotFound {
			t.Error(err)
		}
	})
}

func TestCommandsFailAfterShutdown(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		id := uploadOne(t, s)
		updates, err := s.Watch(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		stop()
		for range updates { // hangs unless the channel is closed
		}
		if _, err := s.Edit(t.Context(), id, titled("x")); fault.KindOf(err) != fault.Unavailable {
			t.Error(err)
		}
		if _, err := s.Watch(t.Context(), id); fault.KindOf(err) != fault.Unavailable {
			t.Error(err)
		}
	})
}

func TestVideoIsPublishedAtItsTimeAlsoAfterARestart(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		h.rows["v"] = model.Video{ID: "v", State: model.Packaged, Gate: json.RawMessage(`{"public":true}`), Manifest: &model.Manifest{}}
		s, stop := h.startVideos(t)
		at := time.Now().Add(2 * time.Hour)
		if _, err := s.Edit(t.Context(), "v", model.VideoEdit{PublishAt: &at}); err != nil {
			t.Fatal(err)
		}
		stop()
		_, stop = h.startVideos(t)
		defer stop()
		time.Sleep(2*time.Hour - time.Second)
		synctest.Wait()
		if v := h.row("v"); v.State != model.Packaged {
			t.Errorf("the video is %s a second early", v.State)
		}
		time.Sleep(time.Second)
		synctest.Wait()
		if v := h.row("v"); v.State != model.Published || !v.PublishAt.IsZero() {
			t.Errorf("at its time: %s, %v", v.State, v.PublishAt)
		}
	})
}

func TestCaptionsAreAddedToAPublishedVideo(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		h.rows["v"] = model.Video{ID: "v", State: model.Published, Publish: true, Manifest: &model.Manifest{Captions: []model.Captions{{Folder: "captions-0"}}}}
		s, stop := h.startVideos(t)
		defer stop()
		if _, err := s.AddCaptions(t.Context(), "v", model.Caption{ID: "x", Language: "de", Source: model.FromUpload, Revision: "1"}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		v := h.row("v")
		if v.State != model.Published || v.CaptionsPending || len(v.Manifest.Captions) != 2 || !slices.Equal(v.Manifest.TextTracks(), v.Captions) {
			t.Errorf("%+v, manifest %+v", v, v.Manifest)
		}
		if _, err := s.RemoveCaptions(t.Context(), "v", "y"); fault.KindOf(err) != fault.NotFound {
			t.Errorf("unknown captions: %v", err)
		}
	})
}

func TestNewFileTakesThePlaceOfTheOldOne(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		old := &model.Manifest{Video: "v", Root: "old", Duration: time.Minute, KeyWindows: 15, Captions: []model.Captions{{Folder: "captions-x", Revision: "1"}}}
		h.rows["v"] = model.Video{ID: "v", State: model.Published, Publish: true, Gate: json.RawMessage(`{"public":true}`), Manifest: old,
			PublicDetails: model.PublicDetails{Chapters: []model.Chapter{{Start: 0, Title: "Start"}, {Start: 55, Title: "End"}}}}
		s, stop := h.startVideos(t)
		defer stop()
		first, err := s.Replace(t.Context(), "v", nil)
		if err != nil {
			t.Fatal(err)
		}
		made, err := s.Replace(t.Context(), "v", nil) // gives up the first one
		if err != nil || *made.Replaces != (model.Replaces{Video: "v", Cut: 2, FirstWindow: 15}) {
			t.Fatalf("%+v, %v", made.Replaces, err)
		}
		if _, err := s.UploadCompleted(t.Context(), made.ID, "u"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Minute)
		synctest.Wait()
		v := h.row("v")
		if v.State != model.Published || v.Manifest.Root != "content of "+string(made.ID) || v.Replacement != "" || len(v.Previous) != 1 || v.Previous[0].Root != "old" {
			t.Errorf("%+v, manifest %+v", v, v.Manifest)
		}
		if len(v.Chapters) != 2 || len(v.Manifest.Captions) != 1 || !v.TextTracks()[0].NeedsReview || v.Replaced == nil || len(v.Replaced.Notes) != 2 {
			t.Errorf("chapters %v, captions %v, notes %+v", v.Chapters, v.TextTracks(), v.Replaced)
		}
		h.mu.Lock() // a timer of the video fires later
		if len(h.rows) != 1 || !slices.Contains(h.removed, first.ID) || !slices.Contains(h.removed, made.ID) || !slices.Equal(h.shared, []string{string(made.ID) + " with v"}) {
			t.Errorf("%d records, removed %v, shared %v", len(h.rows), h.removed, h.shared)
		}
		h.mu.Unlock()
		time.Sleep(24 * time.Hour)
		synctest.Wait()
		if v := h.row("v"); len(v.Previous) != 0 || !slices.Equal(h.forgotten, []string{"old"}) {
			t.Errorf("a day later: previous %v, forgotten %v", v.Previous, h.forgotten)
		}
		if _, err := s.Replace(t.Context(), "none", nil); fault.KindOf(err) != fault.NotFound {
			t.Errorf("unknown video: %v", err)
		}
	})
}

// replaceFile uploads a new file for a published video "v", which has some previous contents.
func (h *fakePorts) replaceFile(t *testing.T, s *video.Videos, previous ...model.OldCut) model.VideoID {
	t.Helper()
	h.mu.Lock()
	h.rows["v"] = model.Video{ID: "v", State: model.Published, Publish: true, Gate: json.RawMessage(`{"public":true}`), Manifest: &model.Manifest{Video: "v", Root: "old"}, Previous: previous}
	h.mu.Unlock()
	made, err := s.Replace(t.Context(), "v", nil)
	if err == nil {
		_, err = s.UploadCompleted(t.Context(), made.ID, "u")
	}
	if err != nil {
		t.Fatal(err)
	}
	return made.ID
}

func TestContentsBeyondTheLimitAreForgottenAtOnce(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		later := time.Now().Add(time.Hour)
		h.replaceFile(t, s, model.OldCut{Root: "a", Until: later}, model.OldCut{Root: "b", Until: later}, model.OldCut{Root: "c", Until: later})
		time.Sleep(2 * time.Minute)
		synctest.Wait()
		if v := h.row("v"); len(v.Previous) != 3 || v.Previous[2].Root != "old" || !slices.Equal(h.forgotten, []string{"a"}) {
			t.Errorf("previous %v, forgotten %v", v.Previous, h.forgotten)
		}
	})
}

// The content of a deleted record is deleted while it is shared, so the video must not get it.
func TestFileThatIsDeletedWhileItIsHandedOverReplacesNothing(t *testing.T) {
	withFakes(t, func(t *testing.T, h *fakePorts) {
		s, stop := h.startVideos(t)
		defer stop()
		id := h.replaceFile(t, s)
		for range 1200 {
			if h.row(id).State == model.Packaged {
				break
			}
			time.Sleep(100 * time.Millisecond)
		}
		h.wantState(t, id, model.Packaged)
		if err := s.Delete(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		if v := h.row("v"); v.Manifest.Root != "old" || len(h.shared) != 1 {
			t.Errorf("the video has %q, shared %v", v.Manifest.Root, h.shared)
		}
	})
}
