package detect

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"math"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// The areas of the grids on which pictures are compared.
const (
	roughPixels = 16 * 9   // a wrong guess of the view still finds the place in the video
	thumbPixels = 40 * 22  // tells similar frames apart
	markPixels  = 160 * 90 // has five pixels for each side of a pattern's cell
)

// referenceSide is the short side of the smallest rendition in which the mark is clear. Larger ones only take longer.
const referenceSide = 360

// video is the traced file that a copy is compared with.
type video struct {
	Detector
	manifest   *model.Manifest
	rendition  model.RenditionContent
	init       []byte
	gop        int // frames in a segment
	rough      size
	thumb      size
	grid       size
	keyRough   []plane // the first frame of each segment, standardized
	keyThumbs  []plane // the same, not standardized
	keySamples []plane // some of them, larger
}

func (d Detector) open(ctx context.Context, m *model.Manifest) (*video, error) {
	const op = "origin/media/detect.open"
	if !m.Traced || m.Sprites == nil {
		return nil, fault.New(op, fault.Conflict, "the video's file is not traced")
	}
	v := &video{Detector: d, manifest: m, rendition: m.Renditions[0]}
	for _, r := range m.Renditions {
		if r.Kind == model.VideoRendition && min(r.Width, r.Height) >= referenceSide {
			v.rendition = r
		}
	}
	shape := size{v.rendition.Width, v.rendition.Height}
	v.gop = int(math.Round(v.rendition.Segments[0].Duration.Seconds() * v.rendition.FrameRate))
	if shape.w < 1 || shape.h < 1 || v.gop < 1 {
		return nil, fault.New(op, fault.Corrupt, "rendition %s has no size or no frame rate", v.rendition.Name)
	}
	v.rough, v.thumb, v.grid = shape.withArea(roughPixels), shape.withArea(thumbPixels), shape.withArea(markPixels)
	var err error
	if v.init, err = pack.ReadBlob(ctx, d.Blocks, v.rendition.Init); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return v, fault.Wrap(op, v.readKeyFrames(ctx))
}

// segmentSeconds returns the length of all segments but the last.
func (v *video) segmentSeconds() float64 { return float64(v.gop) / v.rendition.FrameRate }

func (v *video) readKeyFrames(ctx context.Context) error {
	every := len(v.rendition.Segments)/samples + 1
	for window := range v.manifest.Sprites.Segments {
		frames, err := v.keyFramesOf(ctx, window)
		if err != nil {
			return err
		}
		for _, f := range frames {
			if len(v.keyRough)%every == 0 {
				v.keySamples = append(v.keySamples, f.seen(whole(), v.grid))
			}
			v.keyRough = append(v.keyRough, f.seen(whole(), v.rough).standardized(nil))
			v.keyThumbs = append(v.keyThumbs, f.seen(whole(), v.thumb))
		}
	}
	return nil
}

// keyFramesOf returns the first frame of each segment of a key window, counted from 0. They are its preview pictures.
func (v *video) keyFramesOf(ctx context.Context, window int) ([]picture, error) {
	m := v.manifest
	file, err := pack.Decrypted(ctx, m, m.Sprites.Segments[window], window, v.Keys, v.Blocks)
	if err != nil {
		return nil, err
	}
	damaged := fault.New("origin/media/detect.keyFramesOf", fault.Corrupt, "the preview pictures of key window %d are damaged", window)
	const maxPixels = 1 << 24 // an imported archive may have any picture
	s := size{m.Sprites.Width, m.Sprites.Height}
	head, err := jpeg.DecodeConfig(bytes.NewReader(file))
	if err != nil || head.Width != s.w*m.KeyWindow || head.Height != s.h || head.Width*head.Height > maxPixels {
		return nil, damaged
	}
	decoded, err := jpeg.Decode(bytes.NewReader(file))
	row, ok := decoded.(*image.YCbCr)
	if err != nil || !ok {
		return nil, damaged
	}
	var out []picture
	for n := range min(m.KeyWindow, len(v.rendition.Segments)-window*m.KeyWindow) {
		out = append(out, newPicture(s, row.Y[n*s.w:], row.YStride))
	}
	return out, nil
}

// standardKeys returns the thumbnails of the key frames, standardized.
func (v *video) standardKeys(visible []bool) []plane {
	keys := make([]plane, len(v.keyThumbs))
	for i, k := range v.keyThumbs {
		keys[i] = k.standardized(visible)
	}
	return keys
}

func (v *video) keyFrame(ctx context.Context, segment int) (picture, error) {
	frames, err := v.keyFramesOf(ctx, segment/v.manifest.KeyWindow)
	if err != nil {
		return picture{}, err
	}
	return frames[segment%v.manifest.KeyWindow], nil
}
