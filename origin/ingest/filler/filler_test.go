package filler_test

import (
	"bytes"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// ffmpeg fails the test if ffmpeg reports anything.
func ffmpeg(t *testing.T, input []byte, options string) []byte {
	t.Helper()
	tier.Slow(t)
	var said strings.Builder
	cmd := exec.CommandContext(t.Context(), "ffmpeg", strings.Fields("-v error -threads 1 "+options+" -")...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), &said
	out, err := cmd.Output()
	if err != nil || said.Len() > 0 {
		t.Fatalf("ffmpeg %s: %v: %.1000s", options, err, &said)
	}
	return out
}

func encoded(t *testing.T, options string) (frames []encoder.Frame) {
	file := ffmpeg(t, nil, "-f lavfi -i testsrc2=s=320x180:r=25 -frames:v 40 -pix_fmt yuv420p -c:v libx264 "+options+" -f flv")
	err := encoder.ReadFLV(bytes.NewReader(file), func(f encoder.Frame) error {
		frames = append(frames, f)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return frames
}

// shown returns the checksums of the decoded pictures.
func shown(t *testing.T, frames []encoder.Frame) []string {
	file := frames[0].FLVStart()
	for i, f := range frames {
		f.At, f.Delay = time.Duration(i)*40*time.Millisecond, 0
		file = append(file, f.FLV()...)
	}
	sums := ffmpeg(t, file, "-err_detect aggressive+explode -i - -vf setpts=N/25/TB -fps_mode passthrough -f framecrc")
	return regexp.MustCompile(`0x\w{8}`).FindAllString(string(sums), -1)
}

// breakAfter returns how many frames there are until one that is shown after all before it, at least n.
func breakAfter(frames []encoder.Frame, n int) int {
	for slices.ContainsFunc(frames[:n], func(f encoder.Frame) bool { return f.ShownAt() > frames[n].ShownAt() }) {
		n++
	}
	return n
}

var settings = map[string]string{
	"baseline":           "-preset ultrafast",
	"no B frames":        "-tune zerolatency -slices 4",
	"a pyramid":          "-bf 3 -b_strategy 0",
	"B frames and CAVLC": "-bf 2 -coder 0",
	"interlaced":         "-flags +ildct+ilme",
	"ten bits":           "-pix_fmt yuv422p10",
	"full HD":            "-s 1920x1080 -preset superfast",
}

func TestRepeatsShowTheLastPictureAndHarmNoOther(t *testing.T) {
	for name, options := range settings {
		t.Run(name, func(t *testing.T) {
			frames := encoded(t, options)
			n := breakAfter(frames, 20)
			var history filler.History
			for _, f := range frames[:n] {
				history.Add(f)
			}
			repeat, ok := history.Repeat()
			if !ok || filler.KindOf(repeat.Data) != filler.Repeat || len(repeat.Data) > 150 {
				t.Fatalf("a repeat of %d bytes, %v", len(repeat.Data), ok)
			}
			plain := shown(t, frames)
			want := slices.Concat(plain[:n], slices.Repeat(plain[n-1:n], 5), plain[n:])
			got := shown(t, slices.Concat(frames[:n], slices.Repeat([]encoder.Frame{repeat}, 5), frames[n:]))
			if !slices.Equal(got, want) {
				t.Errorf("got %v, want %v", got, want)
			}
			if !history.Continues(frames[n]) || history.Continues(frames[n+8]) {
				t.Error("the next picture is not told from a later one")
			}
		})
	}
}

func TestADecoderCanBeginWithAReplay(t *testing.T) {
	frames := encoded(t, settings["a pyramid"])
	n := breakAfter(frames, 20)
	var history filler.History
	for _, f := range frames[:n] {
		history.Add(f)
	}
	replay := history.Replay(time.Second, time.Second)
	if last := replay[n-1]; last.At > time.Second+time.Millisecond || filler.KindOf(last.Data) != filler.Replay {
		t.Errorf("the replay ends with %+v", last.At)
	}
	if got, want := shown(t, slices.Concat(replay, frames[n:])), shown(t, frames); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestBlackIsBlack(t *testing.T) {
	loop := filler.BlackLoop()
	file := slices.Concat(loop[0].FLVStart(), loop[0].FLV(), loop[1].FLV())
	pixels := ffmpeg(t, file, "-i - -vf setpts=N/TB -fps_mode passthrough -pix_fmt gray -f rawvideo")
	if len(pixels) != 2*160*90 || slices.Max(pixels) > 2 {
		t.Errorf("%d pixels, the brightest is %d", len(pixels), slices.Max(pixels))
	}
}

func TestSilenceFitsEachChannelLayout(t *testing.T) {
	for config, channels := range map[int]int{1: 1, 2: 2, 3: 3, 4: 4, 5: 5, 6: 6, 7: 8} {
		t.Run(fmt.Sprint(channels), func(t *testing.T) {
			block := filler.Silence(encoder.Sound{ChannelConfig: uint8(config)})
			size := 7 + len(block)
			adts := []byte{0xff, 0xf1, byte(0x4c | config>>2), byte(config << 6), byte(size >> 3), byte(size<<5 | 0x1f), 0xfc}
			samples := ffmpeg(t, bytes.Repeat(append(adts, block...), 10), "-err_detect explode -f aac -i - -f s16le")
			if len(samples) != 10*1024*2*channels || slices.Max(samples) != 0 {
				t.Errorf("%d bytes, up to %d", len(samples), slices.Max(samples))
			}
		})
	}
}

func FuzzHistory(f *testing.F) {
	black := filler.BlackLoop()
	f.Add(black[0].Data, black[1].Data)
	f.Fuzz(func(t *testing.T, key, next []byte) {
		var history filler.History
		history.Add(encoder.Frame{Key: true, Data: key})
		history.Continues(encoder.Frame{Data: next})
		history.Add(encoder.Frame{Data: next})
		repeat, ok := history.Repeat()
		if _, whole := encoder.Units(repeat.Data); ok && (!whole || len(repeat.Data) > 8<<10) {
			t.Errorf("a repeat of %d bytes", len(repeat.Data))
		}
	})
}
