package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"strings"

	"github.com/streamgate/streamgate/origin/media/encode"
)

// seen describes the result as a viewer gets it.
type seen struct {
	fps           float64
	width, height int
	aspect        float64 // of the whole video
	seconds       float64 // of the video frames
	sound         float64 // seconds of audio; NaN for none
	flashes       []float64
	beeps         []float64
	corners       [4]rgb // top left, top right, bottom left, bottom right
	ground        rgb
	firstGround   rgb     // of the first frame
	middle        rgb     // colour of a flash
	square        float64 // aspect ratio of the flash, as shown
	tags          string  // matrix, primaries, transfer and range signalled to players
	voices        string  // as in want
	peak          float64 // of the sound; 1 is full scale
	mixed         bool    // an unmixed track keeps its level, however high
	notes         string
}

type rgb [3]float64

// side is the size of the square to which frames are scaled for measuring.
const side = 64

// pictures decodes a rendition frame by frame. Times follow from the frame count, because Open has
// checked that all frames have the length of the grid.
func (s *seen) pictures(ctx context.Context, t encode.Track) error {
	film, err := joined(t)
	if err != nil {
		return err
	}
	tags, err := tool(ctx, "ffprobe", film, "-v", "error", "-select_streams", "v", "-show_entries", "stream=color_space,color_primaries,color_transfer,color_range", "-of", "csv=p=0", "-")
	if err != nil {
		return err
	}
	s.tags = strings.TrimSpace(string(tags))
	raw, err := tool(ctx, "ffmpeg", film, "-v", "error", "-i", "-", "-fps_mode", "passthrough",
		"-vf", fmt.Sprintf("scale=%d:%d:flags=area,format=yuv444p", side, side), "-f", "rawvideo", "-")
	if err != nil {
		return err
	}
	n := len(raw) / (3 * side * side)
	if n == 0 {
		return fmt.Errorf("no frame of %s can be decoded", t.Name)
	}
	s.seconds = float64(n) / s.fps
	frame := func(i int) picture { return raw[i*3*side*side:][:3*side*side] }
	lit := false
	for i := range n {
		now := frame(i).at(0.5, 0.5)
		if on := min(now[0], now[1], now[2]) > 180; on != lit {
			if lit = on; on {
				s.flashes = append(s.flashes, float64(i)/s.fps)
				s.middle, s.square = now, frame(i).square()*s.aspect
			}
		}
	}
	// Halfway between two flashes, or near the end of a shorter video.
	f := frame(min(int(2.7*s.fps), n-1))
	s.corners = [4]rgb{f.at(.12, .12), f.at(.88, .12), f.at(.12, .88), f.at(.88, .88)}
	s.ground = f.at(.5, .12)
	s.firstGround = frame(0).at(.5, .12)
	return nil
}

// joined returns a whole rendition as one file.
func joined(t encode.Track) ([]byte, error) {
	all, err := os.ReadFile(t.InitPath)
	for _, seg := range t.Segments {
		b, err := os.ReadFile(seg.Path)
		if err != nil {
			return nil, err
		}
		all = append(all, b...)
	}
	return all, err
}

func tool(ctx context.Context, name string, in []byte, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	var out, said bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(in), &out, &said
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("%s of the result: %w: %s", name, err, said.String())
	}
	return out.Bytes(), nil
}

// picture is a scaled frame in YUV 4:4:4.
type picture []byte

// at returns the colour of a pixel, converted with BT.709 and limited range.
func (p picture) at(x, y float64) rgb {
	i := int(y*side)*side + int(x*side)
	l, u, v := (float64(p[i])-16)/219, (float64(p[i+side*side])-128)/224, (float64(p[i+2*side*side])-128)/224
	c := rgb{l + 1.5748*v, l - 0.1873*u - 0.4681*v, l + 1.8556*u}
	for i := range c {
		c[i] = math.Round(255 * min(max(c[i], 0), 1))
	}
	return c
}

// square returns the aspect ratio of the white area in the middle, in units of the scaled frame.
func (p picture) square() float64 {
	white := func(x, y int) float64 { return min(max((float64(p[y*side+x])-120)/(235-120), 0), 1) }
	w, h := 0.0, 0.0
	for i := range side {
		w += white(i, side/2)
		h += white(side/2, i)
	}
	return w / h
}

const (
	hertz = 48000
	loud  = 0.15
)

// listen finds the start of each beep.
func (s *seen) listen(ctx context.Context, t encode.Track) error {
	film, err := joined(t)
	if err != nil {
		return err
	}
	raw, err := tool(ctx, "ffmpeg", film, "-v", "error", "-flags2", "+skip_manual", "-i", "-", "-ac", "1", "-ar", fmt.Sprint(hertz), "-f", "f32le", "-")
	if err != nil {
		return err
	}
	samples := make([]float32, len(raw)/4)
	if err := binary.Read(bytes.NewReader(raw), binary.LittleEndian, samples); err != nil && err != io.EOF {
		return err
	}
	// Players skip the encoder's priming by the edit list. ffmpeg releases handle it differently
	// in segments.
	samples = samples[min(int(t.Init.Skip), len(samples)):]
	s.sound = float64(len(samples)) / hertz
	quiet := hertz // samples since the last loud sample
	for i, v := range samples {
		if v < loud && v > -loud {
			quiet++
			continue
		}
		if quiet > hertz/20 {
			s.beeps = append(s.beeps, float64(i)/hertz)
		}
		quiet = 0
	}
	return s.hearTones(ctx, film)
}
