package probe_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/recording"
)

func TestSourceDescribesWhatAViewerSees(t *testing.T) {
	p := prober(t, nil, probe.Config{})
	type want struct {
		demuxer, codec string
		w, h, num, den int
		seconds        float64
		audio          string
		interlaced     bool
		hdr            bool
	}
	const inputs = "-f lavfi -i testsrc2=s=320x180:r=120:d=4 -f lavfi -i sine=d=3 -f lavfi -i testsrc2=s=320x180:r=30000/1001:d=3 -f lavfi -i color=s=64x64:d=1"
	cases := []struct {
		name, file, args string
		want             want
	}{
		{"plain", "plain.mp4", "-map 0 -map 1 -t 3 -r 30 -c:a aac" + x264,
			want{demuxer: "mov", codec: "h264", w: 320, h: 180, num: 30, den: 1, seconds: 3, audio: "aac/1/"}},
		{"NTSC rate, Matroska, two languages", "ntsc.mkv", "-map 2 -map 1 -map 1 -metadata:s:a:0 language=eng -metadata:s:a:1 language=fra -ac 2 -c:a libopus" + x264,
			want{demuxer: "matroska", codec: "h264", w: 320, h: 180, num: 30000, den: 1001, seconds: 3, audio: "opus/2/eng opus/2/fra"}},
		{"non-square pixels", "sar.mp4", "-map 0 -t 1 -r 25 -vf scale=720:576,setsar=64/45" + x264,
			want{demuxer: "mov", codec: "h264", w: 1024, h: 576, num: 25, den: 1, seconds: 1}},
		{"fast", "fast.mp4", "-map 0 -t 1 -s 64x36" + x264,
			want{demuxer: "mov", codec: "h264", w: 64, h: 36, num: 60, den: 1, seconds: 1}},
		{"frames with gaps", "gaps.mp4", "-map 0 -s 64x36 -vf fps=30,select='not(between(n,30,80))' -fps_mode vfr" + x264,
			want{demuxer: "mov", codec: "h264", w: 64, h: 36, num: 30, den: 1, seconds: 4}},
		{"odd size", "odd.mkv", "-map 0 -t 1 -r 24 -vf scale=853:481,setsar=1 -c:v libx264 -preset ultrafast -pix_fmt yuv444p",
			want{demuxer: "matroska", codec: "h264", w: 853, h: 481, num: 24, den: 1, seconds: 1}},
		{"WebM", "a.webm", "-map 0 -map 1 -t 1 -r 25 -s 64x36 -c:v libvpx -c:a libvorbis",
			want{demuxer: "matroska", codec: "vp8", w: 64, h: 36, num: 25, den: 1, seconds: 1, audio: "vorbis/1/"}},
		{"interlaced", "fields.mp4", "-map 0 -t 1 -r 25 -flags +ildct+ilme -x264opts tff=1" + x264,
			want{demuxer: "mov", codec: "h264", w: 320, h: 180, num: 25, den: 1, seconds: 1, interlaced: true}},
		{"HDR", "hdr.mp4", "-map 0 -t 1 -r 25 -c:v libx264 -preset ultrafast -pix_fmt yuv420p10le -color_primaries bt2020 -color_trc smpte2084 -colorspace bt2020nc",
			want{demuxer: "mov", codec: "h264", w: 320, h: 180, num: 25, den: 1, seconds: 1, hdr: true}},
		{"cover art and a timecode", "cover.mp4", "-map 0 -map 3 -t 1 -r:v:0 25 -frames:v:1 1 -timecode 01:00:00:00 -disposition:v:1 attached_pic -c:v:1 mjpeg -c:v:0 libx264 -pix_fmt:v:0 yuv420p",
			want{demuxer: "mov", codec: "h264", w: 320, h: 180, num: 25, den: 1, seconds: 1}},
	}
	files := map[string]string{}
	for _, c := range cases {
		files[c.file] = c.args
	}
	files = recording.Make(t, inputs, files)
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s, err := p.Run(t.Context(), files[c.file])
			if err != nil {
				t.Fatal(err)
			}
			var audio []string
			for _, a := range s.Audio {
				audio = append(audio, fmt.Sprintf("%s/%d/%s", a.Codec, a.Channels, a.Language))
			}
			got := want{s.Demuxer, s.VideoCodec, s.Width, s.Height, s.FrameNum, s.FrameDen, c.want.seconds, strings.Join(audio, " "), s.Interlaced, s.HDR}
			if got != c.want {
				t.Errorf("%+v, want %+v", got, c.want)
			}
			if off := s.Duration.Seconds() - c.want.seconds; off < -.07 || off > .07 {
				t.Errorf("duration %v", s.Duration)
			}
		})
	}
}

// turned sets a quarter turn in the display matrix of a file's picture track.
func turned(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	at := strings.Index(string(b), "tkhd") + 4 + 40 // version 0: the matrix follows 40 bytes of fields
	copy(b[at:], "\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\xff\xff\x00\x00\x00\x00\x00\x00")
	return text(t, "turned.mp4", string(b))
}

func TestRotatedVideoIsUpright(t *testing.T) {
	p := prober(t, nil, probe.Config{})
	s, err := p.Run(t.Context(), turned(t, made(t, "a.mp4", "-f lavfi -i testsrc2=s=320x180:r=30:d=1"+x264)))
	if err != nil || s.Width != 180 || s.Height != 320 {
		t.Errorf("%d×%d, %v", s.Width, s.Height, err)
	}
}

func FuzzFFprobeOutput(f *testing.F) {
	f.Add([]byte(`{"streams":[{"codec_type":"video","codec_name":"h264","width":320,"height":180,"sample_aspect_ratio":"1:1","time_base":"1/15360","avg_frame_rate":"30/1","duration":"1.0","side_data_list":[{"displaymatrix":"\n00000000: 0 65536 0\n00000001: -65536 0 0\n00000002: 0 0 1073741824\n"}]},{"codec_type":"audio","codec_name":"aac","channels":2,"tags":{"language":"eng"}}],"format":{"format_name":"mov,mp4","start_time":"0.0"}}`),
		[]byte("0,0,512,K_\n0,1024,512,__\n1,99,512,K_\n0,512,512,_D\n"))
	f.Add([]byte(`{"streams":[{"codec_type":"video","width":-1,"height":99999999,"sample_aspect_ratio":"2147483647:1","time_base":"0/0"}],"format":{"format_name":"matroska,webm","start_time":"N/A"}}`), []byte("0,N/A,N/A,__"))
	p, err := probe.New(probe.Config{}, bare{})
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, report, lines []byte) {
		s, err := p.Read(report, lines)
		if err != nil {
			return
		}
		if s.Width < 16 || s.Height < 16 || s.Width*s.Height > 8192*4608 || s.Duration <= 0 || s.Duration > 6*time.Hour || s.FrameNum < 1 || s.FrameDen < 1 ||
			float64(s.FrameNum)/float64(s.FrameDen) > 60.1 {
			t.Errorf("accepted %+v", s)
		}
	})
}

var _ probe.Runner = (*sandbox.Box)(nil)
