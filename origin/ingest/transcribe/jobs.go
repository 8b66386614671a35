package transcribe

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/media/speech"
)

// keepEnded is how long a job that has ended stays, and the pieces of any job.
const keepEnded = 30 * 24 * time.Hour

// The keys of the bucket.
const (
	jobPrefix   = "job/"
	piecePrefix = "piece/"
	settingsKey = "settings"
)

// State is how far a job has come.
type State string

// The states.
const (
	Waiting State = "waiting" // for the video's file, its turn or another attempt
	Running State = "running"
	Failed  State = "failed"
	Done    State = "done"
)

// Status is what creators see of a job.
type Status struct {
	State       State     `json:"state"`
	Language    string    `json:"language"`
	RequestedAt time.Time `json:"requested_at"`
	// DoneSeconds of the video's TotalSeconds are transcribed. Both are 0 until it has begun.
	DoneSeconds  int       `json:"done_seconds"`
	TotalSeconds int       `json:"total_seconds"`
	Reason       string    `json:"reason,omitempty"` // why the last attempt failed
	RetryAt      time.Time `json:"retry_at,omitzero"`
	Captions     string    `json:"captions,omitempty"` // the track's id; empty if none was made
	Notes        []string  `json:"notes,omitempty"`
}

// HasEnded reports whether only a new request would change it.
func (s Status) HasEnded() bool { return s.State == Done || s.State == Failed }

type job struct {
	Status
	Video       model.VideoID `json:"video"`
	IsAutomatic bool          `json:"automatic,omitempty"` // nobody has asked for it
	Failures    int           `json:"failures,omitempty"`  // in a row
	progress
}

// progress is what a job has stored.
type progress struct {
	File   int           `json:"file,omitempty"` // whose sound the pieces are of
	Pieces int           `json:"pieces,omitempty"`
	Next   time.Duration `json:"next,omitempty"` // where the next piece begins
	HasAll bool          `json:"has_all,omitempty"`
}

func jobKey(id model.VideoID) []byte { return []byte(jobPrefix + string(id)) }

func pieceKey(id model.VideoID, n int) string { return fmt.Sprintf("%s%s/%05d", piecePrefix, id, n) }

func (s *Service) readJob(id model.VideoID) (j job, err error) {
	const op = "origin/ingest/transcribe.readJob"
	raw, err := s.Store.Get(jobKey(id))
	if err != nil && fault.KindOf(err) == fault.NotFound {
		return j, fault.New(op, fault.NotFound, "no captions are being generated for this video, and none were in the last 30 days")
	}
	if err != nil {
		return j, fault.Wrap(op, err)
	}
	return j, fault.As(op, fault.Corrupt, json.Unmarshal(raw, &j))
}

// writeJob stores a job, and with it the transcript of its newest piece unless that is nil. It deletes the pieces that the
// job does not need. The caller holds s.mu.
func (s *Service) writeJob(j job, piece []byte) error {
	raw, err := json.Marshal(j)
	if err != nil {
		return err
	}

	err = s.Store.Update(func(t *kv.Txn) error {
		if piece != nil {
			key := pieceKey(j.Video, j.Pieces-1)
			if err := t.PutTTL(s.Store, []byte(key), s.Secrets.Seal(piece, key), keepEnded); err != nil {
				return err
			}
		}
		if j.HasEnded() {
			return t.PutTTL(s.Store, jobKey(j.Video), raw, keepEnded)
		}
		return t.Put(s.Store, jobKey(j.Video), raw)
	})
	if err != nil {
		return err
	}

	if j.HasEnded() {
		delete(s.open, j.Video)
	} else {
		s.open[j.Video] = &entry{job: j}
	}
	if j.Pieces == 0 {
		return s.deletePieces(j.Video)
	}
	return nil
}

func (s *Service) deletePieces(id model.VideoID) error {
	var keys [][]byte
	err := s.Store.Scan([]byte(piecePrefix+string(id)+"/"), nil, func(key, _ []byte) (bool, error) {
		keys = append(keys, bytes.Clone(key))
		return true, nil
	})
	if err != nil || len(keys) == 0 {
		return err
	}

	return s.Store.Update(func(t *kv.Txn) error {
		for _, key := range keys {
			if err := t.Delete(s.Store, key); err != nil {
				return err
			}
		}
		return nil
	})
}

// readPieces fails with NotFound if one has expired.
func (s *Service) readPieces(j job) (all []speech.Passage, err error) {
	for n := range j.Pieces {
		key := pieceKey(j.Video, n)
		sealed, err := s.Store.Get([]byte(key))
		if err != nil {
			return nil, err
		}
		raw, err := s.Secrets.Open(sealed, key)
		if err != nil {
			return nil, err
		}

		var passages []speech.Passage
		if err := json.Unmarshal(raw, &passages); err != nil {
			return nil, fault.As("origin/ingest/transcribe.readPieces", fault.Corrupt, err)
		}
		all = append(all, passages...)
	}
	return all, nil
}
