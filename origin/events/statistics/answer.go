package statistics

import (
	"context"
	"encoding/json"
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// maxPoints limits the points of the retention curve.
const maxPoints = 100

// Statistics is the JSON of GET /v1/videos/{video}/statistics.
type Statistics struct {
	Video model.VideoID `json:"video"`
	Days  int           `json:"days"`
	model.Figures
	Access model.AccessFigures `json:"access"`
	// Retention is the curve of the viewers who watch each part, relative to the part that most of them watch.
	Retention []Part             `json:"retention"`
	Startup   Startup            `json:"startup"`
	Stalls    Stalls             `json:"stalls"`
	Playback  Playback           `json:"playback"`
	ByDay     []model.DayFigures `json:"by_day"` // without the days on which nobody watched
}

// Part is a point of the retention curve.
type Part struct {
	At    float64 `json:"at"`    // seconds from the beginning
	Share float64 `json:"share"` // 0 to 1
	Plays float64 `json:"plays"` // how often the part was played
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

// Read returns the statistics of a video. Its viewers, plays and watch time are those of Analytics.
func (s *Store) Read(ctx context.Context, v model.Video, p Period) (Statistics, error) {
	const op = "origin/events/statistics.Read"
	if s.importing.Load() { // the video need not wait for its turn
		if err := s.importVideo(ctx, v.ID, p.first); err != nil {
			return Statistics{}, fault.Wrap(op, err)
		}
	}
	a, err := s.Analytics(ctx, Query{Period: p, Video: v.ID})
	if err != nil {
		return Statistics{}, fault.Wrap(op, err)
	}
	out := Statistics{Video: v.ID, Days: len(a.ByDay), Figures: a.Totals, Access: a.Access}
	out.ByDay = slices.DeleteFunc(a.ByDay, func(d model.DayFigures) bool { return d.Figures == model.Figures{} })
	var refs []kv.Ref
	for _, day := range p.days() {
		refs = append(refs, kv.Ref{Bucket: s.days, Key: []byte(dayKey(v.ID, day))})
	}
	var total day
	err = s.db.Read(refs, func(_ int, raw []byte, err error) error {
		if err != nil {
			return err
		}
		var d day
		err = json.Unmarshal(raw, &d)
		total.Segments = sum(total.Segments, 0, d.Segments)
		total.Startups = sum(total.Startups, 0, d.Startups)
		total.Stalls += d.Stalls
		total.Experience.Add(d.Experience)
		return fault.As(op, fault.Corrupt, err)
	})
	if err != nil {
		return out, fault.Wrap(op, err)
	}
	out.Retention = append([]Part{}, retention(total.Segments, segmentsOf(v.Manifest))...)
	out.Startup = startup(total.Startups)
	out.Playback = playback(total.Experience)
	out.Stalls.Count = total.Stalls
	if out.WatchSeconds > 0 {
		out.Stalls.PerHour = math.Round(float64(total.Stalls)/float64(out.WatchSeconds)*3600*100) / 100
	}
	return out, nil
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
		p.Plays = math.Round(p.Share*10) / 10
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
