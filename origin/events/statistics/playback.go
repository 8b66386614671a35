package statistics

import (
	"math"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Playback is what viewers got, as players report it.
type Playback struct {
	Exits          uint64    `json:"exits"` // before the first frame
	Errors         uint64    `json:"errors"`
	PlayedSeconds  float64   `json:"played_seconds"`
	StalledSeconds float64   `json:"stalled_seconds"`
	StalledShare   float64   `json:"stalled_share"` // of both together, 0 to 1
	Quality        []Quality `json:"quality"`       // the best first
}

// Quality is the time played at one of model.Heights.
type Quality struct {
	Height  int     `json:"height"`
	Seconds float64 `json:"seconds"`
	Share   float64 `json:"share"` // 0 to 1
}

func playback(e model.Experience) Playback {
	var playedMS uint64
	for _, ms := range e.PlayedMS {
		playedMS += ms
	}

	out := Playback{
		Exits:          e.Exits,
		Errors:         e.Errors,
		PlayedSeconds:  float64(playedMS) / 1000,
		StalledSeconds: float64(e.StalledMS) / 1000,
		StalledShare:   shareOf(e.StalledMS, playedMS+e.StalledMS),
		Quality:        []Quality{},
	}
	for _, height := range slices.Backward(model.Heights[:]) {
		if ms := e.PlayedMS[height]; ms > 0 {
			out.Quality = append(out.Quality, Quality{Height: height, Seconds: float64(ms) / 1000, Share: shareOf(ms, playedMS)})
		}
	}
	return out
}

// shareOf rounds to a hundredth of a percent.
func shareOf(part, whole uint64) float64 {
	return math.Round(1e4*float64(part)/float64(max(whole, 1))) / 1e4
}
