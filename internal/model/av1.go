package model

import (
	"math"
	"slices"
)

const (
	// AV1Master is the multivariant playlist of the AV1 ladder, next to master.m3u8.
	AV1Master = "av1.m3u8"
	// AV1Prefix begins the name of each AV1 rendition, and of no other.
	AV1Prefix = "av1-"
	// AV1NeedsUpload is why a video that asks for AV1 late gets none.
	AV1NeedsUpload = "the upload is no longer stored. Replace the file to get AV1"
)

// AV1Ladder has the picture of a file once more, in AV1. It shares the sound, captions, segment boundaries and keys of
// the H.264 renditions.
type AV1Ladder struct {
	Master     Blob               `json:"master"`
	Renditions []RenditionContent `json:"renditions"`
}

// AV1State is how far a video's AV1 ladder is.
type AV1State string

// The states of an AV1 ladder.
const (
	AV1Pending  AV1State = "pending" // the video keeps its upload
	AV1Ready    AV1State = "ready"
	AV1Failed   AV1State = "failed"
	AV1Removing AV1State = "removing"
)

// AV1Status tells the creator about the AV1 ladder of the current file. It is zero if the file is to have none.
type AV1Status struct {
	State  AV1State `json:"state"`
	Reason string   `json:"reason,omitempty"`         // why it failed
	Saving int      `json:"saving_percent,omitempty"` // of the picture's bytes, in the largest rendition
}

// Unfinished reports whether the video's actor has work to do.
func (s AV1Status) Unfinished() bool { return s.State == AV1Pending || s.State == AV1Removing }

// NeedsUpload reports whether the uploaded file may still be read.
func (v Video) NeedsUpload() bool {
	return v.State != Packaged && v.State != Published || v.Replaces != nil || v.AV1Status.State == AV1Pending
}

// AV1Status describes the ladder that the file has.
func (m *Manifest) AV1Status() AV1Status {
	if m.AV1 == nil {
		return AV1Status{}
	}
	share := float64(m.AV1.Renditions[0].Bytes()) / float64(max(1, m.Renditions[0].Bytes()))
	return AV1Status{State: AV1Ready, Saving: int(math.Round(100 * (1 - share)))}
}

// AllRenditions returns the renditions of both codecs, AV1 last.
func (m *Manifest) AllRenditions() []RenditionContent {
	if m.AV1 == nil {
		return m.Renditions
	}
	return slices.Concat(m.Renditions, m.AV1.Renditions)
}

// AV1WithSound returns the renditions that AV1Master names.
func (m *Manifest) AV1WithSound() []RenditionContent {
	isVideo := func(r RenditionContent) bool { return r.Kind == VideoRendition }
	return slices.Concat(m.AV1.Renditions, slices.DeleteFunc(slices.Clone(m.Renditions), isVideo))
}

// Bytes returns the size of all segments.
func (r RenditionContent) Bytes() (n int64) {
	for _, s := range r.Segments {
		n += s.Size
	}
	return n
}
