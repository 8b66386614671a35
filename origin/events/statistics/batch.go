package statistics

import (
	"encoding/json"
	"errors"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// keepKeys is how long the key of a report is remembered. Edges send reports for as long.
	keepKeys = 30 * 24 * time.Hour
	// maxWriteBytes keeps a transaction below the limit of the embedded database.
	maxWriteBytes = 1500 << 10
	// maxRegions limits the regions of a day, and maxRegionBytes their names. Others count as not recorded.
	maxRegions, maxRegionBytes = 100, 100
)

// errTooLarge says that a batch needs several transactions.
var errTooLarge = errors.New("the batch is too large for one transaction")

// place is a video on a day.
type place struct {
	video model.VideoID
	day   span
}

// row is a rollup that is being changed.
type row struct {
	sums
	of span
}

// batch changes the statistics of some places with one read and one transaction. Its user holds Store.mu.
type batch struct {
	*Store
	items    int // how many reports or places it began with
	dayRows  map[string]*day
	rows     map[string]row
	changed  map[string]span // keys of dayRows and rows
	counted  map[string]bool // keys of reports
	reports  []string        // that this batch counts
	segments map[model.VideoID][]time.Duration
	joined   *day // whose viewers addPlay has last put into the sums

	decisions map[string]*decisions // by decisionsKey
	decided   map[string]*decisions // those that commit will write
	returns   []place               // of the refusals whose viewers came back
}

// begin reads the rows of some places, and what is known about some reports.
func (s *Store) begin(places []place, reports []model.Event) (*batch, error) {
	b := &batch{Store: s, dayRows: map[string]*day{}, rows: map[string]row{}, changed: map[string]span{}, counted: map[string]bool{},
		segments: map[model.VideoID][]time.Duration{}}
	b.items, b.decisions, b.decided = len(places), map[string]*decisions{}, map[string]*decisions{}
	var refs []kv.Ref
	for _, e := range reports {
		refs = append(refs, kv.Ref{Bucket: s.keys, Key: []byte(keyOf(e))})
		if key := decisionsKey(e); key != "" && b.decisions[key] == nil {
			b.decisions[key], refs = &decisions{}, append(refs, kv.Ref{Bucket: s.keys, Key: []byte(key)})
		}
	}
	return b, b.load(places, refs)
}

// load reads refs, and the rows of the places that the batch does not have yet.
func (b *batch) load(places []place, refs []kv.Ref) error {
	const op = "origin/events/statistics.load"
	want := func(key string, of span) {
		if b.rows[key].sums == nil {
			b.rows[key], refs = row{sums{}, of}, append(refs, kv.Ref{Bucket: b.rollups, Key: []byte(key)})
		}
	}
	for _, p := range places {
		key := dayKey(p.video, p.day)
		if b.dayRows[key] != nil {
			continue
		}
		b.dayRows[key], refs = &day{}, append(refs, kv.Ref{Bucket: b.days, Key: []byte(key)})
		want(libraryKey(p.day), p.day)
		for _, of := range []span{p.day, monthSpan(p.day.first)} {
			want(videoKey(p.video, of), of)
			want(rankingKey(of, shardOf(p.video)), of)
		}
	}
	if len(refs) == 0 {
		return nil
	}
	return b.db.Read(refs, func(i int, raw []byte, err error) error {
		switch key := string(refs[i].Key); {
		case err != nil:
			return err
		case b.decisions[key] != nil:
			return fault.As(op, fault.Corrupt, json.Unmarshal(raw, b.decisions[key]))
		case refs[i].Bucket == b.keys:
			b.counted[key] = true
			return nil
		case refs[i].Bucket == b.days:
			return fault.As(op, fault.Corrupt, json.Unmarshal(raw, b.dayRows[key]))
		default:
			return b.rows[key].loadRow(raw)
		}
	})
}

