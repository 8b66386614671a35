package probe

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
)

// chapter is a chapter of the file.
type chapter struct {
	Start string `json:"start_time"`
	Tags  struct{ Title string }
}

// chapters returns the chapters of the file as a video can have them, or none if it has too many.
func (r report) chapters() []model.Chapter {
	fileStart, _ := strconv.ParseFloat(r.Format.Start, 64) // 0 if it is unknown
	var all []model.Chapter
	for _, c := range r.Chapters {
		start, err := strconv.ParseFloat(c.Start, 64)
		if err != nil {
			continue
		}
		start = max(0, start-max(0, fileStart))
		name := title.Short(strings.Join(strings.Fields(c.Tags.Title), " "), title.MaxCharacters)
		all = append(all, model.Chapter{Start: math.Round(start*1000) / 1000, Title: name})
	}

	slices.SortStableFunc(all, func(a, b model.Chapter) int { return cmp.Compare(a.Start, b.Start) })
	all = slices.CompactFunc(all, func(a, b model.Chapter) bool { return a.Start == b.Start })
	for i, c := range all {
		if title.Check("title", c.Title) != nil {
			all[i].Title = "Chapter " + strconv.Itoa(i+1)
		}
	}

	if videometa.Check(model.Video{PublicDetails: model.PublicDetails{Chapters: all}}) != nil {
		return nil
	}
	return all
}
