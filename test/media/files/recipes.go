package main

import (
	"fmt"
	"slices"
)

// lit is when the picture flashes and the sound beeps, for a tenth of a second each. The times are
// slightly early, so that rounding of frame times has no effect.
const lit = "between(t,.999,1.099)+between(t,1.999,2.099)+between(t,3.499,3.599)+between(t,5.499,5.599)" +
	"+between(t,14.999,15.099)+between(t,19.999,20.099)"

// film returns the test picture as an ffmpeg input.
func film(size, rate string, seconds float64) string {
	return "-f lavfi -i " + scene(size, rate, seconds) + " "
}

func scene(size, rate string, seconds float64) string { return sceneWith(upright, size, rate, seconds) }

// sceneWith returns the test picture with these colours in its corners.
func sceneWith(corners []rgb, size, rate string, seconds float64) string {
	s := fmt.Sprintf("color=0x505050:s=%s:r=%s:d=%g", size, rate, seconds)
	for i, at := range []string{"0:0", "iw*3/4:0", "0:ih*3/4", "iw*3/4:ih*3/4"} {
		c := corners[i]
		s += fmt.Sprintf(",drawbox=%s:iw/4:ih/4:0x%02x%02x%02x:fill", at, int(c[0]), int(c[1]), int(c[2]))
	}
	return s + ",drawbox=iw*3/8:ih*3/8:iw/4:ih/4:white:fill:enable='" + lit + "'"
}

// beeps returns the matching audio input.
func beeps(seconds float64, rate int) string {
	return fmt.Sprintf("-f lavfi -i aevalsrc='.7*sin(2*PI*1000*t)*(%s)':d=%g:s=%d ", lit, seconds, rate)
}

const (
	fast  = "-c:v libx264 -preset ultrafast "
	h264  = fast + "-pix_fmt yuv420p -g 60 "
	aac   = "-c:a aac -b:a 96k "
	vp8   = "-c:v libvpx -deadline realtime -cpu-used 8 -b:v 300k "
	small = "320x180"
)

// usual is the expected result for the complete test picture.
func usual() want {
	return want{seconds: 7, fps: 30, aspect: 16. / 9, flashes: []float64{1, 2, 3.5, 5.5}, corners: upright, ground: grey}
}

// lasts is usual for another length.
func lasts(seconds float64) want { return later(0, seconds) }

// later is usual for a source that begins some seconds into the test picture.
func later(cut, seconds float64) want {
	w := usual()
	w.seconds, w.flashes = seconds, nil
	for _, f := range []float64{1, 2, 3.5, 5.5, 15, 20} {
		if f >= cut && f < cut+seconds {
			w.flashes = append(w.flashes, f-cut)
		}
	}
	return w
}

func (w want) at(fps float64) want        { w.fps = fps; return w }
func (w want) shaped(aspect float64) want { w.aspect = aspect; return w }
func (w want) flashing(at ...float64) want {
	w.flashes = at
	return w
}
func (w want) cornered(c ...rgb) want { w.corners = c; return w }

// opening requires the picture from the first frame on.
func (w want) opening() want {
	w.opens = true
	return w
}

func refused(why string) want { return want{refused: why} }

func recipes() []recipe {
	return slices.Concat(phones(), rates(), sounds(), starts(), cuts(), calls(), colours(), containers(), damaged(), makers(), speakers())
}

// std returns the usual inputs.
func std() string { return film(small, "30", 7) + beeps(7, 48000) }
