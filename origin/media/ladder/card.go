package ladder

import "github.com/streamgate/streamgate/internal/model"

const (
	// cardSide is the size of the only smaller rendition of a card. A still picture needs no
	// renditions in between.
	cardSide = 360
	// cardCRF is added to the CRF of a card, which needs less quality than a film. Every segment
	// repeats the picture, which makes up nearly all of its size.
	cardCRF = 4
	// cardSeconds is the length of a card's chunk. All segments are copies, so the length costs nothing.
	cardSeconds = 600
)

// cardRungs returns the video renditions of an audio-only source.
func cardRungs(src model.Source, maxHeight int) []model.Rendition {
	top := min(src.Width, src.Height, maxHeight) &^ 1
	out := []model.Rendition{rung(src, top)}
	if cardSide <= minStep*float64(top) {
		out = append(out, rung(src, cardSide))
	}
	for i := range out {
		out[i].CRF += cardCRF
	}
	return out
}

// cardWindows returns the number of key windows in a chunk of a card.
func cardWindows(cfg Config) int { return max(1, cardSeconds/(cfg.Segment*cfg.KeyWindow)) }
