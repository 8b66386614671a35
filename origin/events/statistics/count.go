package statistics

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxSegments limits the segments of a video that are counted: four days of the shortest ones.
	maxSegments = 345_600
	// maxReportMS limits the watch time in a report: an hour for each session that an edge can have.
	maxReportMS = 100_000 * 3600 * 1000
)

// day says how a video played on a day. Earlier releases keep nothing else.
type day struct {
	// RolledUp says that the rollups include this row. Earlier releases drop it when they add to the row.
	RolledUp   bool             `json:"rolled_up,omitempty"`
	Segments   []uint32         `json:"segments,omitempty"`
	Startups   []uint32         `json:"startups,omitempty"`
	Stalls     uint64           `json:"stalls,omitempty"`
	Viewers    sketch           `json:"viewers,omitempty"` // salted with the video's id
	Experience model.Experience `json:"experience,omitzero"`
}

// Count adds what edges report. Counting a report again changes nothing.
func (s *Store) Count(events []model.Event) error {
	oldest := s.oldestDay()
	events = slices.DeleteFunc(slices.Clone(events), func(e model.Event) bool {
		switch e.Type {
		case model.ViewingCounted, model.AccessGranted, model.AccessDenied, model.AccessRevoked, model.AccessRestored,
			model.ViewingStarted:
			return e.Time.Before(oldest)
		}
		return true
	})
	if len(events) == 0 {
		return nil
	}
	return fault.Wrap("origin/events/statistics.Count", inHalves(events, s.count))
}

func (s *Store) count(events []model.Event) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	places, keys := make([]place, len(events)), make([]string, len(events))
	for i, e := range events {
		places[i], keys[i] = s.placeOf(e.Video, e.Time), keyOf(e)
	}
	b, err := s.begin(places, events)
	if err != nil {
		return err
	}
	for i, e := range events {
		b.addDecision(places[i], e)
		if b.counted[keys[i]] {
			continue
		}
		b.counted[keys[i]], b.reports = true, append(b.reports, keys[i])
		isPlay := e.IsPlay()
		if !isPlay && e.Type != model.ViewingCounted {
			continue
		}
		d, err := b.changeDay(places[i])
		if err != nil {
			return err
		}
		if isPlay {
			b.addPlay(places[i], d, e)
		} else if err := b.addCounts(places[i], d, e); err != nil {
			return err
		}
	}
	if err := b.addReturns(); err != nil {
		return err
	}
	return b.commit()
}

// placeOf returns where something is counted: today, if the clock of its edge is ahead.
func (s *Store) placeOf(video model.VideoID, at time.Time) place {
	if now := s.now(); at.After(now) {
		at = now
	}
	return place{video, daySpan(dayOf(at))}
}

// keyOf returns what is counted once. A session is one play, although it gets another grant at each edge that it moves
// to, and after each change of the gate.
func keyOf(e model.Event) string {
	switch {
	case e.Type == model.ViewingCounted:
		return e.Key
	case e.IsPlay():
		return "play/" + digest(string(e.Video)+"/"+cmp.Or(string(e.Session), e.Key))
	}
	return "decision/" + digest(e.Key)
}

func (b *batch) addPlay(p place, d *day, e model.Event) {
	who := string(e.Wallet[:])
	if e.Wallet.IsZero() {
		who = string(e.Session)
	}
	var data struct {
		Device model.DeviceClass `json:"device"`
	}
	_ = json.Unmarshal(e.Data, &data) // no device for damaged data

	// The day's row may have viewers that the sums lack, but joining all of them once in a batch is enough.
	news := sketchOf(string(e.Video), who)
	d.Viewers = d.Viewers.join(news)
	if b.joined != d {
		b.joined, news = d, d.Viewers
	}
	b.addToVideo(p, saltedName, tally{viewers: news})
	b.add(p, e.Region, classOf(data.Device), tally{plays: 1, viewers: sketchOf("", who)})
}

func (b *batch) addCounts(p place, d *day, e model.Event) error {
	var c model.Counted
	if json.Unmarshal(e.Data, &c) != nil || c.First < 0 || c.First > maxSegments-len(c.Segments) || len(c.Startups) > len(model.StartupBounds)+1 {
		return nil // an edge that counts nonsense
	}
	d.Segments = sum(d.Segments, c.First, c.Segments)
	d.Startups = sum(d.Startups, 0, c.Startups)
	d.Stalls += uint64(c.Stalls)
	d.Experience.Add(c.Experience)
	if c.WatchMS == nil { // an edge of 0.3 or older had it in its outbox
		lengths, err := b.lengths(e.Video)
		if err != nil {
			return err
		}
		c.WatchMS = map[model.DeviceClass]uint64{"": 1000 * watched(c.Segments, lengths[min(c.First, len(lengths)):])}
	}
	for device, ms := range c.WatchMS {
		// Whole seconds, so that all rollups add up exactly.
		if seconds := (ms + 500) / 1000; seconds > 0 && ms <= maxReportMS {
			b.add(p, e.Region, classOf(device), tally{seconds: seconds})
		}
	}
	return nil
}

// classOf returns the class under which a reported device is counted. Edges of a later release may know more.
func classOf(d model.DeviceClass) model.DeviceClass {
	switch {
	case d == "":
		return model.NotRecorded
	case slices.Contains(model.DeviceClasses[:], d):
		return d
	}
	return model.OtherDevice
}

// lengths returns the lengths of a video's segments. A video that is deleted or damaged has none.
func (b *batch) lengths(id model.VideoID) ([]time.Duration, error) {
	if _, known := b.segments[id]; !known {
		v, err := b.videos.Get(context.Background(), id)
		if err != nil && fault.KindOf(err) != fault.NotFound && fault.KindOf(err) != fault.Corrupt {
			return nil, err
		}
		b.segments[id] = segmentsOf(v.Manifest)
	}
	return b.segments[id], nil
}

// segmentsOf returns the lengths of a video's segments. They are the same in all renditions.
func segmentsOf(m *model.Manifest) (out []time.Duration) {
	if m == nil {
		return nil
	}
	for _, r := range m.Renditions {
		if r.Kind == model.VideoRendition {
			for _, s := range r.Segments {
				out = append(out, s.Duration)
			}
			return out
		}
	}
	return nil
}

// watched returns the watch time in seconds.
func watched(counts []uint32, lengths []time.Duration) uint64 {
	seconds := 0.5 // to round
	for i, n := range counts[:min(len(counts), len(lengths))] {
		seconds += float64(n) * lengths[i].Seconds()
	}
	return uint64(seconds)
}

// sum adds more to the numbers from first on.
func sum(to []uint32, first int, more []uint32) []uint32 {
	if missing := first + len(more) - len(to); missing > 0 && len(more) > 0 {
		to = append(to, make([]uint32, missing)...)
	}
	for i, n := range more {
		to[first+i] += n
	}
	return to
}
