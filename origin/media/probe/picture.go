package probe

import (
	"math"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// pictureSize works out the picture's size for a viewer: square pixels, upright.
func (p *Prober) pictureSize(src *model.Source, v stream) error {
	w, h := v.Width, v.Height
	if w == 0 || h == 0 {
		return tentativeRefusal{refuse(fault.Invalid, "the picture cannot be read: the file is damaged or lacks its header")}
	}
	if num, den, ok := ratio(v.SAR, ":"); ok && num != den {
		w = int(math.Min(float64(w)*float64(num)/float64(den)/2, math.MaxInt32)) * 2
	}
	if src.Turned = v.rotation(); swapsSides(src.Turned) {
		w, h = h, w
	}
	if w < minSide || h < minSide {
		return refuse(fault.Unsupported, "the picture is %d×%d pixels, minimum %d×%d", w, h, minSide, minSide)
	}
	if w > maxSide || h > maxSide || w*h > p.cfg.MaxPixels || v.Width*v.Height > p.cfg.MaxPixels {
		return refuse(fault.TooLarge, "the picture is %d×%d pixels, limit %d megapixels and %d a side", w, h, p.cfg.MaxPixels/1e6, maxSide)
	}
	src.Width, src.Height = w, h
	return nil
}

// rotation returns how the picture has to be turned, from the display matrix that phones write. The matrix says where the
// picture's right and bottom edges go. Other angles than quarter turns are ignored.
func (s stream) rotation() string {
	for _, d := range s.SideData {
		if m, ok := parseMatrix(d.Matrix); ok {
			if math.Abs(m[0])+math.Abs(m[3]) >= math.Abs(m[1])+math.Abs(m[2]) {
				return pick(m[0] < 0, m[3] < 0, model.Upright, model.UpsideDown, model.Mirrored, model.Flipped)
			}
			return pick(m[1] < 0, m[2] < 0, model.Transposed, model.Transversed, model.TurnedLeft, model.TurnedRight)
		}
	}
	return model.Upright
}

// pick chooses by the signs of a matrix: none, both, only the first or only the second is negative.
func pick(first, second bool, none, both, one, two string) string {
	switch {
	case first && second:
		return both
	case first:
		return one
	case second:
		return two
	}
	return none
}

// parseMatrix parses the first four numbers of a matrix as ffprobe prints it: three lines such as
// "00000000:   0   65536   0".
func parseMatrix(text string) (m [4]float64, ok bool) {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) != 3 {
		return m, false
	}
	for i, line := range lines[:2] {
		f := strings.Fields(line)
		if len(f) != 4 {
			return m, false
		}
		a, err1 := strconv.Atoi(f[1])
		b, err2 := strconv.Atoi(f[2])
		if err1 != nil || err2 != nil {
			return m, false
		}
		m[2*i], m[2*i+1] = float64(a), float64(b)
	}
	return m, m != [4]float64{}
}

// swapsSides reports whether turning the picture swaps width and height.
func swapsSides(turned string) bool {
	return turned == model.TurnedLeft || turned == model.TurnedRight || turned == model.Transposed || turned == model.Transversed
}

// hdPixels is the size from which players assume HD colours: 1280×534 is HD, 1024×576 is not.
const hdPixels = 640_000

// matrix returns the colour matrix of a picture. Without one in the file, it is guessed from the size, as players do.
func (s stream) matrix() string {
	switch s.Space {
	case "gbr", "bt709", "smpte170m", "bt470bg", "bt2020nc", "smpte240m", "fcc":
		return s.Space
	}
	if strings.HasPrefix(s.Pixels, "gbr") || strings.Contains(s.Pixels, "rgb") || strings.Contains(s.Pixels, "bgr") || s.Pixels == "pal8" {
		return "gbr"
	}
	if s.Width*s.Height >= hdPixels {
		return "bt709"
	}
	return "smpte170m"
}
