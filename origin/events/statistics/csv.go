package statistics

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
)

// maxExportVideos limits the videos in an export, so that it ends within a request's time. The others get one line.
const maxExportVideos = 20_000

// Export returns a Table as CSV (RFC 4180). It begins with a byte order mark, without which Excel does not
// read UTF-8.
func (s *Store) Export(ctx context.Context, q Query, by string) (name string, csv []byte, err error) {
	const op = "origin/events/statistics.Export"
	q.Top = maxExportVideos
	a, err := s.Table(ctx, q, by)
	if err != nil {
		return "", nil, fault.Wrap(op, err)
	}
	header := func(first string) { csv = fmt.Appendf(csv, "\ufeff%s,viewers,plays,watch_seconds\r\n", first) }
	line := func(first string, f model.Figures) {
		csv = fmt.Appendf(csv, "%s,%d,%d,%d\r\n", first, f.Viewers, f.Plays, f.WatchSeconds)
	}
	rest := func(title string, r *model.Remainder) {
		if r != nil {
			csv = fmt.Appendf(csv, "%s,,,%d,%d\r\n", textfile.Cell(title), r.Plays, r.WatchSeconds)
		}
	}
	switch by {
	case "day":
		header("day_utc")
		for _, d := range a.ByDay {
			line(d.Day, d.Figures)
		}
	case "access":
		csv = []byte("\ufeffday_utc,refused,came_back,cut_off\r\n")
		for _, d := range a.AccessByDay {
			csv = fmt.Appendf(csv, "%s,%d,%d,%d\r\n", d.Day, d.Refused, d.CameBack, d.CutOff)
		}
	case "region":
		header("region")
		for _, r := range a.ByRegion {
			line(textfile.Cell(r.Region), r.Figures)
		}
	case "device":
		header("device")
		for _, d := range a.ByDevice {
			line(textfile.Cell(string(d.Device)), d.Figures)
		}
	case "video":
		// The title comes first: a spreadsheet that splits at semicolons heeds only the quotes at the start of a line.
		header("title,video")
		for _, v := range a.TopVideos {
			line(textfile.Cell(v.Title)+","+textfile.Cell(string(v.Video)), v.Figures)
		}
		rest("Other videos", a.OtherVideos)
		rest("Deleted videos", a.DeletedVideos)
	}
	name = "analytics-"
	if q.Video != "" {
		name += string(q.Video) + "-"
	}
	return fmt.Sprintf("%sby-%s-%s-to-%s.csv", name, by, a.From, a.To), csv, nil
}
