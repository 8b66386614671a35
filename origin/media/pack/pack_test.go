package pack_test

import (
	"bytes"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// played decodes a packed video over HTTP and returns the raw output.
func played(t *testing.T, url string, args ...string) []byte {
	t.Helper()
	all := append([]string{"-hide_banner", "-nostdin", "-v", "error", "-xerror", "-protocol_whitelist", "http,tcp,crypto",
		"-allowed_extensions", "ALL", "-i", url}, args...)
	var out, said bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "ffmpeg", append(all, "pipe:1")...)
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil || said.Len() > 0 {
		t.Fatalf("ffmpeg %v: %v: %s", args, err, said.String())
	}
	return out.Bytes()
}

// bright counts the frames of a grey 16×16 video and returns the numbers of the white ones.
func bright(raw []byte) (frames int, white []int) {
	const size = 16 * 16
	for frames = 0; len(raw) >= size; frames++ {
		sum := 0
		for _, b := range raw[:size] {
			sum += int(b)
		}
		if sum > 128*size {
			white = append(white, frames)
		}
		raw = raw[size:]
	}
	return frames, white
}

// onsets returns the positions at which a beep starts, in samples of 16-bit mono audio.
func onsets(raw []byte) (samples int, begins []int) {
	quiet := 0
	for samples = 0; len(raw) >= 2; samples++ {
		if v := int16(uint16(raw[0]) | uint16(raw[1])<<8); v > 3000 || v < -3000 {
			if quiet > 4800 || len(begins) == 0 {
				begins = append(begins, samples)
			}
			quiet = 0
		} else {
			quiet++
		}
		raw = raw[2:]
	}
	return samples, begins
}

func (f flashing) playsInSync(t *testing.T) {
	m := f.m
	srv := httptest.NewServer(f)
	defer srv.Close()

	for i, r := range m.Renditions {
		if r.Kind != model.VideoRendition {
			continue
		}
		// ffmpeg starts at the multivariant playlist, so it must find every file by its relative URI.
		frames, white := bright(played(t, srv.URL+"/master.m3u8", "-map", fmt.Sprintf("0:v:%d", i), "-vf", "scale=16:16", "-fps_mode", "passthrough", "-f", "rawvideo", "-pix_fmt", "gray"))
		if frames != 180 {
			t.Errorf("%s has %d frames, want 180", r.Name, frames)
		}
		if d := cmp.Diff([]int{0, 30, 60, 90, 120, 150}, white); d != "" {
			t.Errorf("white frames of %s: %s", r.Name, d)
		}
	}
	samples, begins := onsets(played(t, srv.URL+"/audio/index.m3u8", "-map", "0:a", "-ac", "1", "-f", "s16le"))
	if want := int(ladder.AudioSamples(f.plan)); samples < want || samples > want+2*ladder.AudioFrame {
		t.Errorf("%d audio samples, want %d", samples, want)
	}
	if len(begins) != 6 {
		t.Fatalf("beeps at %v", begins)
	}
	for i, at := range begins {
		if off := time.Duration(at-i*48000) * time.Second / 48000; off.Abs() > time.Second/30 {
			t.Errorf("beep %d is %v off its frame", i, off)
		}
	}
	if m.KeyWindows != 2 || m.Duration.Round(10*time.Millisecond) != 6*time.Second || m.Poster == nil || m.Root == "" {
		t.Errorf("%d key windows, %v, poster %v, root %q", m.KeyWindows, m.Duration, m.Poster, m.Root)
	}
}

func TestPackingAgainGivesTheSameManifest(t *testing.T) {
	h := newOrigin(t)
	path := made(t, "-f", "lavfi", "-i", "testsrc2=s=128x72:r=10:d=5", "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p")
	plan := planOf(t, h, path, ladder.Config{KeyWindow: 1, ChunkWindows: 2})
	tracks := encoded(t, h, path, filepath.Join(t.TempDir(), "work"), "ultrafast", 1, plan)
	first := packed(t, h, path, plan, tracks)
	if d := cmp.Diff(first, packed(t, h, path, plan, tracks)); d != "" {
		t.Error(d)
	}
	if first.KeyWindows != 3 || len(first.Renditions) != 1 {
		t.Errorf("%d key windows, %d renditions", first.KeyWindows, len(first.Renditions))
	}
	p := pack.Packer{Blobs: h, Keys: h.keys}
	if err := os.Remove(tracks[0].Segments[1].Path); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Pack(t.Context(), pack.Job{Video: video, Plan: plan, Tracks: tracks}); fault.KindOf(err) != fault.NotFound {
		t.Errorf("with a missing segment: %v", err)
	}
}

func (f flashing) playlistsHaveTheRequiredTags(t *testing.T) {
	m := f.m
	list, err := f.bytes(t.Context(), m.Renditions[0].Playlist)
	if err != nil {
		t.Fatal(err)
	}
	want := `#EXTM3U
#EXT-X-VERSION:7
#EXT-X-TARGETDURATION:2
#EXT-X-MEDIA-SEQUENCE:0
#EXT-X-PLAYLIST-TYPE:VOD
#EXT-X-INDEPENDENT-SEGMENTS
#EXT-X-MAP:URI="init.mp4"
#EXT-X-KEY:METHOD=AES-128,URI="../key/0"
#EXTINF:2.000000,
0.m4s
#EXTINF:2.000000,
1.m4s
#EXT-X-KEY:METHOD=AES-128,URI="../key/1"
#EXTINF:2.000000,
2.m4s
#EXT-X-ENDLIST
`
	if d := cmp.Diff(want, string(list)); d != "" {
		t.Error(d)
	}
	master, err := f.bytes(t.Context(), m.Master)
	if err != nil {
		t.Fatal(err)
	}
	// The tag must appear once (RFC 8216bis, 4.4.6.6) and name a pathway that has variants.
	if n := strings.Count(string(master), "#EXT-X-CONTENT-STEERING:SERVER-URI=\"steering\",PATHWAY-ID=\".\"\n"); n != 1 {
		t.Errorf("%d content steering tags in %s", n, master)
	}
	for _, r := range m.Renditions {
		if r.Kind == model.VideoRendition {
			if line := fmt.Sprintf("RESOLUTION=%dx%d,FRAME-RATE=30.000,STABLE-VARIANT-ID=%q,PATHWAY-ID=\".\",AUDIO=\"audio\"\n%s/index.m3u8\n", r.Width, r.Height, r.Name, r.Name); !strings.Contains(string(master), line) {
				t.Errorf("no %q in %s", line, master)
			}
			if r.Bandwidth < r.AverageBandwidth || r.AverageBandwidth == 0 || !strings.HasPrefix(r.Codecs, "avc1.") {
				t.Errorf("%s: peak %d, average %d, %s", r.Name, r.Bandwidth, r.AverageBandwidth, r.Codecs)
			}
		}
	}
	sound := `DEFAULT=YES,AUTOSELECT=YES,CHANNELS="2",STABLE-RENDITION-ID="audio",URI="audio/index.m3u8"`
	if !strings.Contains(string(master), `#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID="audio",`) || !strings.Contains(string(master), sound) {
		t.Errorf("no audio group in %s", master)
	}
}