// change returns a rollup that commit will write.
func (b *batch) change(key string) sums {
	b.changed[key] = b.rows[key].of
	return b.rows[key].sums
}

// add adds a tally to all rollups of a place.
func (b *batch) add(p place, region string, device model.DeviceClass, t tally) {
	library, month := b.change(libraryKey(p.day)), monthSpan(p.day.first)
	if _, listed := library[regionPrefix+region]; region == "" || len(region) > maxRegionBytes || !listed && regionsIn(library) >= maxRegions {
		region = model.NotRecorded
	}
	for _, s := range []sums{library, b.change(videoKey(p.video, p.day))} {
		s.add(totalName, t)
		s.add(regionPrefix+region, t)
		s.add(devicePrefix+string(device), t)
	}
	b.change(videoKey(p.video, month)).add(totalName, t)
	for _, of := range []span{p.day, month} {
		b.change(rankingKey(of, shardOf(p.video))).add(string(p.video), tally{plays: t.plays, seconds: t.seconds})
	}
}

// addToVideo adds a named tally to the day and the month of a video.
func (b *batch) addToVideo(p place, name string, t tally) {
	b.change(videoKey(p.video, p.day)).add(name, t)
	b.change(videoKey(p.video, monthSpan(p.day.first))).add(name, t)
}

func regionsIn(s sums) (n int) {
	for name := range s {
		if strings.HasPrefix(name, regionPrefix) {
			n++
		}
	}
	return n
}

// commit writes the changes. If there are several places, it may write nothing and return errTooLarge.
func (b *batch) commit() error {
	const op = "origin/events/statistics.commit"
	defer b.forgetRankings()

	values, size := make(map[string][]byte, len(b.changed)), 0
	for key := range b.changed {
		if d := b.dayRows[key]; d != nil {
			values[key], _ = json.Marshal(d) // has only numbers and bytes
		} else {
			values[key] = b.rows[key].encode()
		}
		size += len(key) + len(values[key])
	}
	if size > maxWriteBytes && len(b.dayRows) > 1 && b.items > 1 {
		return errTooLarge
	}
	if len(values)+len(b.decided) == 0 {
		return nil
	}
	return b.db.Update(func(t *kv.Txn) error {
		if len(b.reports) > 0 { // an earlier attempt at the same batch can time out and still commit
			switch _, err := t.Get(b.keys, []byte(b.reports[0])); {
			case err == nil:
				return fault.New(op, fault.Unavailable, "an earlier attempt counted report %q meanwhile: send the batch again", b.reports[0])
			case fault.KindOf(err) != fault.NotFound:
				return err
			}
		}
		for _, key := range b.reports {
			if err := t.PutTTL(b.keys, []byte(key), nil, keepKeys); err != nil {
				return err
			}
		}
		for key, d := range b.decided {
			raw, _ := json.Marshal(d) // has only times that came from JSON
			if err := t.PutTTL(b.keys, []byte(key), raw, keepKeys); err != nil {
				return err
			}
		}
		for key, of := range b.changed {
			bucket := b.rollups
			if b.dayRows[key] != nil {
				bucket = b.days
			}
			if err := t.PutTTL(bucket, []byte(key), values[key], b.ttl(of)); err != nil {
				return err
			}
		}
		return nil
	})
}

// forgetRankings also covers the rows that the batch has only read, because an earlier attempt may have changed them.
func (b *batch) forgetRankings() {
	var names []string
	for key, row := range b.rows {
		if strings.HasPrefix(key, rankingPrefix) {
			names = append(names, row.of.name)
		}
	}
	b.rankings.Forget(names...)
}

// inHalves calls write with all items, and with each half of them if they are too many for one transaction.
func inHalves[T any](items []T, write func([]T) error) error {
	if err := write(items); !errors.Is(err, errTooLarge) {
		return err
	}
	if err := inHalves(items[:len(items)/2], write); err != nil {
		return err
	}
	return inHalves(items[len(items)/2:], write)
}
