// Package soundtrack decides what viewers hear of a file's audio tracks: which are parts of one mix, which are
// alternatives, and which of those is the default. Each decision gets a note for the creator.
//
// It reads no file. origin/media/probe describes and measures the tracks, and origin/media/encode mixes them.
//
// The file's default track is the default, unless it stays below -50 dB. Mono tracks that are marked left and right
// become one stereo track. Channels without a speaker layout are all mixed in, on both sides.
package soundtrack

import (
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

// MetadataKey names a Choice in the metadata of an upload.
const MetadataKey = "audio_tracks"

// MaxTracks is how many tracks of a file are considered. Broadcast masters have up to 32.
const MaxTracks = 32

// Choice is what an upload asks for. The zero value leaves the decision to Arrange.
type Choice struct {
	// Mix puts all tracks and channels into one rendition. Separate gives each track its own.
	Mix, Separate bool
	// Only has the tracks to mix, counted from 1. The others are left out.
	Only []int
}

// ParseChoice reads auto (also empty), mix, separate, or numbers of tracks such as 1,3.
func ParseChoice(text string) (c Choice, err error) {
	switch word := strings.ToLower(strings.TrimSpace(text)); word {
	case "", "auto", "mix", "separate":
		return Choice{Mix: word == "mix", Separate: word == "separate"}, nil
	}
	for part := range strings.SplitSeq(strings.ReplaceAll(text, "+", ","), ",") {
		n, err := strconv.Atoi(strings.TrimSpace(part))
		if err != nil || n < 1 || len(c.Only) == MaxTracks {
			return Choice{}, fault.New("internal/media/soundtrack.ParseChoice", fault.Invalid,
				"%.40q: want auto, mix, separate, or the numbers of the tracks to use, such as 2 or 1,3", text)
		}
		c.Only = append(c.Only, n)
	}
	return c, nil
}
