package statistics_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

var benchData = flag.String("data", "", "a folder in which BenchmarkAnalytics keeps its year, which takes minutes to count")

// The library of make bench-studio.
const benchVideos, benchPlaysADay = 10_000, 2_740

// BenchmarkAnalytics has the two slowest queries of make bench-studio, without HTTP.
func BenchmarkAnalytics(b *testing.B) {
	dir := cmp.Or(*benchData, b.TempDir())
	files, _ := os.ReadDir(dir) // a missing folder is an empty one
	db, err := kv.Open(kv.Config{Dir: dir, CacheBytes: 16 << 20})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = db.Close() })

	// In mid-month, the last 28 days contain no whole month.
	l := &library{t: b, db: db, now: time.Date(2027, 3, 20, 12, 0, 0, 0, time.UTC), titles: map[model.VideoID]string{}}
	l.Store = statistics.New(db, l, func() time.Time { return l.now })
	for i := range benchVideos {
		l.titles[benchVideo(i)] = fmt.Sprint("Video ", i)
	}
	if len(files) == 0 {
		l.countYear()
	}

	ragged, err := l.Between("2026-03-02", "2027-02-27")
	l.must(err)
	for _, c := range []struct {
		name   string
		period statistics.Period
	}{{"28 days", l.LastDays(28)}, {"two incomplete months", ragged}} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				_, err := l.Analytics(b.Context(), statistics.Query{Period: c.period, Top: 10})
				l.must(err)
			}
		})
		b.Run(c.name+", after a start", func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				started := statistics.New(db, l, func() time.Time { return l.now })
				_, err := started.Analytics(b.Context(), statistics.Query{Period: c.period, Top: 10})
				l.must(err)
			}
		})
	}
}

func benchVideo(n int) model.VideoID { return model.VideoID(fmt.Sprintf("benchvideo%06d", n)) }

// countYear gives half of the plays to a few favourites, and the others to any video.
func (l *library) countYear() {
	random := rand.New(rand.NewPCG(1, 2))
	for ago := 384; ago >= 0; ago-- {
		videos := make([]int, benchPlaysADay)
		for i := range videos {
			videos[i] = random.IntN(benchVideos)
			if i%2 == 0 {
				videos[i] = min(benchVideos-1, int(random.ExpFloat64()*benchVideos/200))
			}
		}
		slices.Sort(videos)

		var events []model.Event
		for _, video := range videos {
			region, device := fmt.Sprint("region-", random.IntN(6)), model.DeviceClasses[random.IntN(len(model.DeviceClasses))]
			events = append(events, l.play(l.daysAgo(ago), benchVideo(video), random.IntN(50_000), region, device, 1+random.Uint64N(120))...)
		}
		for batch := range slices.Chunk(events, model.MaxEvents) {
			l.must(l.Count(batch))
		}
	}
}
