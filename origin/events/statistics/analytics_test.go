package statistics_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

func TestAnalyticsSplitTheSameTotals(t *testing.T) {
	l := newLibrary(t)
	midnight := time.Date(2027, 3, 10, 0, 0, 0, 0, time.UTC)
	events := slices.Concat(
		l.play(midnight.Add(-time.Second).In(time.FixedZone("Tokyo", 9*3600)), "oars", 1, "eu", model.Phone, 60),
		l.play(midnight, "oars", 1, "eu", model.Computer, 30),
		l.play(l.now, "sails", 1, "us", model.Phone, 200),
		l.play(l.now.Add(48*time.Hour), "oars", 2, "us", "watch", 10), // an edge of a later release, with a wrong clock
		l.play(l.daysAgo(3), "sails", 3, "eu", model.TV, 1),
		l.play(l.daysAgo(statistics.MaxDays), "sails", 4, "eu", model.TV, 1),
	)
	moved := events[0]
	moved.Key, moved.Region, moved.Time = "at another edge", "us", l.now
	l.must(l.Count(append(events, moved)))

	a := l.analytics("", 3)
	l.equal("period", []string{a.From, a.To, a.TimeZone}, "[2027-03-08 2027-03-10 UTC]")
	l.equal("totals", a.Totals, "{2 4 300}")
	l.equal("days", a.ByDay, "[{2027-03-08 {0 0 0}} {2027-03-09 {1 1 60}} {2027-03-10 {2 3 240}}]")
	l.equal("regions", a.ByRegion, "[{us {2 2 210}} {eu {1 2 90}}]")
	l.equal("devices", a.ByDevice, "[{phone {1 2 260}} {computer {1 1 30}} {other {1 1 10}}]")
	l.equal("videos", a.TopVideos, "[{sails Sails {1 1 200}} {oars Oars {2 3 100}}]")
	l.equal("all that is kept", l.analytics("", statistics.MaxDays).Totals, "{3 5 301}")
	oars := l.analytics("oars", 3)
	l.equal("a video", []any{oars.Totals, oars.ByRegion, oars.TopVideos}, "[{2 3 100} [{eu {1 2 90}} {us {1 1 10}}] []]")
	a, err := l.Analytics(t.Context(), statistics.Query{Period: l.LastDays(3), Top: 1, ByPlays: true})
	l.must(err)
	l.equal("by plays", []any{a.TopVideos, *a.OtherVideos, a.DeletedVideos}, "[[{oars Oars {2 3 100}}] {1 200} <nil>]")

	delete(l.titles, "sails")
	for _, when := range []string{"deleted", "erased"} {
		a = l.analytics("", statistics.MaxDays)
		l.equal(when, []any{a.Totals, a.TopVideos, a.OtherVideos, *a.DeletedVideos}, "[{3 5 301} [{oars Oars {2 3 100}}] <nil> {2 201}]")
		l.must(l.Erase("sails"))
	}
	l.must(l.db.Bucket("statistics_rollup").ScanAll(func(key, value []byte) (bool, error) {
		if strings.Contains(string(key)+string(value), "sails") {
			t.Errorf("row %q still names the erased video", key)
		}
		return true, nil
	}))
}

// Rankings come from days and months, and the totals from days alone.
func TestTopVideosAreRightForAnyPeriod(t *testing.T) {
	l, random := newLibrary(t), rand.New(rand.NewPCG(1, 2))
	var events []model.Event
	var seconds [statistics.MaxDays]uint64 // of "oars", by days ago
	for ago := range seconds {
		seconds[ago] = 1 + random.Uint64N(1000)
		events = slices.Concat(events, l.play(l.daysAgo(ago), "oars", ago%20, "eu", model.TV, seconds[ago]), l.play(l.daysAgo(ago), "sails", 0, "us", model.TV, 1))
	}
	l.must(l.Count(events)) // more than fits into one transaction
	for _, ago := range [][2]int{{399, 0}, {364, 0}, {9, 0}, {9, 1}, {37, 10}, {37, 11}, {36, 10}, {200, 200}, {300, 45}} {
		p, err := l.Between(l.daysAgo(ago[0]).Format(time.DateOnly), l.daysAgo(ago[1]).Format(time.DateOnly))
		l.must(err)
		a, err := l.Analytics(t.Context(), statistics.Query{Period: p, Top: 2})
		l.must(err)
		one, err := l.Analytics(t.Context(), statistics.Query{Period: p, Video: "oars"})
		l.must(err)
		days := ago[0] - ago[1] + 1
		want := model.Figures{Viewers: min(days, 20), Plays: uint64(days)}
		for _, n := range seconds[ago[1] : ago[0]+1] {
			want.WatchSeconds += n
		}
		if a.TopVideos[0].Figures != want || one.Totals != want || a.Totals.WatchSeconds != want.WatchSeconds+uint64(days) || a.DeletedVideos != nil {
			t.Errorf("%s to %s: ranked %v, alone %v, want %v; all %v", a.From, a.To, a.TopVideos, one.Totals, want, a.Totals)
		}
	}
}

