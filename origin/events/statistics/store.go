// Package statistics records, for each video and day, which parts were watched, the startup time and the number of
// stalls. It stores totals and a sketch that estimates unique viewers, but no wallets or sessions.
package statistics

import (
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// MaxDays is how long statistics are kept.
	MaxDays = 400
	// keepKeys is how long the key of a report is remembered. Edges send reports for as long.
	keepKeys = 30 * 24 * time.Hour
	// maxSegments limits the segments of a video that are counted: four days of the shortest ones.
	maxSegments = 345_600
)

// Store keeps statistics. Safe for concurrent use.
type Store struct {
	db   *kv.DB
	days *kv.Bucket // video, day -> day
	keys *kv.Bucket // key of a report -> nothing
	now  func() time.Time
	mu   sync.Mutex // held while days are changed
}

// day are the statistics of a video and day.
type day struct {
	Segments []uint32 `json:"segments,omitempty"`
	Startups []uint32 `json:"startups,omitempty"`
	Stalls   uint64   `json:"stalls,omitempty"`
	Viewers  sketch   `json:"viewers,omitempty"`
}

// New makes a Store in db, which must sync its writes. Now is nil for time.Now.
func New(db *kv.DB, now func() time.Time) *Store {
	if now == nil {
		now = time.Now
	}
	return &Store{db: db, days: db.Bucket("statistics"), keys: db.Bucket("statistics_key"), now: now}
}

func dayKey(id model.VideoID, at time.Time) string {
	return string(id) + "/" + at.UTC().Format("20060102")
}

// Count adds what edges report. Counting a report again changes nothing.
func (s *Store) Count(events []model.Event) error {
	const op = "origin/events/statistics.Count"
	s.mu.Lock()
	defer s.mu.Unlock()
	reports, changed, err := s.tally(events)
	if err != nil || len(changed) == 0 {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, s.db.Update(func(t *kv.Txn) error {
		if len(reports) > 0 { // an earlier attempt at the same batch can time out and still commit
			switch _, err := t.Get(s.keys, []byte(reports[0])); {
			case err == nil:
				return fault.New(op, fault.Unavailable, "an earlier attempt counted report %q meanwhile: send the batch again", reports[0])
			case fault.KindOf(err) != fault.NotFound:
				return err
			}
		}
		for _, key := range reports {
			if err := t.PutTTL(s.keys, []byte(key), nil, keepKeys); err != nil {
				return err
			}
		}
		for key, d := range changed {
			raw, err := json.Marshal(d)
			if err != nil {
				return err
			}
			if err := t.PutTTL(s.days, []byte(key), raw, MaxDays*24*time.Hour); err != nil {
				return err
			}
		}
		return nil
	}))
}

// tally returns the keys of the reports that were not counted before, and the days that the events change. It reads
// what it needs in one query. The caller holds s.mu.
func (s *Store) tally(events []model.Event) (reports []string, changed map[string]*day, err error) {
	const op = "origin/events/statistics.tally"
	now := s.now()
	keyOf := func(e model.Event) string {
		if e.Time.After(now) {
			return dayKey(e.Video, now)
		}
		return dayKey(e.Video, e.Time)
	}
	events = slices.DeleteFunc(slices.Clone(events), func(e model.Event) bool { return e.Type != model.ViewingCounted && e.Type != model.AccessGranted })
	var refs []kv.Ref
	days, counted := map[string]*day{}, map[string]bool{}
	for _, e := range events {
		if key := keyOf(e); days[key] == nil {
			days[key] = &day{}
			refs = append(refs, kv.Ref{Bucket: s.days, Key: []byte(key)})
		}
		if e.Type == model.ViewingCounted {
			refs = append(refs, kv.Ref{Bucket: s.keys, Key: []byte(e.Key)})
		}
	}
	err = s.db.Read(refs, func(i int, raw []byte, err error) error {
		switch key := string(refs[i].Key); {
		case err != nil:
			return err
		case refs[i].Bucket == s.keys:
			counted[key] = true
			return nil
		default:
			return fault.As(op, fault.Corrupt, json.Unmarshal(raw, days[key]))
		}
	})
	if err != nil {
		return nil, nil, err
	}
	changed = map[string]*day{}
	for _, e := range events {
		if e.Type == model.ViewingCounted {
			if counted[e.Key] {
				continue
			}
			counted[e.Key], reports = true, append(reports, e.Key)
		}
		key := keyOf(e)
		changed[key] = days[key]
		days[key].add(e)
	}
	return reports, changed, nil
}

// add adds a report, or the viewer of a grant.
func (d *day) add(e model.Event) {
	if e.Type == model.AccessGranted {
		who := string(e.Wallet[:])
		if e.Wallet.IsZero() {
			who = string(e.Session)
		}
		d.Viewers = d.Viewers.add(string(e.Video), who)
		return
	}
	var c model.Counted
	if json.Unmarshal(e.Data, &c) != nil || c.First < 0 || c.First > maxSegments-len(c.Segments) || len(c.Startups) > len(model.StartupBounds)+1 {
		return // an edge that counts nonsense
	}
	d.Segments = sum(d.Segments, c.First, c.Segments)
	d.Startups = sum(d.Startups, 0, c.Startups)
	d.Stalls += uint64(c.Stalls)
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

// Erase deletes all statistics of a video.
func (s *Store) Erase(id model.VideoID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var keys [][]byte
	err := s.days.Scan([]byte(string(id)+"/"), nil, func(key, _ []byte) (bool, error) {
		keys = append(keys, append([]byte(nil), key...))
		return true, nil
	})
	if err != nil {
		return fault.Wrap("origin/events/statistics.Erase", err)
	}
	return fault.Wrap("origin/events/statistics.Erase", s.db.Update(func(t *kv.Txn) error {
		for _, key := range keys {
			if err := t.Delete(s.days, key); err != nil {
				return err
			}
		}
		return nil
	}))
}
