package precheck_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/recording"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func checker(t *testing.T, prober precheck.Prober) *precheck.Checker {
	t.Helper()
	c, err := precheck.New(precheck.Config{Dir: filepath.Join(t.TempDir(), "checks")}, prober)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func prober(t *testing.T) *probe.Prober {
	t.Helper()
	tier.Slow(t)
	tier.Needs(t, "ffmpeg")
	box, err := sandbox.New(t.Context(), sandbox.NewMetrics(nil))
	if err != nil {
		t.Fatal(err)
	}
	p, err := probe.New(probe.Config{}, box)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// ask checks a file as a client does: it sends the parts that the checker wants. It returns the number of bytes in the last request.
func ask(t *testing.T, c *precheck.Checker, f io.ReaderAt, size int64) (a precheck.Answer, sent int64, err error) {
	t.Helper()
	for range 16 {
		want := a.Want
		sent = 0
		a, err = c.Check(t.Context(), size, func() (int64, io.Reader, error) {
			if len(want) == 0 {
				return 0, nil, io.EOF
			}
			r := want[0]
			want, sent = want[1:], sent+r.Length
			return r.Offset, io.NewSectionReader(f, r.Offset, r.Length), nil
		})
		if err != nil || a.State != precheck.More {
			return a, sent, err
		}
	}
	t.Fatal("the checker never stops asking for parts")
	return
}

func open(t *testing.T, path string) (*os.File, int64) {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	info, err := f.Stat()
	if err != nil {
		t.Fatal(err)
	}
	return f, info.Size()
}

// For files of 11 MB and more, of which only a part is sent, the answer must match that for the whole file.
func TestPartsGiveTheSameAnswerAsTheWholeFile(t *testing.T) {
	p := prober(t)
	c := checker(t, p)
	const raw = "-c:v rawvideo -pix_fmt yuv420p -c:a pcm_s16le"
	// The noise makes the files large.
	files := recording.Make(t, "-f lavfi -i testsrc2=s=768x432:r=25:d=2,noise=alls=100:allf=t -f lavfi -i sine=d=2", map[string]string{
		"index at the end.mov":       "-c:v mjpeg -q:v 1 -pix_fmt yuvj420p -c:a pcm_s16le",
		"index at the beginning.mov": "-c:v mjpeg -q:v 1 -pix_fmt yuvj420p -c:a aac -movflags +faststart",
		"in fragments.mp4":           "-c:v libx264 -preset ultrafast -qp 1 -c:a aac -movflags +frag_keyframe+empty_moov",
		"a.mkv":                      raw,
		"a.avi":                      raw,
		"a.ts":                       "-c:v mpeg2video -q:v 1 -c:a mp2",
		"a.mpg":                      "-c:v mpeg2video -q:v 1 -c:a mp2",
		"a.mxf":                      "-c:v mpeg2video -q:v 1 -c:a pcm_s16le -ar 48000",
		"a.wmv":                      "-c:v msmpeg4v3 -q:v 1 -c:a wmav2",
		"a.flv":                      "-c:v flv1 -q:v 1 -c:a libmp3lame -ar 44100",
	})
	for name, path := range files {
		t.Run(name, func(t *testing.T) {
			f, size := open(t, path)
			whole, err := p.Run(t.Context(), path)
			if err != nil {
				t.Fatal(err)
			}
			a, sent, err := ask(t, c, f, size)
			if err != nil || a.State != precheck.Taken {
				t.Fatalf("%d of %d bytes: %+v, %v", sent, size, a, err)
			}
			if size < 11<<20 || sent > size-2<<20 {
				t.Errorf("%d of %d bytes were sent", sent, size)
			}
			if a.Found.Width != whole.Width || a.Found.Height != whole.Height || a.Found.VideoCodec != whole.VideoCodec || len(a.Found.Audio) != len(whole.Audio) {
				t.Errorf("%+v, whole file: %+v", a.Found, whole)
			}
		})
	}
}

func TestRefusalIsTheSameAsForTheUpload(t *testing.T) {
	p := prober(t)
	c := checker(t, p)
	for name, head := range map[string]string{
		"PDF":                  "%PDF-1.7\n",
		"text":                 "Dear diary, ",
		"playlist":             "#EXTM3U\n#EXTINF:10,\nfile:///etc/passwd\n",
		"MP4 without an index": "\x00\x00\x00\x10ftypisom\x00\x00\x00\x00" + "\x00\x00\x00\x00mdat",
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "a.mp4")
			if err := os.WriteFile(path, []byte(head+strings.Repeat("and so on. ", 1<<20)), 0o600); err != nil {
				t.Fatal(err)
			}
			f, size := open(t, path)
			_, want := p.Run(t.Context(), path)
			_, sent, err := ask(t, c, f, size)
			if err == nil || fault.Detail(err) != fault.Detail(want) || fault.KindOf(err) != fault.KindOf(want) || fault.FieldOf(err) != "file" {
				t.Errorf("%v, want %v", err, want)
			}
			if sent > 10<<20 {
				t.Errorf("%d bytes were sent", sent)
			}
		})
	}
}

// proberFunc is a precheck.Prober that calls a function.
type proberFunc func(path string) error

func (j proberFunc) Look(_ context.Context, path string) (model.Source, error) {
	return model.Source{Demuxer: "mov"}, j(path)
}
