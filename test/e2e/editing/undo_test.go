package editing

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/marked"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// says runs `streamgate video` as a script does, and expects all these texts in what it prints.
func (s *studio) says(args string, texts ...string) {
	s.t.Helper()
	out, said, err := s.CLI().Run(s.t.Context(), strings.Fields("video "+args)...)
	s.must(err)
	for _, text := range texts {
		if !strings.Contains(out+said, text) {
			s.t.Errorf("video %s: no %q in %s%s", args, text, out, said)
		}
	}
}

func (s *studio) addCaptions(id, language, cue string) {
	s.t.Helper()
	path := "/v1/videos/" + id + "/captions?language=" + language
	s.must(s.Creator(s.t).Send(s.t.Context(), http.MethodPost, path, "application/x-subrip", []byte("1\n"+cue+"\n"), nil))
}

// content describes the stored segments, the poster, the captions and the chapters of a video.
func (s *studio) content(id string) string {
	s.t.Helper()
	v := s.settled(id)
	all := []any{v.Manifest.Poster, v.Source, s.captions(id), v.Chapters}
	for _, r := range v.Manifest.AllRenditions() {
		for _, segment := range r.Segments {
			all = append(all, segment.CID)
		}
	}
	return fmt.Sprintln(all...)
}

func TestAnUndoBringsBackFramesCaptionsAndChapters(t *testing.T) {
	b := &bucket{}
	s := start(t, b.use)
	id := s.publish(s.withSubtitles(short, subtitles), model.PublicGate)
	s.video("set", id, "--chapters", s.write("chapters.txt", "0:00 Waiting\n0:02 Welcome\n0:08 Knots\n"))
	s.addCaptions(id, "de", "00:00:05,000 --> 00:00:05,500\nMitte")
	before := s.content(id)
	s.refuses("nothing to undo: the video has not been trimmed or replaced", "undo", id)

	s.refuses("--to 1.30 is ambiguous", "trim", id, "--to", "1.30")
	s.says("trim "+id+" --to 1.3s --wait", "keeps 0:01 of 0:12")
	s.says("show "+id, "file 1 (0:12) can be brought back until")
	s.addCaptions(id, "fr", "00:00:00,100 --> 00:00:01,000\nTard")
	trimmed, trimmedSession := s.content(id), s.playlist(id)

	// The origin is killed before the undo, and again as soon as it has answered.
	s.crash()
	s.says("undo "+id, "the captions have changed since then (fr)", "lasts 0:12")
	s.crash()
	if got := s.content(id); got != before {
		t.Errorf("after the undo\n got %s\nwant %s", got, before)
	}
	short.Check(t, s.playlist(id), 0, 300)
	if frames := marked.Frames(t, trimmedSession); len(frames) != 33 {
		t.Errorf("a viewer of the undone file gets %d frames", len(frames))
	}

	s.refuses("already undone", "undo", id)
	s.says("undo "+id+" --file 1", "lasts 0:12")
	s.video("undo", id, "--file", "2")
	if got := s.content(id); got != trimmed {
		t.Errorf("after going forward again\n got %s\nwant %s", got, trimmed)
	}

	// Deleting the earlier files leaves the segments that the restored one shares with them.
	s.video("undo", id, "--file", "3")
	s.says("drop-previous "+id, "This deletes file 4 (0:01). It cannot be brought back")
	restored := s.get(id).Manifest
	short.Check(t, s.playlist(id), 0, 300)
	s.video("export", id, "-o", filepath.Join(t.TempDir(), "film.car"))

	s.video("trim", id, "--from", "10", "--drop-previous", "--wait")
	next := s.await("the earlier file is deleted", id, func(v model.Video) bool { return len(v.Previous) == 0 }).Manifest
	if next.Cut != 6 || next.FirstWindow != restored.KeyWindows {
		t.Errorf("the next file has the number %d and begins with window %d, want 6 and %d", next.Cut, next.FirstWindow, restored.KeyWindows)
	}
	short.Check(t, s.playlist(id), 250, 300)
	s.refuses("the earlier file was deleted on 20", "undo", id)
}

