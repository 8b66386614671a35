// Package marked makes films in which every frame shows its number and every second has a beep, and reads both back.
// So a test can tell exactly which part of a film a file or a playlist has, and whether its sound is in sync.
package marked

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const (
	bits       = 12 // of a frame's number, each a black or white bar
	sampleRate = 48000
	// syncTolerance is how far a beep may be from its time, in seconds. It is well below one frame of AAC, 21 ms.
	syncTolerance = 0.005
)

// Film describes a film. Sound track n beeps at n/4 s after each full second.
type Film struct {
	Num, Den int // frames a second
	Seconds  int
	Tracks   int
	Options  []string // for ffmpeg's output
}

// Make encodes the film into a file with this name.
func (f Film) Make(t testing.TB, name string) string {
	t.Helper()
	picture := fmt.Sprintf("nullsrc=s=%dx2:r=%d/%d:d=%d,format=gray,geq='255*mod(floor(N/pow(2,X)),2)',"+
		"scale=192:108:flags=neighbor,setsar=1", bits, f.Num, f.Den, f.Seconds)
	inputs, maps := []string{"-f", "lavfi", "-i", picture}, []string{"-map", "0"}
	for n := range f.Tracks {
		beeps := fmt.Sprintf("aevalsrc='0.8*cos(2*PI*1000*t)*between(mod(t,1),%g,%[1]g+0.05)':s=%d:d=%d",
			float64(n)/4, sampleRate, f.Seconds)
		inputs, maps = append(inputs, "-f", "lavfi", "-i", beeps), append(maps, "-map", fmt.Sprint(n+1))
	}
	file := filepath.Join(t.TempDir(), name)
	codecs := strings.Fields("-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac")
	ffmpeg(t, slices.Concat(inputs, maps, codecs, f.Options, []string{file})...)
	return file
}

// Check fails the test unless an input has exactly the frames from first to before end, with all their sound.
func (f Film) Check(t testing.TB, input string, first, end int) {
	t.Helper()
	frames, beeps := make([]int, end), make([][]float64, f.Tracks)
	for n := range frames {
		frames[n] = n
	}
	for track := range beeps {
		for second := range f.Seconds {
			beeps[track] = append(beeps[track], float64(second)+float64(track)/4)
		}
	}
	f.check(t, input, frames, beeps, first, end)
}

// CheckPart is Check for a part of a copy of the film, such as a recording, which may have lost or repeated frames.
func (f Film) CheckPart(t testing.TB, input, copied string, first, end int) {
	t.Helper()
	beeps := make([][]float64, f.Tracks)
	for track := range beeps {
		beeps[track] = Beeps(t, copied, track)
	}
	f.check(t, input, Frames(t, copied), beeps, first, end)
}

func (f Film) check(t testing.TB, input string, frames []int, beeps [][]float64, first, end int) {
	t.Helper()
	if got := Frames(t, input); !slices.Equal(got, frames[first:end]) {
		t.Errorf("frames %v, want %v", got, frames[first:end])
	}
	from, to := float64(first*f.Den)/float64(f.Num), float64(end*f.Den)/float64(f.Num)
	for track, all := range beeps {
		var want []float64
		for _, beep := range all {
			if beep >= from && beep < to {
				want = append(want, beep-from)
			}
		}
		got := Beeps(t, input, track)
		if len(want) == 0 || !slices.EqualFunc(got, want, func(a, b float64) bool { return math.Abs(a-b) <= syncTolerance }) {
			t.Errorf("sound track %d beeps at %.3f, want %.3f", track, got, want)
		}
	}
}

// Frames returns the numbers of the frames of a file or URL.
func Frames(t testing.TB, input string) (numbers []int) {
	t.Helper()
	scale := fmt.Sprintf("scale=%d:1:flags=area,format=gray", bits)
	raw := ffmpeg(t, "-i", input, "-map", "0:v:0", "-vf", scale, "-vsync", "passthrough", "-f", "rawvideo", "-")
	for bars := range slices.Chunk(raw, bits) {
		number := 0
		for bit, level := range bars {
			number |= int(level>>7) << bit
		}
		numbers = append(numbers, number)
	}
	return numbers
}

// Beeps returns when the beeps of a sound track begin, in seconds by the input's timestamps.
func Beeps(t testing.TB, input string, track int) (times []float64) {
	t.Helper()
	const loud, pause = 6000, sampleRate / 4
	raw := ffmpeg(t, "-copyts", "-i", input, "-map", fmt.Sprintf("0:a:%d", track), "-ac", "1",
		"-af", fmt.Sprintf("aresample=%d:async=1:min_hard_comp=0.001:first_pts=0", sampleRate), "-f", "s16le", "-")
	lastLoud := -pause
	for i := range len(raw) / 2 {
		if level := int16(binary.LittleEndian.Uint16(raw[2*i:])); level < loud && level > -loud {
			continue
		}
		if i-lastLoud >= pause {
			times = append(times, float64(i)/sampleRate)
		}
		lastLoud = i
	}
	return times
}

func ffmpeg(t testing.TB, args ...string) []byte {
	t.Helper()
	var said bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "ffmpeg", append([]string{"-nostdin", "-v", "error", "-xerror", "-y"}, args...)...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("ffmpeg %v: %v: %s", args, err, said.Bytes())
	}
	return out
}
