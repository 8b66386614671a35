package upload

import (
	"encoding/json"
	"errors"
	"io/fs"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	formats "github.com/streamgate/streamgate/internal/storage/compat"
)

// An upload in the staging folder is `<id>.json`, the record, and `<id>/<name>`, the bytes under a second random name.
// `<id>.mark` holds the offset from which the bytes have no verified checksum yet. The record is written before any
// bytes, and renamed to `<id>.removed` while they are deleted. So no crash leaves bytes without either.
const (
	recordSuffix  = ".json"
	markSuffix    = ".mark"
	removedSuffix = ".removed"
)

// record is what is stored about an upload. Only Video, Handed, Outcome and SettledAt change during its life.
type record struct {
	ID        string        `json:"id"`
	Video     model.VideoID `json:"video"`
	Creator   string        `json:"creator"`
	Size      int64         `json:"size"`
	Metadata  string        `json:"metadata,omitempty"` // the header as received
	Title     string        `json:"title,omitempty"`
	Filename  string        `json:"filename,omitempty"`
	File      string        `json:"file"` // file name in the folder
	CreatedAt time.Time     `json:"created_at"`
	Handed    bool          `json:"handed,omitempty"` // Events.Completed has succeeded
	Test      bool          `json:"test,omitempty"`   // through a link to a test video
	Until     time.Time     `json:"until,omitzero"`   // when its link expires
	// For archives only.
	Archive     bool            `json:"archive,omitempty"`
	Fingerprint string          `json:"fingerprint,omitempty"`
	Outcome     json.RawMessage `json:"outcome,omitempty"` // once set, the bytes are deleted
	SettledAt   time.Time       `json:"settled_at,omitzero"`
	Format      int             `json:"format,omitempty"` // 0 for record.First

	AudioTracks string `json:"audio_tracks,omitempty"` // from the metadata
	Trace       bool   `json:"trace,omitempty"`        // also

	supplied bool // Add is writing it; not stored
}

// room is the disk space that an upload may need. An archive needs twice its size, because its
// blocks are stored while its file is still there.
func (r record) room() int64 {
	if r.Archive {
		return 2 * r.onDisk(r.Size)
	}
	return r.Size
}

// replaces reports whether a new upload ends another one: a video has one at a time. The caller holds Server.mu.
func (r record) replaces(o *upload) bool {
	return r.Video != "" && o.rec.Video == r.Video && o.rec.ID != r.ID && o.ended == nil
}

// onDisk returns how many of n received bytes are still on disk.
func (r record) onDisk(n int64) int64 {
	if r.Outcome != nil {
		return 0
	}
	return n
}

// writeRecord updates a record. It keeps the fields that a later release has added.
func (s *staging) writeRecord(r record) error {
	name := r.ID + recordSuffix
	old, err := s.root.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	raw, err := formats.Rewrite(old, r)
	if err != nil {
		return err
	}
	if err := s.copies.putRecord(r.ID, raw); err != nil {
		return err
	}
	return s.writeLocal(name, raw)
}

func (s *staging) readRecord(name string) (r record, err error) {
	raw, err := s.root.ReadFile(name)
	if err != nil {
		return r, err
	}
	return parseRecord(strings.TrimSuffix(name, recordSuffix), raw)
}

func parseRecord(id string, raw []byte) (r record, err error) {
	if err := json.Unmarshal(raw, &r); err != nil {
		return r, err
	}
	if r.ID != id || !tokenChars(r.File) {
		return r, fault.New("origin/ingest/upload.parseRecord", fault.Corrupt, "record of upload %.80q with file %.80q", r.ID, r.File)
	}
	return r, formats.Check("upload "+r.ID, r.Format, formats.First)
}
