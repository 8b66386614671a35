package statistics_test

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

// library is an origin's videos and their statistics. Each video has 300 segments of two seconds.
type library struct {
	*statistics.Store
	t        testing.TB
	db       *kv.DB
	now      time.Time
	titles   map[model.VideoID]string
	segments int
	keys     int
}

func newLibrary(t *testing.T) *library {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	l := &library{t: t, db: db, now: time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC), segments: 300, titles: map[model.VideoID]string{"oars": "Oars", "sails": "Sails"}}
	l.Store = statistics.New(db, l, func() time.Time { return l.now })
	return l
}

func (l *library) Title(id model.VideoID) (string, error) {
	if title, known := l.titles[id]; known {
		return title, nil
	}
	return "", fault.New("test", fault.NotFound, "no such video")
}

func (l *library) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	picture := model.RenditionContent{Rendition: model.Rendition{Kind: model.VideoRendition}, Segments: slices.Repeat([]model.Segment{{Duration: 2 * time.Second}}, l.segments)}
	_, err := l.Title(id)
	return model.Video{ID: id, Manifest: &model.Manifest{Renditions: []model.RenditionContent{picture}}}, err
}

func (l *library) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *library) event(what model.EventType, at time.Time, video model.VideoID, region string, data any) model.Event {
	raw, err := json.Marshal(data)
	l.must(err)
	l.keys++
	return model.Event{Key: fmt.Sprint(l.keys), Type: what, Time: at, Video: video, Region: region, Data: raw}
}

func wallet(n int) (w model.Wallet) {
	binary.BigEndian.PutUint32(w[4:], uint32(n+1))
	return w
}

// play returns the grant of a new session, and the report of its watch time.
func (l *library) play(at time.Time, video model.VideoID, viewer int, region string, device model.DeviceClass, seconds uint64) []model.Event {
	grant := l.event(model.AccessGranted, at, video, region, model.AccessData{Device: device})
	grant.Session, grant.Wallet = model.SessionID(grant.Key), wallet(viewer)
	return []model.Event{grant, l.event(model.ViewingCounted, at, video, region, model.Counted{WatchMS: map[model.DeviceClass]uint64{device: 1000 * seconds}})}
}

func (l *library) daysAgo(n int) time.Time { return l.now.AddDate(0, 0, -n) }

func (l *library) analytics(video model.VideoID, days int) model.Analytics {
	l.t.Helper()
	a, err := l.Analytics(l.t.Context(), statistics.Query{Period: l.LastDays(days), Video: video, Top: 10})
	l.must(err)
	return a
}

func (l *library) statistics(id model.VideoID) statistics.Statistics {
	l.t.Helper()
	v, err := l.Get(l.t.Context(), id)
	l.must(err)
	s, err := l.Read(l.t.Context(), v, l.LastDays(28))
	l.must(err)
	return s
}

// equal compares values as fmt prints them. Figures are viewers, plays and seconds.
func (l *library) equal(what string, got any, want string) {
	l.t.Helper()
	if fmt.Sprint(got) != want {
		l.t.Errorf("%s: %v, want %s", what, got, want)
	}
}
