package openingnight

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
)

// The upper half of the picture is a binary number of 16 black or white bars, lowest bit first: the number of the
// frame, and then that of the act. test/browser/engines/buyer.mjs reads it too.
const (
	bars      = 16
	frameBits = 14
)

// frame says which picture something shows.
type frame struct {
	Act    int `json:"act"`
	Number int `json:"number"`
}

// act is one run of the encoder.
type act struct {
	number        int
	width, height int
	rate          int    // frames a second
	settings      string // of the encoder
}

// The frame rates are low, because the browsers paint in software.
var (
	soundCheck = act{1, 256, 144, 10, "-g 20 -ar 48000 -ac 2"}
	firstAct   = act{2, 320, 180, 10, "-g 20 -ar 48000 -ac 2"}
	secondAct  = act{3, 384, 216, 12, "-g 24 -ar 44100 -ac 1 -preset veryfast -profile:v high"}
)

// encoder is an ffmpeg that sends an act.
type encoder struct {
	act
	process *harness.Process
}

func (v *venue) startEncoder(url string, a act) encoder {
	number := fmt.Sprintf("color=size=%dx2:rate=%d,format=gray,geq=lum='255*mod(floor((N+%d)/pow(2,X)),2)',"+
		"scale=%d:%d:flags=neighbor,format=yuv420p[number]", bars, a.rate, a.number<<frameBits, a.width, a.height/2)
	scene := fmt.Sprintf("testsrc2=size=%dx%d:rate=%d[scene]", a.width, a.height/2, a.rate)
	options := []string{"-progress", "pipe:1", "-f", "lavfi", "-i", number + ";" + scene + ";[number][scene]vstack[out0];sine[out1]"}
	options = append(options, strings.Fields("-c:v libx264 -preset ultrafast -tune zerolatency -b:v 200k -c:a aac -aac_coder fast -b:a 48k "+a.settings)...)
	process, err := harness.StartEncoder(filepath.Join(v.Logs, fmt.Sprint("encoder-", a.number, ".log")), url, options...)
	v.must(err)
	v.t.Cleanup(process.Kill)
	return encoder{a, process}
}

var progressLine = regexp.MustCompile(`(?m)^frame=(\d+)$`)

// stopEncoder stops it as a creator does, and returns the last frame that it has sent.
func (v *venue) stopEncoder(e encoder) frame {
	v.must(e.process.Crashed())
	_ = e.process.Stop() // ffmpeg exits with 255 after a signal
	log, err := os.ReadFile(e.process.Log)
	v.must(err)
	reports := progressLine.FindAllSubmatch(log, -1)
	if len(reports) == 0 {
		v.t.Fatalf("the encoder reported no frames: %s", log)
	}
	sent, err := strconv.Atoi(string(reports[len(reports)-1][1]))
	v.must(err)
	return frame{e.number, sent - 1}
}

// decodeFrames returns the frames of a video file.
func decodeFrames(ctx context.Context, file string) (frames []frame, err error) {
	readBars := fmt.Sprintf("crop=iw:ih/4:0:ih/8,scale=%d:1:flags=area,format=gray", bars)
	pixels, complaints, err := harness.Program{Path: "ffmpeg"}.Run(ctx,
		"-nostdin", "-v", "error", "-i", file, "-vf", readBars, "-fps_mode", "passthrough", "-enc_time_base", "1/90000", "-f", "rawvideo", "-")
	if err != nil || complaints != "" {
		return nil, fmt.Errorf("decoding %s: %v: %s", filepath.Base(file), err, complaints)
	}
	for row := range slices.Chunk([]byte(pixels), bars) {
		value := 0
		for bit, brightness := range row {
			if brightness > 127 {
				value |= 1 << bit
			}
		}
		frames = append(frames, frame{value >> frameBits, value % (1 << frameBits)})
	}
	return frames, nil
}
