package live

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
)

// smallBandwidth is that of the small rendition, with its sound.
const smallBandwidth = smallBitrate + 200_000

// describe makes the head's renditions fit the format of the open take. It adds the small rendition once the picture
// needs one.
func (p *packer) describe(f encoder.Format) {
	renditions := p.to.current().Manifest.Renditions
	awaitsPicture := !f.HasPicture() && renditions[0].Kind == model.VideoRendition
	if f == p.format || awaitsPicture {
		return
	}
	p.format = f
	gainsSmall := p.small == nil && len(renditions) == 1 && needsSmall(f.Picture) && p.to.mayHaveSmall()
	if gainsSmall {
		p.awaitWrites()
	}
	p.to.update(func(h *hls.Head) {
		if gainsSmall {
			addSmall(h)
		}
		describeRenditions(h.Manifest.Renditions, f)
	})
	if p.next.segment > 0 {
		p.saveOutline()
	}
	if p.small == nil && (gainsSmall || len(renditions) > 1) {
		p.small = p.startSmaller()
	}
}

// declareFrameRate sets the frame rate of all renditions to that of the segment that has just ended. One that is cut
// short says little, unless it is the first.
func (p *packer) declareFrameRate(frames int, length time.Duration) {
	p.to.update(func(h *hls.Head) {
		for i := range h.Manifest.Renditions {
			rc := &h.Manifest.Renditions[i]
			if frames > 0 && (length >= h.Target()/2 || rc.FrameRate == 0) {
				rc.FrameRate = float64(frames) / length.Seconds()
			}
		}
	})
}

// addSmall adds the small rendition. Up to now, it has the segments and parts of the source.
func addSmall(h *hls.Head) {
	source := &h.Manifest.Renditions[0]
	source.Bandwidth = max(source.Bandwidth, smallBandwidth*3/2) // even if it begins with a still picture
	small := model.RenditionContent{Rendition: model.Rendition{Name: model.ShowSmall, Kind: model.VideoRendition},
		Bandwidth: smallBandwidth, FrameRate: source.FrameRate, Init: source.Init, Segments: slices.Clone(source.Segments)}
	h.Manifest.Renditions = append(h.Manifest.Renditions, small)
	h.Parts = append(h.Parts, h.Parts[0])
}

func describeRenditions(renditions []model.RenditionContent, f encoder.Format) {
	source := &renditions[0]
	// Players read the sizes only once, so the black filler must not replace those of the real picture.
	if filler.IsBlack(f.Picture) && source.Width > 0 {
		return
	}
	source.Codecs = f.Codecs()
	if !f.HasPicture() {
		return
	}
	source.Kind = model.VideoRendition
	source.Width, source.Height = f.Picture.DisplayWidth(), f.Picture.Height
	if len(renditions) > 1 {
		small := &renditions[1]
		small.Width, small.Height = smallSize(f.Picture)
		f.Picture.SPS = "\x67\x4d\x40\x1f" // Main profile, level 3.1
		small.Codecs = f.Codecs()
	}
}
