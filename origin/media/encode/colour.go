package encode

import "github.com/streamgate/streamgate/internal/model"

// tagged marks frames as BT.709, to which they have been converted by then; the encoder stores the
// mark.
const tagged = ",setparams=colorspace=bt709:color_primaries=bt709:color_trc=bt709:range=tv"

// toneMap converts HDR to the range of BT.709; without it, colours look washed out. White at 203
// nits (BT.2408) becomes white. Anything darker than 160 nits, which includes faces, keeps its
// brightness. Highlights up to 1,000 nits share the rest of the range.
//
// Many files do not name their primaries and matrix, and then zscale fails. HDR uses those of
// BT.2020.
func toneMap(curve string) string {
	tags := "setparams=color_primaries=bt2020:colorspace=bt2020nc"
	if curve != "" {
		tags += ":color_trc=" + curve
	}
	return tags + ",zscale=t=linear:npl=203:p=bt709,format=gbrpf32le,tonemap=mobius:param=0.8:peak=4.93:desat=0,zscale=t=bt709:m=bt709:r=tv"
}

// colours converts frames to BT.709 in TV range, which every player assumes. Without it, the colours of an SD source would
// differ between renditions.
func colours(src model.Source) string {
	switch {
	case src.HDR:
		return "," + toneMap(src.Curve) + ",format=yuv420p" + tagged
	case src.Matrix == "" || src.Matrix == "bt709" || src.Matrix == "gbr":
		return ",format=yuv420p" + tagged
	}
	// In fast mode, colorspace only changes the matrix, in a quarter of zscale's time and without resampling the chroma. It still asks
	// for the primaries and the curve.
	return ",format=yuv420p,colorspace=fast=1:ispace=" + src.Matrix + ":iprimaries=bt709:itrc=bt709:irange=tv:all=bt709:range=tv" + tagged
}
