package model

import "slices"

// Heights are the classes of picture quality, by the shorter side in pixels. 0 stands for sound only.
var Heights = [...]int{0, 240, 360, 480, 720, 1080, 1440, 2160}

// HeightClass returns the nearest of Heights, but 0 only without a picture.
func HeightClass(height int) int {
	if height <= 0 {
		return 0
	}
	distance := func(class int) int { return max(class-height, height-class) }
	return slices.MinFunc(Heights[1:], func(a, b int) int { return distance(a) - distance(b) })
}

// Experience is what viewers got, as their players report it.
type Experience struct {
	Exits     uint64         `json:"exits,omitempty"` // before the first frame
	Errors    uint64         `json:"errors,omitempty"`
	StalledMS uint64         `json:"stalled_ms,omitempty"`
	PlayedMS  map[int]uint64 `json:"played_ms,omitempty"` // by Heights
}

// IsZero reports whether nothing was reported.
func (e Experience) IsZero() bool {
	return e.Exits == 0 && e.Errors == 0 && e.StalledMS == 0 && len(e.PlayedMS) == 0
}

// Add adds more. Whatever heights it has, those of the sum are among Heights.
func (e *Experience) Add(more Experience) {
	e.Exits += more.Exits
	e.Errors += more.Errors
	e.StalledMS += more.StalledMS

	for height, ms := range more.PlayedMS {
		if e.PlayedMS == nil {
			e.PlayedMS = map[int]uint64{}
		}
		e.PlayedMS[HeightClass(height)] += ms
	}
}
