package pack

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"math"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// blurCells is the number of colour patches along the longer side of a blurred poster. With so few, faces,
	// titles and places cannot be recognized.
	blurCells = 8
	// blurSide is the longer side of a blurred poster in pixels.
	blurSide    = 320
	blurQuality = 80
	// maxPixels is the largest poster that is decoded. Posters of imported archives are untrusted.
	maxPixels = 16 << 20
)

// Blur blurs the poster of a gated video for viewers without access: it keeps the colours and nothing recognizable. The
// same poster always gives the same bytes.
func Blur(poster []byte) ([]byte, error) {
	const op = "origin/media/pack.Blur"
	size, err := jpeg.DecodeConfig(bytes.NewReader(poster))
	if err != nil {
		return nil, fault.As(op, fault.Corrupt, err)
	}
	if size.Width < 1 || size.Height < 1 || size.Width > maxPixels/size.Height {
		return nil, fault.New(op, fault.TooLarge, "the poster is %d×%d pixels, limit %d in all", size.Width, size.Height, maxPixels)
	}
	frame, err := jpeg.Decode(bytes.NewReader(poster))
	if err != nil {
		return nil, fault.As(op, fault.Corrupt, err)
	}
	var out bytes.Buffer
	err = jpeg.Encode(&out, patchesOf(frame).draw(), &jpeg.Options{Quality: blurQuality})
	return out.Bytes(), fault.Wrap(op, err)
}

// patches are the average colours of a picture's parts, row by row.
type patches struct {
	wide, high    int
	width, height int // size of the blurred poster in pixels
	colours       [][3]float64
}

func patchesOf(m image.Image) patches {
	b := m.Bounds()
	long := float64(max(b.Dx(), b.Dy()))
	part := func(side int, whole float64) int { return max(1, int(math.Round(float64(side)/long*whole))) }
	p := patches{wide: part(b.Dx(), blurCells), high: part(b.Dy(), blurCells), width: part(b.Dx(), blurSide), height: part(b.Dy(), blurSide)}
	p.colours = make([][3]float64, p.wide*p.high)
	counts := make([]float64, len(p.colours))
	at8 := func(x, y int) (uint8, uint8, uint8) {
		r, g, b, _ := m.At(x, y).RGBA()
		return uint8(r >> 8), uint8(g >> 8), uint8(b >> 8)
	}
	if photo, ok := m.(*image.YCbCr); ok { // almost always; the same values, ten times as fast
		at8 = func(x, y int) (uint8, uint8, uint8) {
			c := photo.COffset(x, y)
			return color.YCbCrToRGB(photo.Y[photo.YOffset(x, y)], photo.Cb[c], photo.Cr[c])
		}
	}
	for y := b.Min.Y; y < b.Max.Y; y++ {
		row := (y - b.Min.Y) * p.high / b.Dy() * p.wide
		for x := b.Min.X; x < b.Max.X; x++ {
			at := row + (x-b.Min.X)*p.wide/b.Dx()
			red, green, blue := at8(x, y)
			p.colours[at][0] += float64(red)
			p.colours[at][1] += float64(green)
			p.colours[at][2] += float64(blue)
			counts[at]++
		}
	}
	for i, n := range counts {
		for c := range p.colours[i] {
			p.colours[i][c] /= max(n, 1)
		}
	}
	return p
}

// draw blends the patches smoothly.
func (p patches) draw() image.Image {
	out := image.NewRGBA(image.Rect(0, 0, p.width, p.height))
	for y := range p.height {
		top, bottom, down := between(y, p.height, p.high)
		for x := range p.width {
			left, right, along := between(x, p.width, p.wide)
			var mixed [3]uint8
			for c := range mixed {
				above := p.colours[top*p.wide+left][c]*(1-along) + p.colours[top*p.wide+right][c]*along
				below := p.colours[bottom*p.wide+left][c]*(1-along) + p.colours[bottom*p.wide+right][c]*along
				mixed[c] = uint8(math.Round(above*(1-down) + below*down))
			}
			out.SetRGBA(x, y, color.RGBA{mixed[0], mixed[1], mixed[2], 255})
		}
	}
	return out
}

// between returns the two adjacent patches, of n along a side, that pixel i lies between, and its
// position between them, from 0 to 1.
func between(i, side, n int) (from, to int, way float64) {
	at := (float64(i)+0.5)*float64(n)/float64(side) - 0.5
	way = at - math.Floor(at)
	from, to = max(0, int(math.Floor(at))), min(n-1, int(math.Floor(at))+1)
	return from, to, way * way * (3 - 2*way) // smoothstep: no visible edges between patches
}
