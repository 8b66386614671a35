package encoder

import (
	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	maxSide, maxSetBytes = 4096, 1024
	// maxPixelAspect is beyond any real format. It bounds the size of a scaled picture.
	maxPixelAspect = 4

	badConfiguration = damage("H.264 configuration")
)

// configurePicture reads an AVCDecoderConfigurationRecord (ISO 14496-15, 5.3.3.1).
func (t *tags) configurePicture(record []byte) error {
	in := cursor{rest: record}
	in.take(4)
	if lengthBytes := in.number(1)&3 + 1; lengthBytes != 4 {
		return badConfiguration
	}
	var sets [][]byte
	for _, mask := range []int{0x1f, 0xff} { // SPS, then PPS
		for range in.number(1) & mask {
			sets = append(sets, in.take(in.number(2)))
		}
	}
	if in.short {
		return badConfiguration
	}
	return t.use(sets)
}

// use makes these parameter sets the current ones. If one is damaged, the previous ones stay.
func (t *tags) use(sets [][]byte) (err error) {
	var all []byte
	p, pps := t.format.Picture, t.format.Picture.PPS
	for _, set := range sets {
		if len(set) == 0 || len(all)+len(set) > maxSetBytes {
			return badConfiguration
		}
		all = AppendUnit(all, set)
		if KindOf(set) == h264.NALUTypePPS {
			pps = string(set)
		} else if p, err = PictureOf(set); err != nil {
			return err
		}
	}
	p.PPS = pps
	t.format.Picture = p
	t.sets = all
	return nil
}

// PictureOf returns the format that a sequence parameter set describes, without its PPS.
func PictureOf(set []byte) (Picture, error) {
	var sps h264.SPS
	if len(set) < 4 || sps.Unmarshal(set) != nil || min(sps.Width(), sps.Height()) < 2 {
		return Picture{}, badConfiguration
	}
	if max(sps.Width(), sps.Height()) > maxSide {
		return Picture{}, fault.New("origin/ingest/encoder.PictureOf", fault.TooLarge,
			"the picture has %dx%d pixels, and the limit is %d a side", sps.Width(), sps.Height(), maxSide)
	}
	return Picture{SPS: string(set), Width: sps.Width(), Height: sps.Height(), PixelAspect: pixelAspect(sps.VUI),
		Interlaced: !sps.FrameMbsOnlyFlag, Unusual: sps.ChromaFormatIdc > 1 || sps.BitDepthLumaMinus8 > 0}, nil
}

// pixelAspects is table E-1 of H.264.
var pixelAspects = []float64{0, 1, 12. / 11, 10. / 11, 16. / 11, 40. / 33, 24. / 11, 20. / 11, 32. / 11, 80. / 33,
	18. / 11, 15. / 11, 64. / 33, 160. / 99, 4. / 3, 3. / 2, 2}

// pixelAspect returns 0 for pixels that are square, or whose shape is unknown.
func pixelAspect(vui *h264.SPS_VUI) (aspect float64) {
	switch {
	case vui == nil || !vui.AspectRatioInfoPresentFlag:
	case int(vui.AspectRatioIdc) < len(pixelAspects):
		aspect = pixelAspects[vui.AspectRatioIdc]
	case vui.SarHeight > 0:
		aspect = float64(vui.SarWidth) / float64(vui.SarHeight)
	}
	if aspect == 1 || aspect > maxPixelAspect || aspect < 1.0/maxPixelAspect {
		return 0
	}
	return aspect
}
