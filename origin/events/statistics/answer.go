package statistics

import (
	"encoding/json"
	"math"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxPoints limits the points of the retention curve.
const maxPoints = 100

// Statistics is the JSON of GET /v1/videos/{video}/statistics.
type Statistics struct {
	Video        model.VideoID `json:"video"`
	Days         int           `json:"days"`
	WatchSeconds float64       `json:"watch_seconds"`
	Viewers      int           `json:"viewers"` // different wallets, estimated
	// Retention is the curve of the viewers who watch each part, relative to the part that most of them watch.
	Retention []Part  `json:"retention"`
	Startup   Startup `json:"startup"`
	Stalls    Stalls  `json:"stalls"`
	ByDay     []Day   `json:"by_day"`
}

// Part is a point of the retention curve.
type Part struct {
	At    float64 `json:"at"`    // seconds from the beginning
	Share float64 `json:"share"` // 0 to 1
}

// Startup is how soon playback started, as players report it.
type Startup struct {
	Count    int     `json:"count"`
	MedianMS float64 `json:"median_ms"`
	P95MS    float64 `json:"p95_ms"`
}

// Stalls are interruptions of playback, as players report them.
type Stalls struct {
	Count   uint64  `json:"count"`
	PerHour float64 `json:"per_hour"` // of watch time
}

// Day is one day, UTC.
type Day struct {
	Day          string  `json:"day"`
	WatchSeconds float64 `json:"watch_seconds"`
	Viewers      int     `json:"viewers"`
}

// Read returns the statistics of the last days. Segments are the lengths of the video's segments.
func (s *Store) Read(id model.VideoID, days int, segments []time.Duration) (Statistics, error) {
	out := Statistics{Video: id, Days: days, Retention: []Part{}, ByDay: []Day{}}
	var total day
	now := s.now()
	for ago := days - 1; ago >= 0; ago-- {
		at := now.AddDate(0, 0, -ago)
		var d day
		err := s.days.View([]byte(dayKey(id, at)), func(raw []byte) error { return json.Unmarshal(raw, &d) })
		if err != nil && fault.KindOf(err) == fault.NotFound {
			continue
		}
		if err != nil {
			return out, fault.Wrap("origin/events/statistics.Read", err)
		}
		out.ByDay = append(out.ByDay, Day{Day: at.UTC().Format(time.DateOnly), WatchSeconds: watched(d.Segments, segments), Viewers: d.Viewers.count()})
		total.Segments = sum(total.Segments, 0, d.Segments)
		total.Startups = sum(total.Startups, 0, d.Startups)
		total.Stalls += d.Stalls
		total.Viewers = total.Viewers.join(d.Viewers)
	}
	out.WatchSeconds, out.Viewers = watched(total.Segments, segments), total.Viewers.count()
	out.Retention = append(out.Retention, retention(total.Segments, segments)...)
	out.Startup = startup(total.Startups)
	out.Stalls.Count = total.Stalls
	if out.WatchSeconds > 0 {
		out.Stalls.PerHour = math.Round(float64(total.Stalls)/out.WatchSeconds*3600*100) / 100
	}
	return out, nil
}

// watched returns the watch time in seconds.
func watched(counts []uint32, segments []time.Duration) float64 {
	var all time.Duration
	for i, n := range counts[:min(len(counts), len(segments))] {
		all += time.Duration(n) * segments[i]
	}
	return math.Round(all.Seconds())
}

// retention returns the curve, with up to maxPoints points.
func retention(counts []uint32, segments []time.Duration) (out []Part) {
	counts = counts[:min(len(counts), len(segments))]
	if len(counts) == 0 {
		return nil
	}
	each := (len(segments) + maxPoints - 1) / maxPoints
	at, most := time.Duration(0), 0.0
	for first := 0; first < len(segments); first += each {
		n, last := 0.0, min(first+each, len(segments))
		p := Part{At: math.Round(at.Seconds()*10) / 10}
		for i := first; i < last; i++ {
			if i < len(counts) {
				n += float64(counts[i])
			}
			at += segments[i]
		}
		p.Share = n / float64(last-first)
		most = max(most, p.Share)
		out = append(out, p)
	}
	for i := range out {
		out[i].Share = math.Round(out[i].Share/max(most, 1e-9)*1000) / 1000
	}
	return out
}

func startup(classes []uint32) (out Startup) {
	for _, n := range classes {
		out.Count += int(n)
	}
	out.MedianMS, out.P95MS = quantile(classes, 0.5), quantile(classes, 0.95)
	return out
}

// quantile estimates a quantile, as if the values of a class were spread evenly.
func quantile(classes []uint32, q float64) float64 {
	all := 0.0
	for _, n := range classes {
		all += float64(n)
	}
	want, below, from := q*all, 0.0, 0.0
	for i, n := range classes {
		to := from
		if i < len(model.StartupBounds) {
			to = model.StartupBounds[i]
		}
		if n > 0 && below+float64(n) >= want {
			return math.Round(from + (to-from)*(want-below)/float64(n))
		}
		below, from = below+float64(n), to
	}
	return 0
}
