package probe_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/test/harness/recording"
)

// samples makes a recording of 2 s for each supported container.
func samples(t *testing.T) map[string]string {
	t.Helper()
	const film, sound = "-map 0 -map 1 ", "-map 1"
	recipes := map[string][2]string{
		"mov": {"a.mp4", film + x264}, "matroska": {"a.mkv", film + x264}, "mpegts": {"a.ts", film + "-mpegts_m2ts_mode 1 -c:a ac3" + x264},
		"mpeg": {"a.mpg", film + "-c:v mpeg2video"}, "avi": {"a.avi", film + "-c:v mpeg4"}, "asf": {"a.wmv", film},
		"flv": {"a.flv", film + "-ar 44100"}, "mxf": {"a.mxf", film + "-c:v mpeg2video"}, "ogg": {"a.ogv", film + "-c:v libtheora -c:a libvorbis"},
		"dv":  {"a.dv", film + "-s 720x576 -ac 2 -pix_fmt yuv420p"},
		"gif": {"a.gif", "-map 0 -r 10 -s 64x48"}, "apng": {"a.apng", "-map 0 -r 10 -s 64x48"},
		"mp3": {"a.mp3", sound}, "wav": {"a.wav", sound}, "aac": {"a.aac", sound}, "flac": {"a.flac", sound}, "aiff": {"a.aiff", sound}, "caf": {"a.caf", sound},
	}
	files := map[string]string{}
	for _, r := range recipes {
		files[r[0]] = r[1]
	}
	files = recording.Make(t, "-f lavfi -i testsrc2=s=160x120:r=25:d=2 -f lavfi -i sine=d=2:r=48000", files)
	out := map[string]string{}
	for demuxer, r := range recipes {
		out[demuxer] = files[r[0]]
	}
	frame := "\x3c" + strings.Repeat("\x55", 31) // 20 ms at 12.2 kbit/s
	out["amr"] = text(t, "a.amr", "#!AMR\n"+strings.Repeat(frame, 100))
	return out
}

func TestContainers(t *testing.T) {
	files := samples(t)
	t.Run("every container is accepted", func(t *testing.T) { accepted(t, files) })
	t.Run("only the uploaded file is opened", func(t *testing.T) { onlyTheUploadIsOpened(t, files) })
}

func accepted(t *testing.T, files map[string]string) {
	p := prober(t, nil, probe.Config{})
	for _, c := range container.All() {
		s, err := p.Run(t.Context(), files[c.Demuxer])
		if err != nil || s.Demuxer != c.Demuxer || (s.Card != nil) != c.Sound || s.Duration < 1900*time.Millisecond || s.Duration > 2100*time.Millisecond || len(s.Notes) > 0 {
			t.Errorf("%s: %+v, %v", c.Name, s, err)
		}
	}
}

// opened returns a function that reports whether the file has been opened since.
func opened(t *testing.T, path string) func() bool {
	t.Helper()
	fd, err := unix.InotifyInit1(unix.IN_NONBLOCK | unix.IN_CLOEXEC)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { unix.Close(fd) })
	if _, err := unix.InotifyAddWatch(fd, path, unix.IN_OPEN); err != nil {
		t.Fatal(err)
	}
	return func() bool {
		_, err := unix.Read(fd, make([]byte, 4096))
		return !errors.Is(err, unix.EAGAIN)
	}
}