func TestPeriodsOutsideTheKeptDaysAreRefused(t *testing.T) {
	l := newLibrary(t)
	for _, tc := range [][3]string{
		{"2026-02-03", "", "choose 2026-02-04 or later"}, {"2027-03-11", "", "has not begun"}, {"2027-03-02", "2027-03-01", "ends before"},
		{"", "2027-03-01", "want a day"}, {"2027-02-01", "2027-02-30", "want a day"},
	} {
		if _, err := l.Between(tc[0], tc[1]); fault.KindOf(err) != fault.Invalid || !strings.Contains(fmt.Sprint(err), tc[2]) {
			t.Errorf("%q: %v", tc, err)
		}
	}
	if p, err := l.Between("2027-03-01", "2027-03-31"); err != nil || p != l.LastDays(10) {
		t.Errorf("this month: %v, %v", p, err)
	}
}

func TestExportKeepsTextAsText(t *testing.T) {
	l := newLibrary(t)
	cells := [][2]string{
		{"Räder, \"neu\"\n日本語", "\"Räder, \"\"neu\"\"\n日本語\""}, {"=1+1", `"'=1+1"`}, {"+49", `"'+49"`}, {"-a", `"'-a"`}, {"@SUM(A1)", `"'@SUM(A1)"`},
		{" \u200b=1", "\"' \u200b=1\""}, {"\tx", "\"'\tx\""}, {"＝1", `"'＝1"`}, {"007", `"'007"`}, {"1/2", `"'1/2"`}, {"1E5", `"'1E5"`}, {"true", `"'true"`},
		{"a;=1", `"a;=1"`}, {"3 oars", `"3 oars"`},
	}
	want := "\ufefftitle,video,viewers,plays,watch_seconds\r\n"
	for i, c := range cells {
		id := model.VideoID(fmt.Sprint("v", i))
		l.titles[id] = c[0]
		l.must(l.Count(l.play(l.now, id, 1, "=eu", model.TV, uint64(100-i))))
		want += fmt.Sprintf("%s,%q,1,1,%d\r\n", c[1], id, 100-i)
	}
	l.must(l.Count(l.play(l.now, "gone", 2, "=eu", model.TV, 1)))
	for by, want := range map[string]string{
		"video":  want + "\"Deleted videos\",,,1,1\r\n",
		"day":    "\ufeffday_utc,viewers,plays,watch_seconds\r\n2027-03-09,0,0,0\r\n2027-03-10,2,15,1310\r\n",
		"region": "\ufeffregion,viewers,plays,watch_seconds\r\n\"'=eu\",2,15,1310\r\n",
		"device": "\ufeffdevice,viewers,plays,watch_seconds\r\n\"tv\",2,15,1310\r\n",
	} {
		name, csv, err := l.Export(t.Context(), statistics.Query{Period: l.LastDays(2)}, by)
		if err != nil || string(csv) != want || name != "analytics-by-"+by+"-2027-03-09-to-2027-03-10.csv" {
			t.Errorf("%s, %v:\n%q, want\n%q", name, err, csv, want)
		}
	}
}

func TestTopVideosFollowLateReportsAndErasures(t *testing.T) {
	l := newLibrary(t)
	top := func() (all []string) {
		for _, v := range l.analytics("", 90).TopVideos {
			all = append(all, fmt.Sprint(v.Video, " ", v.WatchSeconds))
		}
		return all
	}
	l.equal("at first", top(), "[]")

	l.must(l.Count(l.play(l.daysAgo(20), "oars", 1, "eu", model.DeviceClasses[0], 10))) // in a whole month
	l.equal("after a report", top(), "[oars 10]")
	l.must(l.Count(l.play(l.daysAgo(88), "sails", 1, "eu", model.DeviceClasses[0], 20))) // on a single day
	l.equal("after another", top(), "[sails 20 oars 10]")

	l.must(l.Erase("sails"))
	l.equal("after an erasure", top(), "[oars 10]")
}
