package model

import (
	"encoding/json"
	"slices"
	"strconv"
	"time"
)

// Replaces is in the record in which a new file for another video is prepared. When it is packaged, it becomes the
// content of that video.
type Replaces struct {
	Video       VideoID `json:"video"`
	Cut         int     `json:"cut"`              // of the manifest
	FirstWindow int     `json:"first_key_window"` // of the manifest
	// KeepPrevious keeps the replaced file for tracing.
	KeepPrevious bool `json:"keep_previous,omitempty"`
	// Recording is true if the file is the video's own show, transcoded. It has the same footage.
	Recording bool `json:"recording,omitempty"`
}

// NextGate takes effect with the file of one replacement, and never if that is given up.
type NextGate struct {
	Replacement VideoID         `json:"replacement"`
	Gate        json.RawMessage `json:"gate,omitempty"`
	// Free makes the video a free episode, whatever Gate is.
	Free bool `json:"free,omitempty"`
}

// Frame is a moment of a video's file.
type Frame struct {
	File    int     `json:"file"` // Manifest.Number
	Seconds float64 `json:"at_seconds"`
}

// Replaced says when a video got its current file, and what of the video did not fit that file.
type Replaced struct {
	At    time.Time `json:"at"`
	Notes []string  `json:"notes,omitempty"` // for the creator, one sentence each
	// RestoredFile is the number of the earlier file that an undo brought back as the current one.
	RestoredFile int `json:"restored_file,omitempty"`
	// PreviousDeletedAt is when the replaced file was deleted.
	PreviousDeletedAt time.Time `json:"previous_deleted_at,omitzero"`
	// SameStartSince is since when the video has begun with the same footage. It is zero if a release up to 0.6
	// replaced the file.
	SameStartSince time.Time `json:"same_start_since,omitzero"`
}

// OldCut is the content that a video had before its file was replaced. Viewers who had begun with it finish it.
type OldCut struct {
	Root  string    `json:"root"` // of its manifest
	Until time.Time `json:"until"`
}

// KeptFile is an earlier file that stays stored for tracing, whether or not its viewers may still finish it.
type KeptFile struct {
	File  int       `json:"file"` // Manifest.Number
	Root  string    `json:"root"`
	Until time.Time `json:"until"`
}

// MaxKept is how many files of a video are kept for tracing. Each takes twice the space of an unmarked file.
const MaxKept = 5

// KeepsFile reports whether a change of the video's file keeps the current one for tracing. Choice is the creator's, nil
// for the default.
func (v Video) KeepsFile(choice *bool) bool {
	if choice != nil {
		return *choice
	}
	return v.HasTracedFile() && len(v.Kept) < MaxKept
}

// StoredFile is a file that a video had before a trim, a replacement or an undo.
type StoredFile struct {
	Manifest   *Manifest
	ReplacedAt time.Time       // zero if the release that replaced it did not record the time
	Gate       json.RawMessage // of the video at that time; empty if it had none, or that is unknown
	Details    *FileDetails    // nil if a release up to 0.5 replaced it
}

// FileDetails are the fields of a video that an undo brings back together with its file.
type FileDetails struct {
	Source          *Source   `json:"source,omitempty"`
	Plan            *Plan     `json:"plan,omitempty"`
	Done            []int     `json:"chunks_done,omitempty"`
	Excerpt         *Excerpt  `json:"excerpt,omitempty"`
	Captions        []Caption `json:"captions,omitzero"`
	CaptionsPending bool      `json:"captions_pending,omitempty"`
	Chapters        []Chapter `json:"chapters,omitempty"`
	// NextCaptions and NextChapters are what the next file began with. Any difference is the creator's later work.
	NextCaptions []Caption `json:"next_captions,omitempty"`
	NextChapters []Chapter `json:"next_chapters,omitempty"`
}

// FileStatus is what creators learn about a StoredFile.
type FileStatus struct {
	File        int       `json:"file"`
	Seconds     float64   `json:"duration_seconds"`
	Traced      bool      `json:"traced"`
	Kept        bool      `json:"kept"`
	ReplacedAt  time.Time `json:"replaced_at,omitzero"`
	StoredUntil time.Time `json:"stored_until"`
	// DeletedNext is true for the file that the next trim or replacement would delete before its time.
	DeletedNext bool `json:"deleted_by_next_change"`
	// IsDefault is true for the file that an undo brings back if it names none.
	IsDefault    bool     `json:"undo_default"`
	GateChanged  bool     `json:"gate_changed"`
	UndoWarnings []string `json:"undo_warnings,omitempty"`
}

// Undo asks for an earlier file.
type Undo struct {
	File int `json:"file,omitempty"` // 0 for the one that the current file replaced
	// UseCurrentGate accepts that the gate has changed since that file was replaced.
	UseCurrentGate bool `json:"use_current_gate,omitempty"`
	// KeepPrevious is the choice for Video.KeepsFile.
	KeepPrevious *bool `json:"keep_previous,omitempty"`
}

// EarlierRoots returns the roots of the earlier files that are stored, each once.
func (v Video) EarlierRoots() (roots []string) {
	for _, c := range v.Previous {
		roots = append(roots, c.Root)
	}
	for _, k := range v.Kept {
		if !slices.Contains(roots, k.Root) {
			roots = append(roots, k.Root)
		}
	}
	return roots
}

// StoredUntil returns when the earlier file with this root is deleted, zero if the video does not have it.
func (v Video) StoredUntil(root string) time.Time {
	if i := slices.IndexFunc(v.Kept, func(k KeptFile) bool { return k.Root == root }); i >= 0 {
		return v.Kept[i].Until
	}
	if i := slices.IndexFunc(v.Previous, func(c OldCut) bool { return c.Root == root }); i >= 0 {
		return v.Previous[i].Until
	}
	return time.Time{}
}

// Named returns the name of a folder of this content. The first content of a video has plain names. Later ones have a
// number, so that a player that has begun with one of them never gets the files of another.
func (m *Manifest) Named(folder string) string {
	if m.Cut > 1 {
		return folder + "-" + strconv.Itoa(m.Cut)
	}
	return folder
}

// NextTime returns when something is due for the video: it is published, or an old cut is deleted. Zero means never.
func (v Video) NextTime() time.Time {
	at := v.PublishAt
	for _, c := range v.Previous {
		if at.IsZero() || c.Until.Before(at) {
			at = c.Until
		}
	}
	for _, k := range v.Kept {
		if at.IsZero() || k.Until.Before(at) {
			at = k.Until
		}
	}
	return at
}
