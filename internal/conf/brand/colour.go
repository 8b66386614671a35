package brand

import (
	"encoding/hex"
	"fmt"
	"math"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

// colour is red, green and blue in sRGB, 0 to 255.
type colour [3]uint8

// minContrast is that of normal text in WCAG 2.2 AA (1.4.3).
const minContrast = 4.5

// parseColour reads #rgb or #rrggbb.
func parseColour(s string) (c colour, err error) {
	digits, ok := strings.CutPrefix(strings.TrimSpace(s), "#")
	if len(digits) == 3 {
		digits = fmt.Sprintf("%[1]c%[1]c%[2]c%[2]c%[3]c%[3]c", digits[0], digits[1], digits[2])
	}
	raw, err := hex.DecodeString(digits)
	if !ok || err != nil || len(raw) != len(c) {
		return c, fault.New("internal/conf/brand.parseColour", fault.Invalid, "%q: want a colour such as #0a7cff", s)
	}
	return colour(raw), nil
}

// String returns #rrggbb.
func (c colour) String() string { return "#" + hex.EncodeToString(c[:]) }

// luminance is the relative luminance of WCAG 2.2.
func (c colour) luminance() float64 {
	linear := func(v uint8) float64 {
		s := float64(v) / 255
		if s <= 0.04045 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(c[0]) + 0.7152*linear(c[1]) + 0.0722*linear(c[2])
}

// contrast returns the contrast ratio of WCAG 2.2, 1 to 21.
func contrast(a, b colour) float64 {
	x, y := a.luminance(), b.luminance()
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// mix moves a colour towards another, share from 0 to 1.
func (c colour) mix(to colour, share float64) (out colour) {
	for i := range c {
		out[i] = uint8(math.Round(float64(c[i]) + share*(float64(to[i])-float64(c[i]))))
	}
	return out
}

// readableOn returns the shade of a colour that is closest to it and readable on all grounds,
// towards the end, which must be readable on them.
func (c colour) readableOn(end colour, grounds ...colour) colour {
	const steps = 50
	for i := range steps {
		shade := c.mix(end, float64(i)/steps)
		readable := true
		for _, g := range grounds {
			readable = readable && contrast(shade, g) >= minContrast
		}
		if readable {
			return shade
		}
	}
	return end
}

// textOn returns the colour of text on a surface: black or white. One of the two always has enough
// contrast.
func textOn(surface colour) colour {
	dark, light := colour{}, colour{0xff, 0xff, 0xff}
	if contrast(dark, surface) >= contrast(light, surface) {
		return dark
	}
	return light
}