// Each format names another file and a server, in the place that the format has for references and in the middle of its
// data. Nothing but the uploaded file may be opened.
func onlyTheUploadIsOpened(t *testing.T, files map[string]string) {
	var hits atomic.Int32
	srv := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { hits.Add(1) }))
	defer srv.Close()
	secret := made(t, "secret.ts", "-f lavfi -i testsrc2=s=160x120:r=25:d=2"+x264)
	seen := opened(t, secret)
	list := fmt.Sprintf("#EXTM3U\n#EXT-X-TARGETDURATION:10\n#EXTINF:2,\n%s\n#EXTINF:2,\n%s/a.ts\n#EXT-X-ENDLIST\n", secret, srv.URL)
	hostile := map[string]string{"reference movie": text(t, "a.mov", reference(t, files["mov"], secret)), "AVI with a playlist for captions": text(t, "a.avi", gab2(t, files["avi"], list))}
	for demuxer, path := range files {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		middle := len(b) / 2
		hostile[demuxer+" with a list inside"] = text(t, filepath.Base(path), string(b[:middle])+list+string(b[middle:]))
	}
	p := prober(t, bare{}, probe.Config{Wall: 20 * time.Second})
	for name, path := range hostile {
		if s, err := p.Run(t.Context(), path); err != nil && fault.FieldOf(err) != "file" {
			t.Errorf("%s: %+v, %v", name, s, err)
		}
		if seen() || hits.Load() > 0 {
			t.Fatalf("%s: opened another file or a server", name)
		}
	}
	if _, err := p.Run(t.Context(), hostile["reference movie"]); !strings.Contains(fault.Detail(err), "names other files") {
		t.Errorf("reference movie: %v", err)
	}
}

// reference turns a MOV into a reference movie, whose tracks are in another file (QuickTime File Format, data reference
// atoms: an alias with a path).
func reference(t *testing.T, path, other string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	alias := make([]byte, 154, 512)
	record := func(kind uint16, s string) {
		alias = binary.BigEndian.AppendUint16(alias, kind)
		alias = binary.BigEndian.AppendUint16(alias, uint16(len(s)))
		alias = append(alias, s+strings.Repeat("\x00", len(s)%2)...)
	}
	record(2, "disk:"+strings.ReplaceAll(strings.Trim(other, "/"), "/", ":"))
	record(18, other)
	record(0xffff, "")
	alias = append(binary.BigEndian.AppendUint32(nil, uint32(8+len(alias))), append([]byte("alis"), alias...)...)
	url := []byte("\x00\x00\x00\x0curl \x00\x00\x00\x01")
	if !bytes.Contains(b, url) || bytes.Index(b, []byte("moov")) < bytes.Index(b, []byte("mdat")) {
		t.Fatal("unexpected structure of the MOV")
	}
	return string(swap(b, url, alias, "moov", "trak", "mdia", "minf", "dinf", "dref"))
}

// swap replaces all boxes that are equal to old, and corrects the sizes of the boxes around them.
func swap(b, old, with []byte, around ...string) []byte {
	var out []byte
	for len(b) > 0 {
		size := min(int(binary.BigEndian.Uint32(b)), len(b))
		box, kind := b[:size], string(b[4:8])
		b = b[size:]
		switch {
		case bytes.Equal(box, old):
			box = with
		case len(around) > 0 && kind == around[0]:
			head := 8
			if kind == "dref" {
				head = 16
			}
			inner := append(bytes.Clone(box[:head]), swap(box[head:], old, with, around[1:]...)...)
			binary.BigEndian.PutUint32(inner, uint32(len(inner)))
			box = inner
		}
		out = append(out, box...)
	}
	return out
}

// gab2 adds a subtitle track to an AVI whose text is a playlist.
func gab2(t *testing.T, path, list string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	// The audio track becomes a text track, and its first packet the playlist.
	kind := bytes.Index(b, []byte("auds"))
	at := bytes.Index(b, []byte("01wb"))
	if kind < 0 || at < 0 {
		t.Fatal("unexpected structure of the AVI")
	}
	copy(b[kind:], "txts")
	le := binary.LittleEndian
	packet := append([]byte("GAB2\x00\x02\x00"), 0, 0, 0, 0, 4, 0)
	packet = le.AppendUint32(packet, uint32(len(list)))
	packet = append(packet, list...)
	packet = append(packet, make([]byte, len(packet)%2)...)
	packet = append(le.AppendUint32([]byte("01tx"), uint32(len(packet))), packet...)
	return string(b[:at]) + string(packet) + string(b[at:])
}
