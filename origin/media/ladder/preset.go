package ladder

import (
	"cmp"

	"github.com/streamgate/streamgate/internal/model"
)

// preset is what goes with an x264 preset, compared with veryfast. At the same CRF a slower preset keeps more detail,
// and its files are larger. So it gets a higher CRF and a lower limit (make bench-bytes).
type preset struct {
	effort float64 // time
	crf    int     // added to the CRF
	limit  float64 // share of the bit rate limit
}

func presetOf(name string) preset {
	return cmp.Or(map[string]preset{
		"ultrafast": {0.5, 0, 1},
		"superfast": {0.7, 0, 1},
		"faster":    {1.6, 2, 0.95},
		"fast":      {2, 3, 0.93},
		"medium":    {2.5, 3, 0.9},
		"slow":      {4, 3, 0.88},
	}[name], preset{1, 0, 1})
}

func (p preset) adjust(rungs []model.Rendition) {
	for i := range rungs {
		rungs[i].CRF += p.crf
		rungs[i].MaxBitrate = int(p.limit * float64(rungs[i].MaxBitrate))
	}
}