func TestAnUndoThatIsKilledHalfwayChangesNothing(t *testing.T) {
	b := &bucket{}
	s := start(t, b.use)
	long := filepath.Join(t.TempDir(), "long.mp4") // the bucket has only blocks of over 4 KiB, such as its playlists
	s.must(harness.FFmpeg(t.Context(), "-f", "lavfi", "-i", "testsrc2=size=64x36:rate=5:duration=240", long))
	id := s.publish(long, model.PublicGate)
	before := s.content(id)
	s.video("trim", id, "--to", "3", "--wait")
	trimmed := s.settled(id).Manifest

	isHeld, release := b.hold(http.MethodPut, func() bool { return true })
	api, ended := s.Creator(t), make(chan error)
	ctx, cancel := context.WithCancel(t.Context())
	go func() { ended <- api.Call(ctx, http.MethodPost, "/v1/videos/"+id+":undo", model.Undo{}, nil) }()
	wait.Until(t, "the undo writes its playlists", isHeld)
	s.origin.Kill()
	cancel()
	<-ended
	release()
	s.must(s.Start(t.Context()))

	v := s.get(id)
	if v.Manifest.Root != trimmed.Root || v.ReservedWindows <= trimmed.KeyWindows {
		t.Fatalf("the video has file %d, and reserves the windows up to %d", v.Manifest.Cut, v.ReservedWindows)
	}
	s.video("undo", id)
	if got := s.content(id); got != before {
		t.Errorf("after the second attempt\n got %s\nwant %s", got, before)
	}
	if frames := marked.Frames(t, s.playlist(id)); len(frames) != 240*5 {
		t.Errorf("%d frames", len(frames))
	}
}

func TestATracedFileIsKeptAndBroughtBackUnderItsGate(t *testing.T) {
	s := start(t)
	gated := s.write("gate.json", `{"allow":["0x00000000000000000000000000000000000000a1"]}`)
	id := s.video("upload", short.Make(t, "film.mp4"), "--trace", "--gate", gated, "--wait")
	s.video("publish", id)

	s.says("trim "+id+" --to 3 --keep-previous=false --wait", "copies of the old file can be traced until")
	s.says("keep-previous "+id, "File 1 is kept until")
	s.says("trim "+id+" --to 2 --wait", "the old file was kept")
	s.says("drop-previous "+id, "File 1 stays stored for tracing", "File 2 stays stored for tracing")
	s.crash()
	s.says("show "+id, "file 1 (0:12) is kept", "file 2 (0:03) is kept")
	s.says("keep-previous "+id+" --file 2 --release", "cannot be traced afterwards")
	s.refuses("the earlier file was deleted on", "undo", id)

	s.call(http.MethodPut, "/v1/videos/"+id+"/gate", map[string]bool{"public": true}, nil)
	s.refuses("--use-current-gate: the gate has changed", "undo", id, "--file", "1")
	s.says("undo "+id+" --file 1 --use-current-gate", "the old file was kept")
	short.Check(t, s.playlist(id), 0, 300)
	if v := s.get(id); !v.Traced || len(v.Kept) != 1 {
		t.Errorf("traced: %v, kept: %v", v.Traced, v.Kept)
	}
}

func TestAFileKeepsItsChaptersAndIsCutBetweenKeyFrames(t *testing.T) {
	s := start(t)
	const list = ";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/10\nSTART=0\nEND=45\ntitle=Café\n[CHAPTER]\nTIMEBASE=1/10\nSTART=45\nEND=120\n"
	film := short
	film.Options = []string{"-c:a", "flac"}
	file := filepath.Join(t.TempDir(), "chapters.mkv")
	s.must(harness.FFmpeg(t.Context(), "-i", film.Make(t, "film.mkv"), "-i", s.write("list.txt", list), "-map_chapters", "1", "-c", "copy", file))
	id := s.publish(file, model.PublicGate)
	want := []model.Chapter{{Title: "Café"}, {Start: 4.5, Title: "Chapter 2"}}
	if got := s.settled(id).Chapters; !slices.Equal(got, want) {
		t.Errorf("the upload has the chapters %v", got)
	}

	clip := s.video("clip", id, "--from", "4.4s", "--to", "5.8s", "--wait")
	if frames := marked.Frames(t, s.download(clip)); len(frames) != 35 || frames[0] != 110 {
		t.Errorf("the clip has the frames %v", frames)
	}

	// A replacement brings its chapters only to a video that has none.
	s.call(http.MethodPatch, "/v1/videos/"+clip, map[string]any{"chapters": []model.Chapter{}}, nil)
	s.video("replace", clip, s.download(id))
	if got := s.settled(clip).Chapters; !slices.Equal(got, want) {
		t.Errorf("the download has the chapters %v", got)
	}
}
