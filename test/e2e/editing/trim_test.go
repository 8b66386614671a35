package editing

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/marked"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const subtitles = `1
00:00:00,500 --> 00:00:01,500
Before

2
00:00:03,000 --> 00:00:04,000
Across

3
00:00:06,000 --> 00:00:07,000
Within

4
00:00:11,000 --> 00:00:11,500
After
`

// withSubtitles makes a film whose file has English captions.
func (s *studio) withSubtitles(film marked.Film, srt string) string {
	file := s.t.TempDir() + "/subtitled.mkv"
	film.Options = append(film.Options, "-c:a", "flac")
	s.must(harness.FFmpeg(s.t.Context(), "-i", film.Make(s.t, "film.mkv"), "-i", s.write("film.srt", srt),
		"-map", "0", "-map", "1", "-c", "copy", "-metadata:s:s:0", "language=eng", file))
	return file
}

func TestAnUploadIsClippedAndTrimmedWithItsCaptionsAndChapters(t *testing.T) {
	s := start(t)
	film := short
	film.Tracks, film.Options = 2, strings.Fields("-metadata:s:a:0 language=eng -metadata:s:a:1 language=fra")
	id := s.publish(s.withSubtitles(film, subtitles), model.PublicGate)
	s.video("set", id, "--chapters", s.write("chapters.txt", "0:00 Waiting\n0:02 Welcome\n0:08 Knots\n0:11 Goodbye\n"))
	for language, text := range map[string]string{"de": "00:00:05,000 --> 00:00:05,500\nMitte", "es": "00:00:00,100 --> 00:00:01,000\nAntes"} {
		s.must(s.Creator(t).Send(t.Context(), http.MethodPost, "/v1/videos/"+id+"/captions?language="+language,
			"application/x-subrip", []byte("1\n"+text+"\n"), nil))
	}
	before := s.settled(id)
	hasTheMiddle := func(id string) {
		t.Helper()
		film.Check(t, s.playlist(id), 85, 240)
		const want = "eng 00:00:00.000 --> 00:00:00.600 Across 00:00:02.600 --> 00:00:03.600 Within de 00:00:01.600 --> 00:00:02.100 Mitte"
		if got := s.captions(id); got != want {
			t.Errorf("captions\n got %s\nwant %s", got, want)
		}
		v := s.get(id)
		sound := v.Manifest.Renditions[len(v.Manifest.Renditions)-2:]
		got := fmt.Sprint(v.Chapters, sound[0].Language, " ", sound[1].Language, " ", len(v.Manifest.Captions), v.Captions[0].NeedsReview)
		if got != "[{0 Welcome} {4.6 Knots}]eng fra 2 false" {
			t.Errorf("chapters, languages and captions: %s", got)
		}
	}

	s.refuses("--to: the end is outside the video, which is 0:12 long", "trim", id, "--to", "12.1")
	s.refuses("--from: the start is outside the video", "clip", id, "--from", "1:00:00")
	s.refuses("the end must be after the start", "trim", id, "--from", "5", "--to", "4")
	s.refuses("at least 1 second", "clip", id, "--from", "5", "--to", "5.2")
	s.refuses("keeps the whole video", "trim", id, "--to", "12s")
	s.refuses("want a time from the start", "trim", id, "--from", "-3")

	clip := s.video("clip", id, "--from", "3.4", "--to", "0:09.6", "--wait")
	if v := s.get(clip); v.State != model.Packaged || v.Publish || string(v.Gate) != model.PublicGate || v.Title != "A film (clip)" {
		t.Errorf("the clip is %s, %q, with the gate %s", v.State, v.Title, v.Gate)
	}
	if s.get(id).Manifest.Root != before.Manifest.Root {
		t.Error("the clip has changed its video")
	}
	s.video("publish", clip)
	hasTheMiddle(clip)

	oldSession := s.playlist(id)
	s.video("trim", id, "--from", "3400ms", "--to", "9.6", "--wait")
	hasTheMiddle(id)
	film.Check(t, oldSession, 0, 300)
	if notes := fmt.Sprint(s.get(id).Replaced.Notes); !strings.Contains(notes, "removed (es)") || !strings.Contains(notes, "removed (2 of 4)") {
		t.Errorf("notes: %s", notes)
	}

	s.video("trim", id, "--from", "1", "--drop-previous", "--wait")
	s.await("the earlier files are deleted", id, func(v model.Video) bool { return len(v.Previous) == 0 })
	film.Check(t, s.playlist(id), 110, 240)
	film.Check(t, s.download(id), 110, 240)
	s.leavesNoClearFile()
}

func TestARecordingIsDownloadedAndTrimmed(t *testing.T) {
	s := start(t, func(s *studio, o *conf.Origin) {
		var err error
		o.RTMPAddr, err = s.Addr(netlab.Loopback)
		o.MaxUploadBytes = 10_000 // so that the recording stays as it was sent
		s.must(err)
	})
	film := short
	film.Options = []string{"-g", "50"}
	show, err := s.NewShow(t.Context(), []byte(model.PublicGate))
	s.must(err)
	id := string(show.ID)
	harness.Encoder(t, show.RTMP, "-i", film.Make(t, "show.flv"), "-c", "copy")
	_, err = s.AwaitShow(t.Context(), show.ID, model.ShowInterrupted, 11)
	s.must(err)
	s.refuses("has not ended", "download", id, "-o", t.TempDir()+"/film.mp4")
	s.refuses("has not ended", "trim", id, "--from", "2")
	s.call(http.MethodPost, "/v1/shows/"+id+":end", nil, nil)

	s.refuses("not transcoded yet", "trim", id, "--from", "2")
	if frames := marked.Frames(t, s.download(id)); len(frames) < 299 || frames[0] != 0 {
		t.Errorf("the recording as it was sent has the frames %v", frames)
	}

	s.origin.Config.Origin.MaxUploadBytes = 1 << 30
	s.crash()
	s.call(http.MethodPost, "/v1/shows/"+id+":transcode", nil, nil)
	s.settled(id)
	whole := s.download(id)
	s.video("trim", id, "--from", "2.4", "--to", "10.6", "--wait")
	film.CheckPart(t, s.playlist(id), whole, 60, 265)

	s.video("undo", id)
	film.CheckPart(t, s.playlist(id), whole, 0, len(marked.Frames(t, whole)))
	s.says("undo "+id+" --file 1", "the show as it was sent")
	wait.Eventually(t, "the edge plays the show as it was sent", func(ctx context.Context) error {
		session, err := s.Open(t, s.Edges[0], "", id)
		if err != nil {
			return err
		}
		if err := s.Served(ctx, session.URL(model.ShowSource+"/index.m3u8")); err != nil {
			return err
		}
		if frames := marked.Frames(t, session.HLS); len(frames) < 299 {
			t.Errorf("it has %d frames", len(frames))
		}
		return nil
	})
	s.leavesNoClearFile()
}

func TestATrimmedVideoGetsAV1Again(t *testing.T) {
	s := start(t)
	film := short
	film.Options = []string{"-vf", "noise=alls=30:allf=t"} // plain bars are no smaller in AV1
	id := s.PublishAV1(t, film.Make(t, "film.mp4"))
	s.AwaitAV1(t, id, model.AV1Ready)
	s.video("trim", id, "--from", "4.52s", "--to", "10.8", "--wait")
	session, _ := s.PlayAV1(t, s.Edges[0], "", id)
	film.Check(t, session.HLSAV1, 113, 270)
	film.Check(t, session.HLS, 113, 270)
	film.Check(t, s.download(id), 113, 270)

	s.video("undo", id)
	s.playlist(id)
	session, _ = s.PlayAV1(t, s.Edges[0], "", id)
	film.Check(t, session.HLSAV1, 0, 300)
	s.leavesNoClearFile()
}

func TestASoundRecordingIsTrimmed(t *testing.T) {
	s := start(t)
	podcast := t.TempDir() + "/podcast.flac"
	s.must(harness.FFmpeg(t.Context(), "-i", short.Make(t, "film.mp4"), "-vn", podcast))
	id := s.publish(podcast, model.PublicGate)
	s.video("trim", id, "--from", "2.6", "--to", "5.5", "--wait")
	if got := fmt.Sprintf("%.2f %v", marked.Beeps(t, s.playlist(id), 0), s.get(id).Manifest.Duration); got != "[0.40 1.40 2.40] 2.9s" {
		t.Errorf("beeps and length: %s", got)
	}
}
