package remux

import (
	"math"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// SetChapters gives the file chapters, whose times count from its start. Call it once, before the first read. They are
// a Nero chapter list, which ffmpeg, VLC and mpv read, but not Apple's players.
func (f *File) SetChapters(chapters []model.Chapter) {
	const (
		maxCount       = math.MaxUint8
		maxTitleBytes  = math.MaxUint8
		ticksPerSecond = 1e7
	)
	if len(chapters) == 0 {
		return
	}

	chapters = chapters[:min(len(chapters), maxCount)]
	list := appendFields(nil, version1, zeros(4), uint8(len(chapters)))
	for _, c := range chapters {
		title := strings.ToValidUTF8(c.Title[:min(len(c.Title), maxTitleBytes)], "")
		list = appendFields(list, uint64(math.Round(c.Start*ticksPerSecond)), uint8(len(title)), title)
	}

	f.userData = box("udta", box("chpl", pieces{list}))
	f.size += f.userData.size()
}
