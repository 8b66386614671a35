package live

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
)

// record is what is stored about a show besides its video, until its recording is being transcoded.
type record struct {
	KeyHash   []byte        `json:"key_hash,omitempty"` // nil if it has no stream key
	KeyMaker  account.Maker `json:"key_maker"`
	KeyMadeAt time.Time     `json:"key_made_at"`
	KeyReused bool          `json:"key_reused,omitempty"` // the key was made for an earlier show
	// KeyMovedTo is the show that has taken over its key.
	KeyMovedTo model.VideoID `json:"key_moved_to,omitempty"`
	// Run is the first key window of the latest connection.
	Run int `json:"run"`
	// Outline is the manifest without segments. The first segment sets it.
	Outline   *model.Manifest `json:"outline,omitempty"`
	LostSmall bool            `json:"lost_small,omitempty"` // the small rendition has failed, and does not return
	Ending    string          `json:"ending,omitempty"`     // the reason, once the end has begun
}

func (r record) withoutKey() record {
	r.KeyHash, r.KeyMaker, r.KeyMadeAt = nil, account.Maker{}, time.Time{}
	r.KeyReused, r.KeyMovedTo = false, ""
	return r
}

// segmentRow is a stored segment.
type segmentRow struct {
	Rendition string `json:"rendition"`
	Number    int    `json:"number"`
	model.Segment
}

func (r segmentRow) key(id model.VideoID) []byte {
	return fmt.Appendf(nil, "%s/%08d/%s", id, r.Number, r.Rendition)
}

type rows struct{ shows, segments, keys *kv.Bucket }

func rowsIn(db *kv.DB) rows {
	return rows{
		shows:    db.Bucket("shows").WithFormat(compat.Shows),
		segments: db.Bucket("show_segments").WithFormat(compat.ShowSegments),
		keys:     db.Bucket("stream_keys"),
	}
}

func (r rows) putRecord(t *kv.Txn, id model.VideoID, rec record) error {
	raw, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	return t.Put(r.shows, []byte(id), raw)
}

func put(b *kv.Bucket, key []byte, row any) error {
	raw, err := json.Marshal(row)
	if err != nil {
		return err
	}
	return fault.Wrap("origin/ingest/live.put", b.Put(key, raw))
}

func (r rows) all() (map[model.VideoID]record, error) {
	all := map[model.VideoID]record{}
	return all, r.shows.Scan(nil, nil, func(key, value []byte) (bool, error) {
		var rec record
		err := json.Unmarshal(value, &rec)
		all[model.VideoID(key)] = rec
		return true, fault.As("origin/ingest/live.all", fault.Corrupt, err)
	})
}

// segmentsOf returns the segments of a show in the order of their numbers.
func (r rows) segmentsOf(id model.VideoID) (all []segmentRow, err error) {
	err = r.segments.Scan([]byte(id+"/"), nil, func(_, value []byte) (bool, error) {
		all = append(all, segmentRow{})
		return true, fault.As("origin/ingest/live.segmentsOf", fault.Corrupt, json.Unmarshal(value, &all[len(all)-1]))
	})
	return all, err
}

// drop deletes a show's rows. It goes backwards, so that an interruption leaves a show that can be loaded.
func (r rows) drop(id model.VideoID) error {
	all, err := r.segmentsOf(id)
	if err != nil {
		return err
	}
	slices.Reverse(all)
	for some := range slices.Chunk(all, 1000) {
		err := r.segments.Update(func(t *kv.Txn) error {
			for _, row := range some {
				if err := t.Delete(r.segments, row.key(id)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return r.shows.Delete([]byte(id))
}
