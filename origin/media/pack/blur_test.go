package pack_test

import (
	"bytes"
	"testing"

	"github.com/streamgate/streamgate/origin/media/pack"
)

func TestBlurKeepsOnlyColours(t *testing.T) {
	for _, bar := range []int{4, 16, 40} { // of 1,280 pixels: 40 is the width of a letter in a title that fills the screen
		sharp := jpegOf(t, scene(t, 1280, 720, bar))
		blurred, err := pack.Blur(sharp)
		if err != nil {
			t.Fatal(err)
		}
		again, err := pack.Blur(sharp)
		if err != nil || !bytes.Equal(blurred, again) {
			t.Errorf("the second result differs: %v", err)
		}
		m := decoded(t, blurred)
		if b := m.Bounds(); b.Dx() != 320 || b.Dy() != 180 || len(blurred) > 8<<10 {
			t.Errorf("%v, %d bytes", b, len(blurred))
		}
		if left, right := grey(m, 20, 90), grey(m, 300, 90); right-left < 70 {
			t.Errorf("the halves have the same colour: %d and %d", left, right)
		}
		for x := 1; x < 120; x++ { // the left half, without its blend into the right one
			if d := grey(m, x, 90) - grey(m, x-1, 90); d > 4 || d < -4 {
				t.Fatalf("bars of %d pixels are visible at %d", bar, x)
			}
		}
	}
}

func FuzzBlur(f *testing.F) {
	f.Add([]byte("\xff\xd8\xff"))
	f.Add(jpegOf(f, scene(f, 64, 36, 4)))
	f.Add(jpegOf(f, scene(f, 1, 300, 4)))
	f.Fuzz(func(t *testing.T, b []byte) {
		out, err := pack.Blur(b)
		if err == nil {
			if m := decoded(t, out); m.Bounds().Dx() > 320 || m.Bounds().Dy() > 320 {
				t.Fatal(m.Bounds())
			}
		}
	})
}
